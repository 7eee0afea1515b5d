package io.barnabas.conformance.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.ManualPageRunner;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.streams.WordCounting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the pages "Migrate by mirroring" and "Disaster recovery" with a Kafka
 * Streams application.
 */
@Tag("long")
@Timeout(1200)
class MirroringPagesTest {
  /** Restores the Kafka Streams defaults that the test application would otherwise override. */
  private static final String[] DEFAULTS = {
    "group.protocol=classic",
    "processing.guarantee=at_least_once",
    "commit.interval.ms=30000",
    "session.timeout.ms=45000"
  };

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void anApplicationCountsOnThroughAMigrationAFailoverAndAFailback() throws Exception {
    try (Site east = Site.single(folder.resolve("east"), Make.barnabas())) {
      migrate(east);
      try (Site west = Site.single(folder.resolve("west"), Make.barnabas());
          ManualPageRunner page = page("docs/operations/disaster-recovery.md")) {
        page.with("east:9092", east.servers()).with("west:9092", west.servers());
        Files.writeString(
            page.home().resolve("east.properties"), "bootstrap.servers=" + east.servers());
        Files.writeString(
            page.home().resolve("west.properties"), "bootstrap.servers=" + west.servers());
        west.awaitInSync();
        page.type("east --create");
        countOn(east, "in the east");
        assertThat(page.type("--verify")).contains("Both clusters agree");

        east.kill(1);
        assertThat(page.type("--failover")).contains("Offsets known to be missing: 0");
        page.type("east --delete");
        countOn(west, "in the west");

        east.start(1);
        east.awaitInSync();
        for (String step :
            List.of(
                "west --create",
                "west --failback",
                "west --cutover",
                "west --delete",
                "east --create",
                "east --failback")) {
          page.type(step);
        }
        countOn(east, "back in the east");
        assertThat(page.type("--verify")).contains("Both clusters agree");
        assertThat(page.untyped()).isEmpty();
      }
    }
  }

  private void migrate(Site target) throws Exception {
    try (Site source = Site.ofThree(folder.resolve("old"), KafkaServer.V4_4.make());
        ManualPageRunner page = page("docs/migration/mirroring.md")) {
      page.with("new:9092", target.servers());
      Files.writeString(
          page.home().resolve("source.properties"), "bootstrap.servers=" + source.servers());
      source.awaitInSync();
      target.awaitInSync();
      try (WordCounting job = new WordCounting(source.servers(), folder, 3)) {
        job.start("old", DEFAULTS);
        job.write();
        job.awaitAllCounted();
        page.type("--create");
        page.type("--throttle");
        page.type("--alter --mirror-config");

        // While the target is down, Streams purges repartition records that were never mirrored.
        target.kill(1);
        job.write();
        job.awaitAllCounted();
        source.await(() -> assertThat(source.topic(repartitionTopic(source)).read()).isEmpty());
        target.start(1);
        target.await(
            () -> assertThat(page.type("--describe")).contains("caught up", "the source deleted"));
        assertThat(page.type("--verify")).contains("Both clusters agree");
        awaitCommits(source);
      }
      assertThat(page.type("--cutover")).contains("Groups: 1.", "Cutover complete");
      assertThat(page.type("--delete")).doesNotContain("Left at the source");
      assertThat(page.untyped()).isEmpty();
    }
  }

  private ManualPageRunner page(String name) throws IOException {
    return new ManualPageRunner(Files.createTempDirectory(folder, "page"), name, "# ");
  }

  /**
   * Resumes the application on this cluster. Each count must appear once in the output, which shows
   * that no input was skipped or repeated.
   */
  private void countOn(Site site, String name) throws Exception {
    try (WordCounting job = new WordCounting(site.servers(), folder, 1)) {
      job.expect(site.topic("sentences").values());
      job.start(name, DEFAULTS);
      job.write();
      job.writeLast();
      job.awaitAllCounted();
      awaitCommits(site);
    }
  }

  private static String repartitionTopic(Site site) throws Exception {
    return site.admin().listTopics().names().get().stream()
        .filter(it -> it.endsWith("-repartition"))
        .findAny()
        .orElseThrow();
  }

  /** Waits until the group has committed the end offsets, as it would in a clean shutdown. */
  private static void awaitCommits(Site site) {
    site.await(
        () -> {
          var offsets =
              site.admin()
                  .listConsumerGroupOffsets(WordCounting.GROUP)
                  .partitionsToOffsetAndMetadata()
                  .get();
          assertThat(offsets).hasSizeGreaterThan(4);
          for (var it : offsets.entrySet()) {
            var end =
                site.admin()
                    .listOffsets(Map.of(it.getKey(), OffsetSpec.latest()))
                    .partitionResult(it.getKey());
            assertThat(it.getValue().offset()).as("%s", it.getKey()).isEqualTo(end.get().offset());
          }
        });
  }
}
