package io.barnabas.conformance.aged;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Every client reads every kind of aged log. */
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@DisabledIfSystemProperty(named = "conformance.kafka", matches = ".+")
class AgedLogsTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  static Path folder;

  private AgedClusters clusters;
  private List<AgedLog> logs;

  @BeforeAll
  @Timeout(600)
  void age() throws IOException {
    clusters = new AgedClusters(folder);
    logs = clusters.age();
  }

  @AfterAll
  void stop() throws IOException {
    clusters.close();
  }

  @Test
  void kcatReadsThirtySegmentsThatWereCleanedAtOnce() throws IOException {
    assertKcatReads(log(Aging.HOT_KEYS));
  }

  @Test
  void kafkaJsReadsUpdatesToRandomKeys() throws IOException {
    assertRead(List.of(Client.KAFKAJS), List.of(log(Aging.RANDOM_KEYS)));
  }

  @Test
  void kafkaPythonReadsKeysThatWereRewrittenSixTimes() throws IOException {
    assertRead(List.of(Client.KAFKA_PYTHON), List.of(log(Aging.REWRITTEN_KEYS)));
  }

  /** One test, because a read ends by appending a record to the tail. */
  @Test
  void everyClientReadsEveryLog() throws IOException {
    for (AgedLog log : logs) {
      assertKcatReads(log);
    }
    assertRead(Client.standard(), logs);
  }

  @Test
  @Tag("long")
  void aNewLibrdkafkaReadsEveryLog() throws IOException {
    try (AgedClusters unread = new AgedClusters(folder.resolve("unread"))) {
      assertRead(List.of(Client.LIBRDKAFKA_2_14), unread.age());
    }
  }

  private AgedLog log(Aging aging) {
    return logs.stream().filter(it -> it.topic().equals(aging.topic())).findAny().orElseThrow();
  }

  private static void assertRead(List<Client> clients, List<AgedLog> logs) throws IOException {
    assertThat(Readers.failures(Readers.read(clients, logs, folder))).isEmpty();
  }

  /** kcat exits only when its position has reached the log end offset. */
  private static void assertKcatReads(AgedLog log) throws IOException {
    Client.require("kcat", "command -v kcat");
    String line =
        "kcat -C -e -q -Z -X fetch.wait.max.ms=10 -f %o,%k,%s\\n -b "
            + log.endpoint().server()
            + " -t "
            + log.topic();
    Command kcat = Command.run("", List.of(line.split(" ")));
    assertThat(kcat.exitCode()).as("%s: %s", line, kcat.errors()).isZero();
    assertThat(
            kcat.output()
                .lines()
                .map(it -> it.split(",", -1))
                .map(
                    it ->
                        JavaReader.line(
                            Long.parseLong(it[0]), it[1], it[2].equals("NULL") ? null : it[2]))
                .toList())
        .as(log.topic())
        .isEqualTo(log.linesFrom("earliest", true));
  }
}
