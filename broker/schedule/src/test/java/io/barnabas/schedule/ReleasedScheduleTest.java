package io.barnabas.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Pins what 0.5.0 stores in a schedule topic, and what it means. This must never change. */
class ReleasedScheduleTest {
  private static final String RECEIPT =
      """
      00000000000000000000004dffffffff02574cf88100000000000000000000000000010000000000000001ff
      ffffffffffffffffffffffffff00000001360000000101021a7363686564756c652d646f6e650c352d372c31
      32
      """;

  @Test
  void aReceipt() {
    long[] offsets = {5, 6, 7, 12};
    assertThat(Receipt.of(LongStream.of(offsets), 1).build())
        .isEqualTo(ByteBuffer.wrap(HexFormat.of().parseHex(RECEIPT.replace("\n", ""))));
    assertThat(Receipt.offsetsIn("5-7,12")).isEqualTo(offsets);
  }

  @Test
  void everySpellingOfADelay() {
    assertThat(List.of("5400000ms", "5400s", "90m", "90 min", "1h30m", "1.5h", "PT90M", "\"90m\""))
        .map(ScheduleHeaders::delayMs)
        .containsOnly(5_400_000L);
    assertThat(ScheduleHeaders.delayMs("0")).isZero();
    assertThat(ScheduleHeaders.delayMs("366d")).isEqualTo(31_622_400_000L);
  }

  @Test
  void everySpellingOfATime() {
    assertThat(
            List.of(
                "1700000000000",
                "2023-11-14T22:13:20Z",
                "2023-11-14T22:13:19.9991Z",
                "2023-11-14 23:13:20+0100",
                "\"2023-11-14T23:13:20+01:00[Europe/Paris]\""))
        .map(ScheduleHeaders::timeMs)
        .containsOnly(1_700_000_000_000L);
  }

  /** With another id, a new leader would not fence the leader of an earlier release. */
  @Test
  void theTransactionalIdOfADelivery() {
    assertThat(route("murmur2").transactionalId()).isEqualTo("__schedule-a-1");
  }

  @Test
  void theTargetPartitionOfAKey() {
    assertThat(List.of("murmur2", "crc32"))
        .map(it -> route(it).targetPartition(UTF_8.encode("key"), 0, 1_000, new KeyPlacement(1, 2)))
        .containsExactly(281, 937);
  }

  private static Route route(String partitioner) {
    return new Route(new TopicPartition("a", 1), 2, "b", partitioner);
  }
}
