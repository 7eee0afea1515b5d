package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.protocol.ErrorCode;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests restored records that are older than the topic's retention. */
@Tag("slow")
class SuspendedRetentionTest {
  private static final long DAY_MS = 86_400_000;
  private static final int MB = 1 << 20;

  private final BackedUpNode node = new BackedUpNode(15);

  /**
   * Sets configs given as name=value. Names that start with {@code log.} are cluster-wide broker
   * defaults.
   */
  private void configure(String configs) {
    for (String config : configs.split(" ", -1)) {
      String[] parts = config.split("=", 2);
      node.configure(
          config.startsWith("log.") ? "" : "t", parts[0], parts.length > 1 ? parts[1] : null);
    }
  }

  private void restoreOldRecords(boolean isTiered, String configs) throws IOException {
    node.start().createTopic("t", isTiered);
    configure(configs);
    node.fill("t", 10);
    node.awaitBackup();
    node.broker.crash();
    node.broker.runForMs(30 * DAY_MS);
    node.restore().start().awaitBackup();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | retention.ms=60000 | retention.ms=120000
          true  | retention.ms=60000 | retention.ms=120000
          false | retention.ms=60000 | retention.ms=-1 retention.ms=90000
          false | retention.ms=60000 | retention.bytes=1000000
          true  | retention.ms=60000 | retention.bytes=1000000
          false | retention.ms=60000 retention.bytes=100000 | retention.bytes=200000
          false | retention.ms=60000 retention.bytes=100000 | retention.bytes
          false | retention.ms=60000 log.retention.ms=120000 | retention.ms
          false | log.retention.ms=60000 | retention.ms=60000
          false | log.retention.ms=60000 | retention.ms=120000
          false | log.retention.ms=60000 | log.retention.ms=120000
          false | log.retention.ms=60000 | retention.ms=120000 log.retention.ms=180000
          false | log.retention.ms=60000 | retention.ms=120000 log.retention.ms=-1
          false | retention.ms=120000 log.retention.ms=60000 | retention.ms
          false | log.retention.ms=60000 | log.retention.ms=30000 log.retention.bytes=1
          false | retention.ms=60000 cleanup.policy=compact | cleanup.policy=delete
          false | retention.ms=60000 | cleanup.policy=compact,delete retention.ms=120000
          false | retention.ms=60000 | remote.storage.enable=true retention.ms=120000
          """)
  void theyStayUnlessTheTopicsLimitIsLowered(boolean isTiered, String before, String change)
      throws IOException {
    node.broker.set("log.cleaner.enable", "false");
    restoreOldRecords(isTiered, before);

    configure(change);
    node.awaitBackup();

    assertThat(node.read("t", 0)).hasSize(10);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | retention.ms=60000 | retention.ms=59999
          true  | retention.ms=60000 | retention.ms=59999
          false | retention.ms=-1 | retention.ms=60000
          false | log.retention.ms=60000 | retention.ms=1000
          false | log.retention.ms=60000 | log.retention.ms=500 retention.ms=1000
          false | retention.ms=60000 | retention.bytes=0
          true  | retention.ms=60000 | retention.bytes=100
          """)
  void aLowerLimitAppliesAtOnce(boolean isTiered, String before, String change) throws IOException {
    restoreOldRecords(isTiered, before);

    configure(change);
    node.awaitBackup();

    assertThat(node.fetch("t", 0).errorCode()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
  }

  @Test
  void aRaisedRetentionCountsFromTheRestore() throws IOException {
    restoreOldRecords(false, "retention.ms=" + 2 * DAY_MS);
    configure("retention.ms=" + 4 * DAY_MS);

    node.broker.crash();
    node.broker.runForMs(3 * DAY_MS);
    node.start().awaitBackup();
    assertThat(node.read("t", 0)).hasSize(10);

    node.broker.crash();
    node.broker.runForMs(DAY_MS);
    node.start().awaitBackup();
    assertThat(node.fetch("t", 0).errorCode()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
  }

  /** Writes a tenth of a megabyte after each pause. */
  private void write(String topic, int megabytes, int pauseMs) {
    for (int i = 0; i < 10 * megabytes; i++) {
      node.put(topic, "k", "x".repeat(MB / 10));
      node.broker.runForMs(pauseMs);
    }
  }

  private void restoreOntoDisk(String limit, long freeBytes) throws IOException {
    node.broker
        .set("log.journal.file.bytes", "" + MB)
        .set("log.journal.files", "2")
        .set("log.segment.bytes", "" + MB);
    node.start().topics.create("t", 1);
    node.topics.create("audit", 1, Map.of("retention.ms", "3600000"));
    node.put("audit", "k", "x".repeat(MB / 10));
    write("t", 12, 0);
    configure(limit);
    node.awaitBackup();
    node.broker.crash();
    node.broker.runForMs(30 * DAY_MS);
    node.restore();
    node.broker.volume().setCapacity(node.broker.volume().usedBytes() + freeBytes);
    node.broker.volume().deleteRecursively(SimulatedBroker.LOG_DIR);
    // The download fills the disk over several seconds.
    node.bucket.delay(400_000_000, 400_000_000);
    node.start().awaitMerge();
    node.bucket.delay(1_000_000, 2_000_000);
    assertThat(node.fetch("t", 0).errorCode()).isZero();
  }

  /**
   * Cases that also delete new records set file.delete.delay.ms=0, because Kafka's default delay
   * would fill the disk.
   */
  @ParameterizedTest
  @CsvSource({
    "retention.bytes=12600000 file.delete.delay.ms=0, t, 30, 100",
    "retention.bytes=12600000 file.delete.delay.ms=0, t, 30, 50",
    "retention.ms=3600000, t, 16, 50",
    "retention.ms=3600000, t, 16, 1000",
    "retention.ms=3600000, other, 16, 100"
  })
  void theSuspensionYieldsWithAnAlertBeforeAWriteIsRefused(
      String limit, String topic, int megabytes, int pauseMs) throws IOException {
    restoreOntoDisk(limit, 12 * MB);
    node.topics.create("other", 1);

    write(topic, megabytes, pauseMs);

    assertThat(node.fetch("t", 0).errorCode()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
    assertThat(node.troubles()).singleElement().asString().contains("retention", "restore", "full");
  }

  @Test
  void aTopicThatWouldFreeNextToNothingKeepsItsRecords() throws IOException {
    restoreOntoDisk("retention.ms=3600000", 12 * MB);

    write("t", 16, 100);

    assertThat(node.fetch("t", 0).errorCode()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
    assertThat(node.read("audit", 0)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"40, 16, 50", "17, 4, 100", "26, 3, 0", "2, 0, 0"})
  void aDiskThatIsNotAboutToFillKeepsTheRestoredRecords(int free, int megabytes, int pauseMs)
      throws IOException {
    restoreOntoDisk("retention.ms=3600000", (long) free * MB);

    write("t", megabytes, pauseMs);
    node.fill("t", 10);
    node.awaitMerge();

    assertThat(node.fetch("t", 0).errorCode()).isZero();
    assertThat(node.troubles()).isEmpty();
  }
}
