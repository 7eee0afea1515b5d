package io.barnabas.cli.groups;

import io.barnabas.cli.UsageException;
import io.barnabas.client.TopicPartition;
import io.barnabas.environment.text.UserText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Offsets as comma-separated values in Kafka's two forms: {@code topic,partition,offset}, and with
 * the group before it. A field with a comma or a quote in it is quoted, as group ids may be.
 */
final class OffsetsCsv {
  /** Spreadsheets choose by locale. No topic has one of these in its name. */
  private static final String DELIMITERS = ",;\t|";

  private static final Pattern NO_DATA =
      Pattern.compile(
          "(?i)[\\h,;|\"]*|\\h*#.*|sep=.|\\W*(group(.?id)?\\W+)?topic\\W+partition\\W+(new.|current.)?offset\\W*");

  private OffsetsCsv() {}

  private record Row(String group, TopicPartition partition, long offset) {}

  /**
   * Reads lines of both forms; skips a header, comments and empty rows.
   *
   * @param onlyGroup the group of lines that name none, null if each must name one
   * @param source what messages call the file
   * @throws UsageException if a line has another form
   */
  static Map<String, Map<TopicPartition, Long>> read(
      List<String> lines, @Nullable String onlyGroup, String source) {
    Map<String, Map<TopicPartition, Long>> offsets = new LinkedHashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      String place = source + ", line " + (i + 1);
      Optional<Row> row =
          DELIMITERS
              .chars()
              .mapToObj(it -> row(fields(line, it), onlyGroup))
              .flatMap(Optional::stream)
              .findFirst();
      if (row.isPresent()) {
        add(row.get(), offsets, place);
      } else if (!NO_DATA.matcher(line).matches()) {
        throw new UsageException(
            "'%s' is not topic,partition,offset, or group,topic,partition,offset (%s)"
                .formatted(line, place));
      }
    }
    return offsets;
  }

  private static void add(Row row, Map<String, Map<TopicPartition, Long>> offsets, String place) {
    Long earlier =
        offsets
            .computeIfAbsent(row.group(), _ -> new TreeMap<>())
            .put(row.partition(), row.offset());
    if (earlier != null && earlier != row.offset()) {
      throw new UsageException(
          "%s has two offsets, %d and %d (%s)"
              .formatted(row.partition(), earlier, row.offset(), place));
    }
  }

  private static Optional<Row> row(List<String> fields, @Nullable String onlyGroup) {
    String group = fields.size() == 4 ? fields.getFirst() : onlyGroup;
    if (group == null || fields.size() < 3 || fields.size() > 4) {
      return Optional.empty();
    }
    List<String> rest = fields.stream().skip(fields.size() - 3L).map(UserText::strip).toList();
    try {
      int partition = Integer.parseInt(rest.get(1));
      long offset = Long.parseLong(rest.get(2));
      return partition < 0 || offset < 0 || rest.getFirst().startsWith("#")
          ? Optional.empty()
          : Optional.of(new Row(group, new TopicPartition(rest.getFirst(), partition), offset));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  private static List<String> fields(String line, int delimiter) {
    List<String> fields = new ArrayList<>();
    boolean quoted = false;
    int start = 0;
    for (int i = 0; i < line.length(); i++) {
      quoted ^= line.charAt(i) == '"';
      if (line.charAt(i) == delimiter && !quoted) {
        fields.add(unquoted(line.substring(start, i)));
        start = i + 1;
      }
    }
    fields.add(unquoted(line.substring(start)));
    while (!fields.isEmpty() && fields.getLast().isEmpty()) {
      fields.removeLast();
    }
    return fields;
  }

  private static String unquoted(String field) {
    String text = UserText.strip(field);
    return text.length() > 1 && text.startsWith("\"") && text.endsWith("\"")
        ? text.substring(1, text.length() - 1).replace("\"\"", "\"")
        : text;
  }

  /**
   * Writes a group's offsets.
   *
   * @param withGroup whether each line begins with the group
   */
  static List<String> write(
      String group, SortedMap<TopicPartition, Long> offsets, boolean withGroup) {
    String start = withGroup ? quoted(group) + "," : "";
    return offsets.entrySet().stream()
        .map(
            entry ->
                start
                    + quoted(entry.getKey().topic())
                    + ","
                    + entry.getKey().partition()
                    + ","
                    + entry.getValue())
        .toList();
  }

  private static String quoted(String field) {
    boolean plain =
        field.equals(UserText.strip(field)) && field.chars().noneMatch(c -> c == ',' || c == '"');
    return plain ? field : '"' + field.replace("\"", "\"\"") + '"';
  }
}
