package io.barnabas.conformance.mixed;

import static io.barnabas.conformance.mixed.MixedCluster.BARNABAS;
import static io.barnabas.conformance.mixed.MixedCluster.BOTH;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.ManualPageRunner;
import io.barnabas.conformance.broker.Folders;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A cluster comes back from lost disks and machines, as "Recover from a failure" says. */
@Tag("long")
@Timeout(600)
class RescueTest {
  private static final String CONFIG = "config/server.properties";
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private final List<Integer> written = new ArrayList<>();
  private ManualPageRunner page;

  @BeforeEach
  void openThePage() throws IOException {
    page =
        new ManualPageRunner(
            folder, "docs/operations/recovery.md", "## Loss of the controller quorum");
  }

  @AfterEach
  void closeThePage() {
    page.close();
  }

  @Test
  void twoOfThreeMachinesAreLostForGood() throws Exception {
    try (MixedCluster cluster = new MixedCluster(folder, BOTH, BOTH, BOTH).withVotersInTheLog()) {
      live(
          cluster,
          List.of(BARNABAS, BARNABAS, BARNABAS),
          "--initial-controllers",
          cluster.initialControllers());
      Folders.delete(cluster.folder(1));
      Folders.delete(cluster.folder(2));
      importOn(cluster, 3, export(cluster, 3), "--standalone");
      cluster.start(3, BARNABAS);
      cluster.await(
          () ->
              assertThat(cluster.partitions())
                  .allMatch(it -> it.leader() != null && it.leader().id() == 3));
      page.with("host1:9092", cluster.broker(3).bootstrapServers()).type("unclean");
      assertThat(page.untyped()).isEmpty();
      cluster.set("controller.quorum.auto.join.enable", "true");
      cluster.start(1, BARNABAS);
      cluster.start(2, BARNABAS);
      assertAllIsThere(cluster);
      cluster.await(() -> assertThreeVotersAreCommitted(cluster));
      cluster.kill(3);
      write(cluster);
    }
  }

  @Test
  void allAddressesOfAMixedClusterHaveChanged() throws Exception {
    try (MixedCluster cluster = new MixedCluster(folder, BOTH, BOTH, BOTH).withVotersInTheLog()) {
      live(
          cluster,
          List.of(BARNABAS, KafkaServer.V4_4.make(), BARNABAS),
          "--initial-controllers",
          cluster.initialControllers());
      cluster.giveAddresses();
      cluster.withFixedVoters();
      Path newest =
          Stream.of(export(cluster, 1), export(cluster, 2), export(cluster, 3))
              .max(Comparator.naturalOrder())
              .orElseThrow();
      for (int id = 1; id <= 3; id++) {
        importOn(cluster, id, newest);
      }
      for (int id = 1; id <= 3; id++) {
        cluster.start(id, cluster.make(id));
      }
      assertAllIsThere(cluster);
    }
  }

  @Test
  void aFixedVoterIsFormattedAfterItHasLostItsDisk() throws Exception {
    try (MixedCluster cluster = new MixedCluster(folder, BOTH, BOTH, BOTH).withFixedVoters()) {
      fill(cluster, List.of(BARNABAS, BARNABAS, BARNABAS));
      loseDisk(cluster, 2);

      String said =
          page.with("host1:9092", cluster.broker(1).bootstrapServers())
              .typeQuoted("bin/kafka-cluster.sh cluster-id --bootstrap-server host1:9092");
      page.with(
              "ID --config " + CONFIG,
              said.replace("Cluster ID:", "").strip() + " --config " + cluster.configFile(2))
          .typeQuoted("bin/kafka-storage.sh format --cluster-id ID --config " + CONFIG);
      cluster.start(2, BARNABAS);

      assertVotesAgain(cluster);
    }
  }

  @Test
  void aVoterInTheLogIsRemovedAndAddedAfterItHasLostItsDisk() throws Exception {
    try (MixedCluster cluster = new MixedCluster(folder, BOTH, BOTH, BOTH).withVotersInTheLog();
        ManualPageRunner votes =
            new ManualPageRunner(
                Files.createDirectory(folder.resolve("votes")),
                "docs/migration/kraft.md",
                "## Try one node first")) {
      fill(
          cluster,
          List.of(BARNABAS, BARNABAS, BARNABAS),
          "--initial-controllers",
          cluster.initialControllers());
      loseDisk(cluster, 2);
      cluster.start(2, BARNABAS);
      cluster.awaitWhole();

      votes
          .with("host1:9092", cluster.broker(1).bootstrapServers())
          .with("--controller-id 4", "--controller-id 2")
          .with("DIRECTORY_ID", new Uuid(7, 2))
          .with("config/trial.properties", cluster.configFile(2));
      votes.type("remove-controller");
      votes.type("add-controller");

      assertVotesAgain(cluster);
    }
  }

  /** The leader lists a voter from when it has appended the change. */
  private static void assertThreeVotersAreCommitted(MixedCluster cluster) throws Exception {
    QuorumInfo quorum = cluster.admin().describeMetadataQuorum().quorumInfo().get();
    assertThat(quorum.voters())
        .hasSize(3)
        .allMatch(it -> it.logEndOffset() <= quorum.highWatermark());
  }

  private static void loseDisk(MixedCluster cluster, int id) throws IOException {
    cluster.kill(id);
    Folders.delete(cluster.folder(id));
  }

  /** Without the vote of node 2, the metadata could not change any more. */
  private void assertVotesAgain(MixedCluster cluster) throws Exception {
    assertAllIsThere(cluster);
    cluster.kill(1);
    write(cluster);
  }

  /** Leaves records and a group's offset behind, and kills all nodes. */
  private void live(MixedCluster cluster, List<Make> makes, String... format) throws Exception {
    fill(cluster, makes, format);
    for (int id = 3; id >= 1; id--) {
      cluster.freeze(id);
    }
    for (int id = 1; id <= 3; id++) {
      cluster.kill(id);
    }
  }

  private void fill(MixedCluster cluster, List<Make> makes, String... format) throws Exception {
    for (int id = 1; id <= 3; id++) {
      cluster.begin(id, makes.get(id - 1), format);
    }
    cluster.awaitWhole();
    cluster.createTopic(ORDERS.topic(), 1);
    write(cluster);
    try (var consumer = Load.consumer(cluster, Map.of("group.id", "billing"))) {
      consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(7)));
    }
    cluster.awaitWhole();
  }

  private void write(MixedCluster cluster) throws Exception {
    try (var producer = Load.producer(cluster, Map.of())) {
      for (int i = 0; i < 20; i++) {
        producer
            .send(new ProducerRecord<>(ORDERS.topic(), written.size()))
            .get(4, TimeUnit.MINUTES);
        written.add(written.size());
      }
    }
  }

  private void assertAllIsThere(MixedCluster cluster) throws Exception {
    cluster.awaitWhole();
    write(cluster);
    try (var consumer = Load.consumer(cluster, Map.of("group.id", "billing"))) {
      assertThat(consumer.committed(Set.of(ORDERS)).get(ORDERS).offset()).isEqualTo(7);
      consumer.assign(List.of(ORDERS));
      consumer.seek(ORDERS, 0);
      List<Integer> read = new ArrayList<>();
      cluster.await(
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(it -> read.add(it.value()));
            assertThat(read).isEqualTo(written);
          });
    }
    ReplicaBytes.assertEqual(cluster);
  }

  /** The file is named so that the newest comes last. */
  private Path export(MixedCluster cluster, int id) throws IOException {
    String said = page.with(CONFIG, cluster.configFile(id)).type("metadata export");
    Matcher age = Pattern.compile("epoch (\\d+), offset (\\d+)").matcher(said);
    assertThat(age.find()).isTrue();
    return Files.move(
        page.home().resolve("metadata.json"),
        folder.resolve("%9s-%9s.json".formatted(age.group(1), age.group(2))),
        REPLACE_EXISTING);
  }

  private void importOn(MixedCluster cluster, int id, Path file, String... options)
      throws IOException {
    Files.copy(file, page.home().resolve("metadata.json"), REPLACE_EXISTING);
    page.with(CONFIG, cluster.configFile(id) + " " + String.join(" ", options))
        .type("metadata import");
  }
}
