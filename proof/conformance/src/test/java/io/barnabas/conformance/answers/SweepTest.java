package io.barnabas.conformance.answers;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends generated requests to Apache Kafka and to Barnabas. See
 * docs/internals/differential-testing.md.
 */
class SweepTest {
  /** Groups and transactional ids pile up, so a long sweep starts new clusters now and then. */
  private static final int SEEDS_FOR_EACH_START = 600;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void aFewSeedsGetKafkasAnswers() throws Exception {
    sweep("few", 1, 0, 13);
  }

  @Test
  @Tag("long")
  @Timeout(7_200)
  void oneNodeGivesKafkasAnswers() throws Exception {
    sweep("one-node", 1, Long.getLong("firstSeed", 100), Integer.getInteger("seeds", 240));
  }

  @Test
  @Tag("long")
  @Timeout(7_200)
  void threeNodesGiveKafkasAnswers() throws Exception {
    sweep("three-nodes", 3, Long.getLong("firstSeed", 100), Integer.getInteger("seeds", 60));
  }

  private void sweep(String name, int nodes, long firstSeed, int seeds) throws Exception {
    Path scripts = Path.of("target", "sweep", name);
    SweepReport report = new SweepReport(scripts);
    for (long first = firstSeed; first < firstSeed + seeds; first += SEEDS_FOR_EACH_START) {
      long end = Math.min(first + SEEDS_FOR_EACH_START, firstSeed + seeds);
      try (SweepCluster ours =
              SweepCluster.start(Make.barnabas(), nodes, folder.resolve("ours-" + first));
          SweepCluster kafka =
              SweepCluster.start(
                  KafkaServer.V4_4.make(), nodes, folder.resolve("kafka-" + first))) {
        new Sweep(kafka, ours, report).run(first, seed -> seed < end);
      } finally {
        report.write();
      }
    }
    assertThat(report.findings().values()).as("the scripts in " + scripts).isEmpty();
  }
}
