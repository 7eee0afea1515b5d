package io.barnabas.console.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.message.ScanRange;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.record.RecordHeader;
import io.barnabas.record.TimestampType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queries over a handful of orders. */
class QueryTest {
  private static final String[] ORDERS = {
    "{'id':1,'customer':{'name':'Olga'},'cents':500,'paid':true}",
    "{'id':2,'customer':{'name':'Artur'},'cents':1500,'paid':false}",
    "{'id':3,'customer':{'name':'Olga'},'cents':2500.5,'tags':['new','gift']}",
    "no JSON",
  };

  private static ConsumerRecord<ByteBuffer, ByteBuffer> message(int index) {
    String value = ORDERS[index].replace('\'', '"');
    RecordHeader header = new RecordHeader("shop", bytes("castle-" + index % 2));
    return new ConsumerRecord<>(
        new TopicPartition("orders", index % 2),
        10 + index,
        1_000L * index,
        TimestampType.CREATE_TIME,
        bytes("k" + index),
        bytes(value),
        List.of(header),
        -1);
  }

  private static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  private static List<List<@Nullable Object>> rows(String text) {
    Query query = QueryParser.parse(text, ZoneOffset.UTC);
    Result result = Result.of(query);
    for (int i = 0; i < ORDERS.length; i++) {
      MessageRow row = new MessageRow(message(i), Decoding.by(null), new QueryWarnings());
      if (Evaluation.holds(query.where(), row)) {
        result.add(row);
      }
    }
    return result.rows();
  }

  /** The offsets of the messages for which a condition holds, from the first one on. */
  private static List<Object> where(String condition) {
    return rows("select offset from orders where " + condition + " order by offset").stream()
        .map(row -> row.getFirst())
        .toList();
  }

  private static List<List<@Nullable Object>> rowsOf(String text, long stepMs, String... values) {
    Result result = Result.of(QueryParser.parse(text, ZoneOffset.ofHours(8)));
    for (int i = 0; i < values.length; i++) {
      var record =
          new ConsumerRecord<>(
              new TopicPartition("t", 0),
              i,
              stepMs * i,
              TimestampType.CREATE_TIME,
              bytes("k"),
              bytes(values[i]),
              List.of(),
              -1);
      result.add(new MessageRow(record, Decoding.by(null), new QueryWarnings()));
    }
    return result.rows();
  }

  @Test
  void numbersThatAreWrittenAsTextAreOrderedByValue() {
    String[] prices = {"9.50", "120.00", "25.00"};
    assertThat(rowsOf("select min(value), max(value) from t", 1, prices))
        .containsExactly(List.of("9.50", "120.00"));
    assertThat(rowsOf("select value from t order by value", 1, "n/a", "120.00", "9.50"))
        .containsExactly(List.of("9.50"), List.of("120.00"), List.of("n/a"));
  }

  @Test
  void messagesAreGroupedByDayAndHourInTheUsersZone() {
    long stepMs = 6 * 3_600_000L + 1;
    for (String day : List.of("date", "day", "date(time)")) {
      assertThat(
              rowsOf(
                  "select %1$s, count(*), min(date) from t group by %1$s".formatted(day),
                  stepMs,
                  "a",
                  "b",
                  "c",
                  "d"))
          .containsExactly(List.of("1970-01-01", 3L, 0L), List.of("1970-01-02", 1L, 3 * stepMs));
    }
    assertThat(rowsOf("select hour, count(*) from t group by 1", 1_800_000, "a", "b", "c"))
        .containsExactly(List.of("1970-01-01 08:00", 2L), List.of("1970-01-01 09:00", 1L));
    assertThat(rowsOf("select count(distinct date) from t", 1, "a", "b"))
        .containsExactly(List.of(1L));
  }

  @Test
  void eaglesFormWorks() {
    assertThat(rows("select * from \"orders\" where \"partition\" in (0,1,2) limit 2"))
        .containsExactly(
            List.of(1L, 13L, 3000L, "k3", "no JSON", "shop: castle-1"),
            List.of(0L, 12L, 2000L, "k2", ORDERS[2].replace('\'', '"'), "shop: castle-0"));
    assertThat(rows("select JSON(\"msg\",'id') from orders where JSON(\"msg\",'id') = 2"))
        .containsExactly(List.of(2L));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "value.cents > 1000                            | 11 12",
        "value.cents = '500'                           | 10",
        "not value.cents > 1000                        | 10",
        "value.customer.name = 'Olga' and offset < 12  | 10",
        "value.customer.name like 'O%' or key = 'k3'   | 10 12 13",
        "value like '%JSON' and value not like '_x%'   | 13",
        "value.tags.1 = 'gift'                         | 12",
        "value.paid                                    | 10",
        "JSON(msg, '$.tags[1]') = 'gift'              | 12",
        "JSON(JSON(msg, 'customer'), 'name') = 'Artur' | 11",
        "JSON(headers, 'shop') = 'castle-1'            | 11 13",
        "date = '1970-01-01' and date <> '1970-01-01 00:00:01' | 10 12 13",
        "date in ('1970-01-01 00:00:02', '1970-01-02') | 12",
        "date between '1970-01-01' and '1970-01-01'    | 10 11 12 13",
        "date not between '1970-01-01' and '1970-01-01' | ``",
        "date <= '1970-01-01 00:00' and date >= '1970-01-01' | 10 11 12 13",
        "date > '1970-01-01' or date < '1970-01-01'    | ``",
        "date > '1970-01-01 00:00:01'                  | 12 13",
        "'1970-01-01' = date and '1970-01-01' >= date  | 10 11 12 13",
        "'1970-01-01 00:00:01' < date                  | 12 13",
        "day >= '1970-01-01 00:00' and hour in ('1970-01-01 00') | 10 11 12 13",
        "hour between '1970-01-01' and '1970-01-01'    | 10 11 12 13",
        "time between '1970-01-01 00' and '1970-01-01 00' | 10 11 12 13",
        "time > '1970-01-01'                           | 11 12 13",
        "time = '1970-01-01' and time in ('1970-01-01 00') | 10 11 12 13",
        "time between '1969-12-31' and '1970-01-01'    | 10 11 12 13",
        "time <= '1970-01-01 00:00' or time <> '1970-01-01' | 10",
        "hour = '1970-01-01 00:00' and day = '1970-01-01' | 10 11 12 13",
        "'9.50' < '25.00' and '007' <> '7' and offset = 10 | 10",
        "date like '1970-01-01T00:00:03'               | 13",
        "'1970-01-01T08:00:02+08:00' < time            | 13",
        "value.customer.name > 5                       | ``",
        "value.paid is not null                        | 10 11",
        "header('shop') = 'castle-1'                   | 11 13",
        "time between '1970-01-01 00:00:01' and 2000   | 11 12",
        "offset not in (10, 11) and (1 = 1)            | 12 13",
        "value.nothing <> 1                            | ``",
        "PARTITION == 1 and not (offset >= 13)         | 11",
      })
  void conditionsHold(String condition, String offsets) {
    assertThat(where(condition).stream().map(Object::toString))
        .containsExactly(offsets.isEmpty() ? new String[0] : offsets.split(" ", -1));
  }

  @Test
  void messagesAreCountedInGroups() {
    assertThat(
            rows(
                "select value.customer.name who, count(*) n, sum(value.cents), max(time)"
                    + " from orders group by who order by n desc, who"))
        .extracting(List::toString)
        .containsExactly(
            "[Olga, 2, 3000.5, 2000]", "[null, 1, null, 3000]", "[Artur, 1, 1500, 1000]");
    assertThat(rows("select count(*), avg(offset) from orders where key = 'none'"))
        .extracting(List::toString)
        .containsExactly("[0, null]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "selct * from orders                    |  0 | select is expected here, but there is selct",
        "select * from orders where key = \"a\" | 33 | 'single quotes'",
        "select * from orders where key = 'a    | 33 | not closed",
        "select * from orders where key =       | 32 | missing at the end",
        "select * from orders limit ten         | 27 | a number is expected",
        "select upper(key) from orders          |  7 | there is no function upper",
        "select key, count(*) from orders       |  7 | add it to group by",
        "select * from orders where time > 'x'  | 34 | '2026-01-31 14:05'",
        "select key from orders order by 2      | 32 | no column 2",
        "select * from orders where key         | 27 | a condition is expected",
        "select max(count(*)) from orders       | 11 | can't be nested",
        "select JSON(msg, '$.a[*]') from orders | 17 | not a path to one field",
        "select JSON(msg, '$..a') from orders   | 17 | not a path to one field",
        "select offset.a from orders            |  7 | only key, value and headers",
        "select header('a'), count(*) from t    |  7 | add it to group by",
        "select distinct key from t order by time | 16 | only selected columns",
        "select * from orders, payments         | 20 | but there is ,",
        "select * from orders where offset = .  | 36 | a value is expected",
      })
  void aBrokenQuerySaysWhere(String query, int at, String message) {
    BrokenQueryException broken =
        catchThrowableOfType(
            BrokenQueryException.class, () -> QueryParser.parse(query.strip(), ZoneOffset.UTC));
    assertThat(broken).hasMessageContaining(message);
    assertThat(broken.at()).isEqualTo(at);
  }

  private static ScanRange range(String condition) {
    return Bounds.of(
        QueryParser.parse("select * from t where " + condition, ZoneOffset.UTC).where());
  }

  @Test
  void onlyWhatMayMatchIsRead() {
    assertThat(range("partition in (0, 1) and partition = 1 and offset >= 5 and offset < 9"))
        .isEqualTo(new ScanRange(Set.of(1), 5, 9, Long.MIN_VALUE));
    assertThat(range("time > '1970-01-02' and key = 'a'").sinceMs()).isEqualTo(86_400_000);
    assertThat(range("partition = 1 or offset = 3")).isEqualTo(ScanRange.ALL);
    assertThat(range("not partition = 1")).isEqualTo(ScanRange.ALL);
  }

  private static Result over(String text, QueryWarnings caveats, IntStream offsets, String value) {
    Result result = Result.of(QueryParser.parse(text, ZoneOffset.UTC));
    offsets.forEach(
        offset ->
            result.add(
                new MessageRow(
                    new ConsumerRecord<>(
                        new TopicPartition("t", 0),
                        offset,
                        0,
                        TimestampType.CREATE_TIME,
                        null,
                        bytes(value),
                        List.of(),
                        -1),
                    Decoding.by(null),
                    caveats)));
    return result;
  }

  @ParameterizedTest
  @CsvSource({
    "select offset from t limit 5000, 6000, 5000, false",
    "select count(*) from t group by offset, 500, 500, false",
    "select offset from t, 101, 100, true",
    "select offset from t, 100, 100, false"
  })
  void noRowIsLeftOutWithoutNotice(String query, int records, int rows, boolean isTruncated) {
    Result result = over(query, new QueryWarnings(), IntStream.range(0, records), "");
    assertThat(result.rows()).hasSize(rows);
    assertThat(result.isTruncated()).isEqualTo(isTruncated);
  }

  @Test
  void whatASumLeavesOutIsCounted() {
    QueryWarnings caveats = new QueryWarnings();
    over("select sum(value.a) from t", caveats, IntStream.range(0, 3), "{\"a\":\"1,5\"}");
    assertThat(caveats.counts()).containsEntry(QueryWarnings.Kind.NOT_A_NUMBER, 3L);
  }

  @Test
  void jsonsTakesAFieldOfEachElementAsInEagle() {
    String array = "[{\"id\":1,\"x\":2},{\"x\":3},{\"id\":\"b\"}]";
    assertThat(
            over("select JSONS(msg,'id') from t", new QueryWarnings(), IntStream.of(0), array)
                .rows())
        .containsExactly(List.of("[{\"id\":\"1\"},{},{\"id\":\"b\"}]"));
  }

  private static List<List<@Nullable Object>> ofOne(String text, String value) {
    return over(text, new QueryWarnings(), IntStream.of(0), value.replace('\'', '"')).rows();
  }

  @Test
  void fieldsThatDifferInCaseAreTwoFields() {
    assertThat(
            ofOne(
                "select value.id, value.ID from t group by value.id, value.ID", "{'id':1,'ID':2}"))
        .containsExactly(List.of(1L, 2L));
    assertThat(rows("select value.ID, offset from orders order by value.id desc limit 1"))
        .extracting(List::getLast)
        .containsExactly(12L);
    assertThat(rows("select value.id as Number from orders order by NUMBER desc limit 1"))
        .containsExactly(List.of(3L));
    assertThat(
            ofOne(
                "select value.id, value.ID from t group by 1, 2 having value.ID = 2",
                "{'id':1,'ID':2}"))
        .hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"18446744073709551610", "100000000000000000000", "0.0000001"})
  void aPatternSeesTheDigitsOfANumber(String number) {
    assertThat(ofOne("select value.n like '" + number + "' from t", "{'n':" + number + "}"))
        .containsExactly(List.of(true));
  }

  @Test
  void aLongIdThatEndsInZeroKeepsItsDigits() {
    assertThat(ofOne("select value.n from t", "{'n':18446744073709551610}"))
        .hasToString("[[18446744073709551610]]");
  }

  @Test
  void jsonInAStringHasFieldsToo() {
    assertThat(
            ofOne(
                "select JSON(JSON(msg,'log'),'x'), value.text.x is null from t",
                "{'log':'{\\'x\\':5}','text':'{no'}"))
        .containsExactly(List.of(5L, true));
  }

  @Test
  void textWithAColourCodeIsText() {
    assertThat(
            over(
                    "select value like '%ERROR%' from t",
                    new QueryWarnings(), IntStream.of(0), "\033[31mERROR")
                .rows())
        .containsExactly(List.of(true));
  }

  @Test
  void groupsWithoutNumberAreRefused() {
    Query query =
        QueryParser.parse("select offset, count(*) from t group by offset", ZoneOffset.UTC);
    Result result = Result.of(query);
    BadRequestException refused =
        catchThrowableOfType(
            BadRequestException.class,
            () -> {
              for (int i = 0; i <= 10_000; i++) {
                result.add(
                    new MessageRow(
                        new ConsumerRecord<>(
                            new TopicPartition("t", 0),
                            i,
                            0,
                            TimestampType.CREATE_TIME,
                            null,
                            null,
                            List.of(),
                            -1),
                        Decoding.by(null),
                        new QueryWarnings()));
              }
            });
    assertThat(refused).hasMessageContaining("more than 10,000 groups");
  }
}
