package io.barnabas.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.protocol.schedule.PendingRange;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordHeader;
import io.barnabas.record.RecordScanner;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Pins what 0.6.0 added to schedule topics and to the lookups between their leaders, and what it
 * means. This must never change.
 */
class ReleasedKeyedScheduleTest {
  private static final String LABEL = "AAAAAAAAAAEAAAAAAAAAAg/3";
  private static final long[] PENDING = {6, 7, 8, 140};
  private static final String RANGE = "05 c801 ac02 01 03 8301 01";
  private static final String SUMMARY =
      """
      00000000000000000000008dffffffff0273cd3dac00000000000000000000000000010000000000000001ff
      ffffffffffffffffffffffffff00000001b4010000000101061a7363686564756c652d646f6e6506312d3018
      7363686564756c652d6c6f6730414141414141414141414541414141414141414141672f3320736368656475
      6c652d70656e64696e671405c801ac020103830101
      """;

  @Test
  void aRangeOfASummary() {
    assertThat(PendingRange.of(5, 200, 300, PENDING, 100).toBytes()).isEqualTo(bytes(RANGE));

    PendingRange read = PendingRange.read(bytes(RANGE));
    assertThat(List.of(read.start(), read.end(), read.summaryEnd()))
        .containsExactly(5L, 200L, 300L);
    assertThat(read.offsets()).isEqualTo(PENDING);
  }

  @Test
  void aSummaryIsALabelledReceiptForNothing() {
    var label = new RecordHeader(ScheduleHeaders.LOG, ScheduleHeaders.logName(new Uuid(1, 2), 3));
    var range = new RecordHeader(ScheduleHeaders.PENDING, bytes(RANGE));
    assertThat(Receipt.of(LongStream.empty(), 1, label, range).build()).isEqualTo(bytes(SUMMARY));

    HeaderReader read = read(bytes(SUMMARY));
    assertThat(read.kind).isEqualTo(HeaderReader.Kind.DONE);
    assertThat(read.doneOffsets).isEmpty();
    assertThat(read.receiptLabel()).isEqualTo(UTF_8.encode(LABEL));
    assertThat(read.pendingRange().orElseThrow().offsets()).isEqualTo(PENDING);
  }

  @Test
  void theScopeOfIds() {
    assertThat(ScheduleSettings.hasKeyedIds(Map.of("schedule.id.scope", "key"))).isTrue();
    assertThat(ScheduleSettings.hasKeyedIds(Map.of("schedule.id.scope", "topic"))).isFalse();
    assertThat(ScheduleSettings.hasKeyedIds(Map.of())).isFalse();
  }

  /** Leaders send these hashes to each other. */
  @Test
  void theHashOfAnId() {
    IdTable.Id id = IdTable.Id.of(UTF_8.encode("id"));
    assertThat(id).isEqualTo(new IdTable.Id(0xaa667553259dc3e4L, 0xd2a44dfe8653ba83L));
    assertThat(id.within(null)).isEqualTo(id);
    assertThat(List.of("key", "\"key\""))
        .map(it -> id.within(UTF_8.encode(it)))
        .containsOnly(new IdTable.Id(0x70f598499a64a146L, 0x5a4939c71dbf226bL));
  }

  /** Since 0.7.0. A release that reads these differently revives cancelled records. */
  @Test
  void everySpellingOfAnId() {
    assertThat(
            List.of(
                "\"258\"",
                "\"\\u003258\"",
                "{\"headerValue\":\"IjI1OCI=\",\"untrustedType\":\"shop.Id\"}",
                "\0\0\1\2",
                "\0\0\0\0\0\0\1\2"))
        .map(it -> ScheduleHeaders.id(UTF_8.encode(it)))
        .containsOnly(UTF_8.encode("258"));
  }

  /** Leaders send these bits to each other. Each partition is that of one partitioner. */
  @Test
  void thePlacementOfAKey() {
    assertThat(KeyPlacement.OF_NO_RECORDS).isEqualTo(0xff);
    assertThat(placement(0, null)).isEqualTo(0x80);
    assertThat(placement(0, "key")).isEqualTo(0x40);
    assertThat(List.of(281, 937, 28))
        .map(it -> placement(it, "key"))
        .containsExactly(0x41, 0x42, 0x44);
    assertThat(List.of(761, 155, 238))
        .map(it -> placement(it, "\"key\""))
        .containsExactly(0x48, 0x50, 0x60);
  }

  private static int placement(int partition, @Nullable String key) {
    return new KeyPlacement(partition, 1_000)
        .with(KeyPlacement.OF_NO_RECORDS, key == null ? null : UTF_8.encode(key));
  }

  @Test
  void aDeliveredRecordHasCopiesOfItsTimeAndId() {
    assertThat(DeliveredHeaders.of(headers("schedule-at=a", "schedule-id=b"), "t-0@1"))
        .isEqualTo(
            headers(
                "schedule-at=a",
                "schedule-id=b",
                "schedule-source-at=a",
                "schedule-source-id=b",
                "schedule-source=t-0@1"));
  }

  @Test
  void aHeaderThatEqualsItsCopyIsInherited() {
    HeaderReader inherited = followUp("1700000000000", "a");
    assertThat(inherited.kind).isEqualTo(HeaderReader.Kind.DELAY);
    assertThat(inherited.isIdInherited).isTrue();

    HeaderReader changed = followUp("1700000000001", "b");
    assertThat(changed.kind).isEqualTo(HeaderReader.Kind.AT);
    assertThat(changed.isIdInherited).isFalse();
  }

  private static HeaderReader followUp(String time, String id) {
    return read(
        headers(
            "schedule-at=" + time,
            "schedule-id=" + id,
            "schedule-source-at=1700000000000",
            "schedule-source-id=a",
            "schedule-source=t-0@1",
            "schedule-delay=1s"));
  }

  @Test
  void everyNewSpellingOfADelay() {
    assertThat(
            List.of(
                "1h30m0.0000s",
                "5.4e3s",
                "+90m",
                "5400000000000ns",
                "5400000000µs",
                "1 hour, 30 minutes",
                "1:30:00",
                "0 days 01:30:00",
                "5400.000000000",
                "{\"headerValue\":\"UFQ5ME0=\"}"))
        .map(ScheduleHeaders::delayMs)
        .containsOnly(5_400_000L);
    assertThat(List.of("P1W", "1w", "7.00:00:00", "7 days, 0:00:00"))
        .map(ScheduleHeaders::delayMs)
        .containsOnly(604_800_000L);
    assertThat(List.of("-5s", "-(1m 5s)", "-1 day, 23:59:55"))
        .map(ScheduleHeaders::delayMs)
        .containsOnly(0L);
  }

  @Test
  void everyNewSpellingOfATime() {
    assertThat(
            List.of(
                "1699999999.9991",
                "1700000000000.0",
                "1.7E12",
                "2023-11-14 22:13:20 UTC",
                "2023-11-14 23:13:20 +0100 CET m=+0.1",
                "Tue Nov 14 2023 23:13:20 GMT+0100 (Central European Standard Time)",
                "Tue, 14 Nov 2023 22:13:20 GMT"))
        .map(ScheduleHeaders::timeMs)
        .containsOnly(1_700_000_000_000L);
    assertThat(read(List.of(new RecordHeader("schedule-at", bytes("0000018bcfe56800")))).ms)
        .isEqualTo(1_700_000_000_000L);
  }

  /** Takes the headers as NAME=VALUE. */
  private static List<RecordHeader> headers(String... headers) {
    return Stream.of(headers)
        .map(it -> it.split("=", 2))
        .map(it -> new RecordHeader(it[0], UTF_8.encode(it[1])))
        .toList();
  }

  private static HeaderReader read(List<RecordHeader> headers) {
    return read(new RecordBatchBuilder().add(1, null, null, headers).build());
  }

  private static HeaderReader read(ByteBuffer batch) {
    var reader = new HeaderReader(true);
    try (RecordScanner record = RecordBatch.at(batch, 0).scan(1_000)) {
      assertThat(record.next()).isTrue();
      reader.read(record, 1);
    }
    return reader;
  }

  private static ByteBuffer bytes(String hex) {
    return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replaceAll("\\s", "")));
  }
}
