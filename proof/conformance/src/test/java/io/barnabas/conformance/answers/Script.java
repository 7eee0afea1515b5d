package io.barnabas.conformance.answers;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.protocol.ApiKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A file of questions, each with the answers below it:
 *
 * <pre>
 *   # A remark.
 *   with group.coordinator.rebalance.protocols=classic
 *
 *   > Heartbeat {groupId: 'nobody', memberId: 'm'}
 *   0,4: {errorCode: UNKNOWN_MEMBER_ID}
 * </pre>
 *
 * @param entries the file's, in order
 */
record Script(List<Entry> entries) {
  /** A line that begins a sequence with names and connections of its own. */
  static final String SEQUENCE = "sequence";

  static final String QUESTION = "> ";
  private static final String CONFIG = "with ";
  private static final String WITHOUT = "without ";
  private static final Pattern ANSWER = Pattern.compile("^([\\d,]+): ", Pattern.MULTILINE);

  /**
   * Lines that belong together.
   *
   * @param text a question, or what is between two of them
   * @param answers by version; empty if there is no question
   */
  record Entry(String text, Map<Short, String> answers) {
    boolean isQuestion() {
      return text.startsWith(QUESTION);
    }

    Question question() throws IOException {
      return Question.of(text.substring(QUESTION.length()));
    }

    /** The same with other answers. */
    Entry answered(Map<Short, String> others) {
      return new Entry(text, others);
    }

    @Override
    public String toString() {
      Map<String, String> versions = new LinkedHashMap<>();
      answers.forEach(
          (version, answer) ->
              versions.merge(answer, version.toString(), (all, one) -> all + "," + one));
      return text
          + versions.entrySet().stream()
              .map(answer -> "\n" + answer.getValue() + ": " + answer.getKey())
              .collect(Collectors.joining());
    }
  }

  static Script read(Path file) throws IOException {
    List<Entry> entries = new ArrayList<>();
    String question = null;
    StringBuilder answers = new StringBuilder();
    for (String line : Files.readAllLines(file)) {
      if (question != null && !line.isEmpty() && !line.startsWith(QUESTION)) {
        answers.append(line).append('\n');
        continue;
      }
      if (question != null) {
        entries.add(new Entry(question, answers(answers.toString())));
        answers.setLength(0);
      }
      question = line.startsWith(QUESTION) ? line : null;
      if (question == null) {
        entries.add(new Entry(line, Map.of()));
      }
    }
    if (question != null) {
      entries.add(new Entry(question, answers(answers.toString())));
    }
    return new Script(entries);
  }

  private static Map<Short, String> answers(String lines) {
    Map<Short, String> answers = new LinkedHashMap<>();
    Matcher head = ANSWER.matcher(lines);
    boolean found = head.find();
    while (found) {
      String[] versions = head.group(1).split(",", -1);
      int start = head.end();
      found = head.find();
      String answer = lines.substring(start, found ? head.start() : lines.length()).strip();
      Arrays.stream(versions).forEach(version -> answers.put(Short.valueOf(version), answer));
    }
    return answers;
  }

  List<Entry> questions() {
    return entries.stream().filter(Entry::isQuestion).toList();
  }

  /** All entries, divided before each {@link #SEQUENCE}. */
  List<List<Entry>> sequences() {
    List<List<Entry>> sequences = new ArrayList<>();
    for (Entry entry : entries) {
      if (sequences.isEmpty() || entry.text().equals(SEQUENCE)) {
        sequences.add(new ArrayList<>());
      }
      sequences.getLast().add(entry);
    }
    return sequences;
  }

  /** Adds what brokers are to be started with for this script. */
  BrokerSettings configure(BrokerSettings base) {
    BrokerSettings settings = base;
    for (String[] config : lines(CONFIG).map(it -> it.split("=", 2)).toList()) {
      settings = settings.with(config[0], config[1]);
    }
    return settings;
  }

  /** The size of the {@link SweepCluster} that a line {@code nodes 3} asks for; otherwise 0. */
  int sweepNodes() {
    return lines("nodes ").mapToInt(Integer::parseInt).findFirst().orElse(0);
  }

  /** Whose answers are recorded: a line {@code kafka 4.4} names a later release than the usual. */
  KafkaServer kafka() {
    return lines("kafka ")
        .map(it -> KafkaServer.valueOf("V" + it.replace('.', '_')))
        .findFirst()
        .orElse(KafkaServer.V4_3);
  }

  /** The names of configs and features that are to be left out of all scripts. */
  Set<String> without() {
    return lines(WITHOUT).collect(Collectors.toSet());
  }

  /** The versions of an API that its questions are answered in. */
  Stream<Short> versionsOf(ApiKey api) {
    return questions().stream()
        .filter(entry -> entry.text().startsWith(QUESTION + api.apiName() + " "))
        .flatMap(entry -> entry.answers().keySet().stream());
  }

  Stream<String> lines(String keyword) {
    return entries.stream()
        .map(Entry::text)
        .filter(text -> text.startsWith(keyword))
        .map(text -> text.substring(keyword.length()));
  }

  @Override
  public String toString() {
    return entries.stream().map(entry -> entry + "\n").collect(Collectors.joining());
  }
}
