package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Topics;
import java.nio.ByteBuffer;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UploadLimitTest {
  private static final int PARTITIONS = 40;
  private static final int BYTES = 50_000;

  @ParameterizedTest
  @CsvSource({"1, false", "15, false", "15, true"})
  void aBacklogOfManyPartitionsKeepsToTheLimit(int shards, boolean isBackup) {
    BackedUpNode node = new BackedUpNode(shards);
    node.broker
        .set("remote.backup.enable", "" + isBackup)
        .set("remote.log.manager.task.interval.ms", "1000")
        .set("remote.log.manager.copy.max.bytes.per.second", "" + BYTES);
    node.start()
        .topics
        .create("t", PARTITIONS, Map.of("index.interval.bytes", "0", "segment.index.bytes", "24"));
    for (int i = 0; i < 4 * PARTITIONS; i++) {
      node.topics.produce("t", i % PARTITIONS, Topics.batch(i < PARTITIONS ? BYTES : 1));
    }
    node.bucket.delay(100_000_000, 100_000_000);
    node.configure("t", "remote.storage.enable", "" + !isBackup);

    node.broker.runForMs(12_000);
    assertThat(uploadedBytes(node)).isLessThan(18 * BYTES);
    node.broker.runForMs(120_000);
    assertThat(uploadedBytes(node)).isGreaterThan(PARTITIONS * BYTES);
  }

  private static int uploadedBytes(BackedUpNode node) {
    return node.bucket.content().values().stream().mapToInt(ByteBuffer::remaining).sum();
  }
}
