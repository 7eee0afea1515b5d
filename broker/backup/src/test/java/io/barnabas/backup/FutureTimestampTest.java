package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.record.RecordBatchBuilder;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a tiered topic in which one record has a future timestamp (KAFKA-20609). */
class FutureTimestampTest {
  private static final long AHEAD_MS = 50 * 60_000;

  private final BackedUpNode node = new BackedUpNode();

  private void write(int laterRecords, String... configs) {
    node.broker
        .set("remote.backup.enable", "false")
        .set("remote.log.manager.task.interval.ms", "500");
    Map<String, String> all =
        new TreeMap<>(Map.of("index.interval.bytes", "0", "segment.index.bytes", "24"));
    for (String config : configs) {
      all.put(config.split("=", 2)[0], config.split("=", 2)[1]);
    }
    node.start().topics.create("t", 1, all);
    long timestampMs = node.broker.world().wallMs() + AHEAD_MS;
    node.topics.produce("t", 0, new RecordBatchBuilder().add(timestampMs, null, null).build());
    node.fill("t", laterRecords);
  }

  private long localStartOffset() {
    return node.broker.volume().fileSizes().keySet().stream()
        .filter(it -> it.toString().matches(".*/t-0/.*log"))
        .mapToLong(it -> Long.parseLong(it.getFileName().toString().replace(".log", "")))
        .min()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"9,0", "9,-1", "0,0"})
  void allSegmentsLeaveTheDiskAfterTheLocalRetention(int laterRecords, long copyLagMs) {
    write(
        laterRecords,
        "remote.storage.enable=true",
        "local.retention.ms=10000",
        "remote.copy.lag.ms=" + copyLagMs);
    node.broker.runForMs(8_000);
    assertThat(localStartOffset()).isZero();

    node.broker.runForMs(12_000);

    assertThat(localStartOffset()).isEqualTo(1 + laterRecords);
    assertThat(node.read("t", 0)).hasSize(1 + laterRecords);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theTopicsRetentionStillWaitsForTheRecord(boolean isTiered) {
    write(9, "remote.storage.enable=" + isTiered, "local.retention.ms=1000", "retention.ms=5000");
    node.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, 15_000_000_000L);

    node.broker.runForMs(30_000);

    assertThat(node.read("t", 0)).hasSize(10);
  }
}
