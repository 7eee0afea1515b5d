package io.barnabas.console.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.message.ScanRange;
import io.barnabas.console.schema.Decoding;
import io.barnabas.record.RecordHeader;
import io.barnabas.record.TimestampType;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Generated queries must give the rows that H2 gives for the same records in a table. */
@Tag("slow")
class QueryAgainstH2Test {
  private static final int ROWS = 120;
  private static final long START_MS = Instant.parse("2026-12-24T23:00:00Z").toEpochMilli();
  private static final String LONG = "x".repeat(2_500);
  private static final List<String> NUMBERS =
      List.of(
          "100",
          "100.0",
          "1e2",
          "100.5",
          "-3",
          "0",
          "0.00",
          "0.1",
          "9007199254740993",
          "9007199254740992");
  private static final List<String> TEXTS =
      List.of("Olga", "olga", "O_a", "", "北京", "100", "200", "it's", LONG + "a", LONG + "b");
  private static final List<String> PATTERNS =
      List.of("%", "O%", "%a", "_", "__", "%l_a", "", "%京", "x%b", "1%0", "%%a%");

  /** Maps our column expressions to H2's. */
  private static final Map<String, String> NAMES =
      Map.of(
          "partition",
          "p",
          "offset",
          "o",
          "key",
          "k",
          "value.n",
          "n",
          "JSON(msg,'$.n')",
          "n",
          "JSON(msg,'$.in[0].m')",
          "m",
          "value.s",
          "s",
          "header('h')",
          "h",
          "date like",
          "d like",
          "time",
          "t");

  private final Random random = new Random(Long.getLong("property.seed", 1));
  private final List<ConsumerRecord<ByteBuffer, ByteBuffer>> records = new ArrayList<>();

  @Test
  void generatedQueriesGiveTheSameRows() throws SQLException {
    try (Connection h2 = DriverManager.getConnection("jdbc:h2:mem:")) {
      fill(h2);
      int withRows = 0;
      int tries = Integer.getInteger("property.tries", 500);
      for (int i = 0; i < tries; i++) {
        String query = query();
        List<String> expected = inH2(h2, query);
        assertThat(inOurs(query)).as(query.replace(LONG, "x…")).isEqualTo(expected);
        withRows += expected.isEmpty() ? 0 : 1;
      }
      assertThat(withRows).isGreaterThan(tries / 2);
    }
  }

  private void fill(Connection h2) throws SQLException {
    try (Statement create = h2.createStatement()) {
      create.execute(
          "create table r(p int, o bigint, t bigint, d varchar, k varchar, n numeric(30,4), m numeric(30,4), s varchar, h varchar)");
    }
    try (PreparedStatement insert =
        h2.prepareStatement("insert into r values(?,?,?,?,?,?,?,?,?)")) {
      for (int offset = 0; offset < ROWS; offset++) {
        int partition = random.nextInt(3);
        long timeMs = START_MS + random.nextInt(7_200) * 1_000L;
        String day = Instant.ofEpochMilli(timeMs).toString().replace('T', ' ').replace("Z", "");
        String key = orNull(TEXTS);
        String n = orNull(NUMBERS);
        String m = orNull(NUMBERS);
        String s = orNull(TEXTS);
        String header = orNull(TEXTS);
        List<?> row = Arrays.asList(partition, offset, timeMs, day, key, n, m, s, header);
        for (int i = 0; i < row.size(); i++) {
          insert.setObject(i + 1, row.get(i));
        }
        insert.execute();
        String value =
            "{\"n\":%s,\"in\":[{\"m\":%s}]%s}"
                .formatted(n, m, s == null ? "" : ",\"s\":\"" + s + "\"");
        records.add(
            new ConsumerRecord<>(
                new TopicPartition("r", partition),
                offset,
                timeMs,
                TimestampType.CREATE_TIME,
                key == null ? null : UTF_8.encode(key),
                UTF_8.encode(value),
                header == null ? List.of() : List.of(new RecordHeader("h", UTF_8.encode(header))),
                0));
      }
    }
  }

  private String query() {
    String where = random.nextInt(4) == 0 ? "" : " where " + condition(2);
    String limit = " limit " + pick("1", "7", "5000", "5000");
    String column = column();
    return switch (random.nextInt(5)) {
      case 0 ->
          "select %s, %s from r%s order by %s%s, offset%s"
              .formatted(column, column(), where, column(), down(), limit);
      case 1 ->
          "select distinct %s as a, %s as b from r%s order by a%s, b%s"
              .formatted(column, column(), where, down(), limit);
      case 2 -> "select %s, %s from r%s".formatted(aggregate(), aggregate(), where);
      case 3 -> "select distinct count(*) from r%s group by %s order by 1".formatted(where, column);
      default ->
          "select %s, %s, count(*) as c from r%s group by %s%s order by %s%s, 1%s"
              .formatted(
                  column,
                  aggregate(),
                  where,
                  column,
                  having(),
                  pick("1", "c", "count(*)"),
                  down(),
                  pick("", limit));
    };
  }

  private String having() {
    return pick(
        "",
        " having c > 2",
        " having count(distinct key) between 2 and 5 or sum(value.n) > 200",
        " having not min(value.s) = ''");
  }

  private String aggregate() {
    String distinct = pick("", "", "distinct ");
    return switch (random.nextInt(3)) {
      case 0 -> pick("count(*)", "count(" + distinct + column() + ")");
      case 1 -> pick("sum(", "avg(") + distinct + numberColumn() + ")";
      default -> pick("min(", "max(") + column() + ")";
    };
  }

  private String condition(int depth) {
    String not = pick("", "", "not ");
    return switch (random.nextInt(depth > 0 ? 13 : 9)) {
      case 0 -> numberColumn() + operator() + pick(number(), numberColumn());
      case 1 -> textColumn() + operator() + pick(text(), textColumn());
      case 2 ->
          "%s %sin (%s, %s, %s)"
              .formatted(numberColumn(), not, number(), number(), pick("null", "1", "2"));
      case 3 -> "%s %sbetween %s and %s".formatted(numberColumn(), not, number(), number());
      case 4 -> "%s %slike '%s'".formatted(textColumn(), not, pick(PATTERNS));
      case 5 -> "%s is %snull".formatted(column(), not);
      case 6 -> "date like '%s'".formatted(pick("2026-12-25%", "% 23:1_:%", "%0", "2026%"));
      case 7 -> "time" + operator() + records.get(random.nextInt(ROWS)).timestampMs();
      case 8 -> pick("partition", "offset") + operator() + pick("1", "2.0", "60", "-1", "1.5");
      case 9 -> "not (" + condition(depth - 1) + ")";
      case 10 -> "(" + condition(depth - 1) + " or " + condition(depth - 1) + ")";
      default -> condition(depth - 1) + pick(" and ", " and ", " or ") + not + condition(depth - 1);
    };
  }

  private String column() {
    return pick(numberColumn(), textColumn());
  }

  private String numberColumn() {
    return pick("partition", "offset", "value.n", "JSON(msg,'$.n')", "JSON(msg,'$.in[0].m')");
  }

  private String textColumn() {
    return pick("key", "value.s", "header('h')");
  }

  private String operator() {
    return pick(" = ", " <> ", " < ", " <= ", " > ", " >= ");
  }

  private String down() {
    return pick("", " desc");
  }

  private String number() {
    return pick(NUMBERS);
  }

  private String text() {
    return "'" + pick(TEXTS).replace("'", "''") + "'";
  }

  private String pick(String... choices) {
    return pick(List.of(choices));
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private @Nullable String orNull(List<String> choices) {
    return random.nextInt(6) == 0 ? null : pick(choices);
  }

  /** Only the records within the query's bounds are read, as in a scan. */
  private List<String> inOurs(String text) {
    Query query = QueryParser.parse(text, ZoneOffset.UTC);
    ScanRange range = Bounds.of(query.where());
    Result result = Result.of(query, Shown.WHOLE);
    records.stream()
        .filter(
            it ->
                range.partitions() == null
                    || range.partitions().contains(it.partition().partition()))
        .filter(
            it ->
                it.offset() >= range.from()
                    && it.offset() < range.to()
                    && it.timestampMs() >= range.sinceMs())
        .map(it -> new MessageRow(it, Decoding.by(null), new QueryWarnings()))
        .filter(row -> Evaluation.holds(query.where(), row))
        .forEach(result::add);
    return result.rows().stream().map(row -> lineOf(query, row)).toList();
  }

  private static List<String> inH2(Connection h2, String query) throws SQLException {
    String translated = query.replace("avg(distinct ", "avg(distinct 1.0000 * ");
    for (Map.Entry<String, String> name : NAMES.entrySet()) {
      translated = translated.replace(name.getKey(), name.getValue());
    }
    Query parsed = QueryParser.parse(query, ZoneOffset.UTC);
    List<String> lines = new ArrayList<>();
    try (Statement statement = h2.createStatement();
        ResultSet rows = statement.executeQuery(translated)) {
      while (rows.next()) {
        List<@Nullable Object> row = new ArrayList<>();
        for (int i = 1; i <= parsed.items().size(); i++) {
          row.add(rows.getObject(i));
        }
        lines.add(lineOf(parsed, row));
      }
    }
    return lines;
  }

  /**
   * Formats a row for comparison. Only averages are rounded, because their precision differs
   * between databases.
   */
  private static String lineOf(Query query, List<@Nullable Object> row) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < row.size(); i++) {
      MathContext digits =
          query.items().get(i).name().startsWith("avg")
              ? new MathContext(9)
              : MathContext.UNLIMITED;
      line.append(
              switch (row.get(i)) {
                case null -> "null";
                case Number number ->
                    new BigDecimal(number.toString(), digits).stripTrailingZeros().toPlainString();
                case Object text -> "'" + text.toString().replace(LONG, "x…") + "'";
              })
          .append(' ');
    }
    return line.toString();
  }
}
