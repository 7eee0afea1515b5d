package io.barnabas.conformance.answers;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Generates the requests of one sequence from a seed and from Kafka's responses so far. */
final class Workload {
  private static final int STEPS = 100;
  private static final Pattern TOPIC_ID = Pattern.compile("@([^']*)");

  /** A client that remembers its ids, epochs and offsets. */
  interface Client {
    void step() throws IOException;

    default void onMemberLeft() throws IOException {}
  }

  private final Sequence sequence;
  private final ServedVersions served;
  private final Grammar grammar;
  private final boolean hasSeveralNodes;
  private final Map<String, String> topicIds = new HashMap<>();
  private final Map<String, Client> clients = new TreeMap<>();

  Workload(Sequence sequence, ServedVersions served, int nodes, long seed) throws IOException {
    this.sequence = sequence;
    this.served = served;
    hasSeveralNodes = nodes > 1;
    grammar = new Grammar(new Random(new SplittableRandom(seed).nextLong()));
    List<String> themes = grammar.alternatives("themes");
    String theme = System.getProperty("sweep.theme", themes.get((int) (seed % themes.size())));
    set("theme", draw("(" + theme + ")"));
  }

  void run() throws IOException {
    String theme = draw("$theme");
    if (hasSeveralNodes) {
      askAll("threeNodes");
    }
    askAll("setup");
    askAll(theme + "Setup");
    for (int step = 0; step < STEPS; step++) {
      perform(draw("$" + theme));
    }
    askAll("state");
  }

  private void askAll(String rule) throws IOException {
    for (String line : grammar.alternatives(rule)) {
      perform(line);
    }
  }

  private void perform(String line) throws IOException {
    String[] words = line.split(" ", 3);
    switch (words[0]) {
      case "let" -> set(words[1], words[2]);
      case "fix" -> set(words[1], draw(words[2]));
      case "all" -> askAll(draw(words[1]));
      case "client" -> clients.computeIfAbsent(line, _ -> client(words[1], words[2])).step();
      default -> ask(line);
    }
  }

  private Client client(String kind, String name) {
    return switch (kind) {
      case "producer" -> new ProducerClient(this, name);
      case "fetcher" -> new FetchClient(this, name);
      case "reader" -> new ReaderClient(this, name);
      case "classic" -> new ClassicClient(this, name);
      case "queue" -> new ShareClient(this, name);
      default -> new HeartbeatClient(this, kind, name);
    };
  }

  /**
   * Sends the request in one of the pattern's versions or, if it lists none, in any version that
   * Kafka serves. Returns Kafka's response.
   */
  JsonNode ask(String pattern) throws IOException {
    String text =
        TOPIC_ID
            .matcher(draw(pattern))
            .replaceAll(
                it ->
                    topicIds.getOrDefault(
                        it.group(1), new Uuid(9, it.group(1).hashCode()).toString()));
    Question drawn = Question.of(text);
    List<Short> versions = drawn.versions().isEmpty() ? served.of(drawn.api()) : drawn.versions();
    short version =
        grammar.oneOf(
            List.of(versions.getLast(), grammar.oneOf(versions), grammar.oneOf(versions)));
    RequestSchemas.fit(drawn.api(), version, drawn.fields());
    JsonNode answer =
        sequence.ask(new Question(drawn.api(), List.of(version), drawn.route(), drawn.fields()));
    for (JsonNode topic : answer.path("topics")) {
      if (topic.has("name")
          && topic.has("topicId")
          && !drawn.fields().path("validateOnly").asBoolean()) {
        topicIds.put(topic.get("name").asText(), topic.get("topicId").asText());
      }
    }
    if (!Sequence.isRead(drawn)
        && (drawn.api() == ApiKey.METADATA || drawn.api() == ApiKey.CREATE_TOPICS)) {
      ask("$allTopics"); // Learn the ids of new topics.
    }
    return answer;
  }

  void onMemberLeft() throws IOException {
    for (Client client : clients.values()) {
      client.onMemberLeft();
    }
  }

  String draw(String pattern) {
    return grammar.expand(pattern);
  }

  /** Sets a variable that the patterns can use. */
  Workload set(String name, Object value) {
    grammar.set(name, value);
    return this;
  }

  /** Returns a pattern that usually expands to the number, and is occasionally off by one. */
  static String near(long number) {
    return "(%d!%d|%d)".formatted(number, Math.max(0, number - 1), number + 1);
  }

  static boolean isSuccess(JsonNode answer) {
    return answer.isObject() && answer.findValue("errorCode") == null;
  }
}
