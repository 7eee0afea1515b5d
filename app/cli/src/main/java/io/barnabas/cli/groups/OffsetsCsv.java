package io.barnabas.cli.groups;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.dataformat.csv.CsvGenerator;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import io.barnabas.cli.UsageException;
import io.barnabas.client.TopicPartition;
import io.barnabas.environment.text.UserText;
import java.io.UncheckedIOException;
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

  private static final CsvMapper CSV =
      CsvMapper.builder()
          .enable(CsvParser.Feature.TRIM_SPACES)
          .enable(CsvGenerator.Feature.STRICT_CHECK_FOR_QUOTING)
          .disable(CsvGenerator.Feature.WRITE_LINEFEED_AFTER_LAST_ROW)
          .build();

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
      return partition < 0 || offset < 0 || rest.getFirst().matches("(#.*)?")
          ? Optional.empty()
          : Optional.of(new Row(group, new TopicPartition(rest.getFirst(), partition), offset));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** Omits the empty columns that a spreadsheet appends. Returns none for a malformed line. */
  private static List<String> fields(String line, int delimiter) {
    try {
      String[] fields =
          CSV.readerFor(String[].class)
              .with(CsvSchema.emptySchema().withColumnSeparator((char) delimiter))
              .readValue(UserText.strip(line));
      return List.of(fields).reversed().stream().dropWhile(String::isEmpty).toList().reversed();
    } catch (JsonProcessingException e) {
      return List.of();
    }
  }

  /**
   * Writes a group's offsets.
   *
   * @param withGroup whether each line begins with the group
   */
  static List<String> write(
      String group, SortedMap<TopicPartition, Long> offsets, boolean withGroup) {
    return offsets.entrySet().stream()
        .map(
            it ->
                List.<Object>of(group, it.getKey().topic(), it.getKey().partition(), it.getValue()))
        .map(row -> withGroup ? line(row, group) : line(row.subList(1, row.size()), ""))
        .toList();
  }

  private static String line(List<Object> row, String group) {
    try {
      // Unquoted, the blanks around a group id would be trimmed when it is read.
      return group.equals(UserText.strip(group))
          ? CSV.writeValueAsString(row)
          : CSV.writer(CsvSchema.emptySchema())
              .with(CsvGenerator.Feature.ALWAYS_QUOTE_STRINGS)
              .writeValueAsString(row);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
