package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.Broker;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.environment.Volume;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DescribeQuorumRequest;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.message.VoteRequest;
import io.barnabas.protocol.message.VoteResponse;
import io.barnabas.simulated.SimulatedVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One file of one node's metadata log is corrupted, truncated or removed. */
@Tag("slow")
class MetadataRepairTest {
  private static final Path FOLDER = SimulatedBroker.LOG_DIR.resolve("__cluster_metadata-0");
  private static final Path FIRST_SEGMENT = FOLDER.resolve("00000000000000000000.log");
  private static final long SECOND_NS = 1_000_000_000;
  private static final Map<String, String> SNAPSHOTS =
      Map.of("metadata.log.max.record.bytes.between.snapshots", "2500");

  private final List<String> created = new ArrayList<>();
  private SimulatedQuorum cluster = SimulatedQuorum.ofVoters(7, 3);

  enum Damage {
    FLIP,
    FLIP_IN_HEADER,
    TRUNCATE,
    EMPTY,
    REMOVE
  }

  private void damage(int node, Path file, Damage damage, Random random) throws IOException {
    SimulatedVolume volume = cluster.volume(node);
    ByteBuffer content = volume.readFully(file);
    switch (damage) {
      case FLIP -> volume.flipBit(file, random.nextInt(8 * content.limit()));
      case FLIP_IN_HEADER -> volume.flipBit(file, random.nextInt(8 * 17));
      case TRUNCATE -> volume.replace(file, content.limit(random.nextInt(content.limit())));
      case EMPTY -> volume.replace(file, content.limit(0));
      case REMOVE -> volume.delete(file);
    }
    volume.syncDirectory(FOLDER);
  }

  private void powerOff(int node) {
    cluster.kill(node);
    cluster.volume(node).restart();
  }

  /** Accepts TOPIC_ALREADY_EXISTS, because a broker retries a request whose response was lost. */
  private void create(int node) {
    created.add("topic-" + created.size());
    var topic =
        new CreatableTopic().name(created.getLast()).numPartitions(1).replicationFactor((short) 1);
    CreateTopicsResponse response =
        cluster.connect(node).ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    assertThat(ErrorCode.forCode(response.topics().getFirst().errorCode()))
        .isIn(ErrorCode.NONE, ErrorCode.TOPIC_ALREADY_EXISTS);
  }

  private List<String> topics(int node) {
    MetadataResponse response = cluster.connect(node).ask(9, new MetadataRequest().topics(null));
    return response.topics().stream().map(MetadataResponseTopic::name).toList();
  }

  private DescribeQuorumResponse.PartitionData quorum() {
    var log =
        new DescribeQuorumRequest.TopicData()
            .topicName("__cluster_metadata")
            .partitions(List.of(new DescribeQuorumRequest.PartitionData()));
    DescribeQuorumResponse response =
        cluster.connect(1).ask(2, new DescribeQuorumRequest().topics(List.of(log)));
    return response.topics().getFirst().partitions().getFirst();
  }

  private void start(String voters, long seed, Map<String, String> settings) {
    cluster =
        switch (voters) {
          case "static" -> SimulatedQuorum.ofVoters(seed, 3);
          case "formatted" -> SimulatedQuorum.ofInitialVoters(seed);
          default -> SimulatedQuorum.growing(seed);
        };
    created.clear();
    Stream.of(1, 2, 3).map(node -> cluster.begin(node, settings)).toList().forEach(cluster::await);
    cluster.await(() -> quorum().currentVoters().size() == 3);
  }

  private void damageEachKindOfFile(String voters, long seed, Map<String, String> settings)
      throws IOException {
    start(voters, seed, settings);
    Random random = new Random(seed);
    for (String suffix : List.of(".checkpoint", ".log", "quorum-state", ".backup", "-checkpoint")) {
      for (Damage damage : Damage.values()) {
        int node = random.nextBoolean() ? quorum().leaderId() : 1 + random.nextInt(3);
        create(node);
        powerOff(node);
        List<Volume.Entry> files =
            cluster.volume(node).list(FOLDER).stream()
                .filter(it -> it.name().endsWith(suffix) && it.sizeBytes() > 0)
                .toList();
        if (!files.isEmpty()) {
          damage(node, FOLDER.resolve(files.getLast().name()), damage, random);
        }
        cluster.await(cluster.begin(node, settings));
        assertThat(topics(node)).as("%s of %s, seed %d", damage, suffix, seed).containsAll(created);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"static", "formatted", "joined"})
  void aNodeRepairsAnyOneFile(String voters) throws IOException {
    damageEachKindOfFile(voters, 1, SNAPSHOTS);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"static", "formatted", "joined"})
  void aNodeRepairsAnyOneFileWithManySeeds(String voters) throws IOException {
    for (long seed = 2; seed < 22; seed++) {
      damageEachKindOfFile(voters, seed, seed % 2 == 0 ? Map.of() : SNAPSHOTS);
    }
  }

  @ParameterizedTest
  @CsvSource({"static, FLIP", "static, REMOVE", "formatted, TRUNCATE", "joined, EMPTY"})
  void aNodeThatLostRecordsElectsNoLeaderThatLacksThem(String voters, Damage damage)
      throws IOException {
    start(voters, 3, Map.of());
    cluster.kill(3);
    create(1);
    cluster.kill(2);
    powerOff(1);
    damage(1, FIRST_SEGMENT, damage, new Random(1));

    CompletableFuture<Broker> behind = cluster.begin(3, Map.of());
    for (int restarts = 0; restarts < 2; restarts++) {
      var _ = cluster.begin(1, Map.of());
      cluster.world().runFor(6 * SECOND_NS);
      assertThat(behind).isNotDone();
      cluster.kill(1);
    }
    cluster.start(1, 2);
    cluster.await(behind);

    assertThat(List.of(1, 2, 3)).allSatisfy(node -> assertThat(topics(node)).isEqualTo(created));
  }

  @ParameterizedTest
  @ValueSource(strings = {"static", "formatted", "joined"})
  void oneIntactNodeIsEnoughAndTheCorruptFileIsKept(String voters) throws IOException {
    start(voters, 4, Map.of());
    create(1);
    cluster.world().runFor(SECOND_NS);
    List.of(1, 2, 3).forEach(this::powerOff);
    SimulatedVolume volume = cluster.volume(1);
    volume.flipBit(FIRST_SEGMENT, 8 * 70);
    ByteBuffer corrupt = volume.readFully(FIRST_SEGMENT);

    cluster.start(1, 2);

    assertThat(topics(1)).isEqualTo(created);
    String aside =
        volume.list(FOLDER).stream()
            .filter(Volume.Entry::isFolder)
            .findFirst()
            .orElseThrow()
            .name();
    assertThat(volume.readFully(FOLDER.resolve(aside).resolve(FIRST_SEGMENT.getFileName())))
        .isEqualTo(corrupt);
  }

  @Test
  void aLeaderThatReadsCorruptionRepairsItselfWithoutARestart() throws IOException {
    cluster.start(1, 2);
    create(1);
    cluster.world().runFor(SECOND_NS);
    int leader = quorum().leaderId();
    cluster.volume(leader).flipBit(FIRST_SEGMENT, 8 * 70);

    cluster.start(3);
    create(3);

    cluster.await(() -> topics(leader).containsAll(created) && topics(3).containsAll(created));
  }

  private boolean grantsVote(int candidate) {
    var _ = cluster.begin(1, Map.of());
    cluster.world().runFor(SECOND_NS / 2);
    var log =
        new VoteRequest.TopicData()
            .topicName("__cluster_metadata")
            .partitions(
                List.of(new VoteRequest.PartitionData().replicaId(candidate).replicaEpoch(5)));
    VoteResponse response =
        cluster.connectToController(1).ask(0, new VoteRequest().topics(List.of(log)));
    powerOff(1);
    return response.topics().getFirst().partitions().getFirst().voteGranted();
  }

  @ParameterizedTest
  @EnumSource
  void aNodeDoesNotVoteTwiceInAnEpoch(Damage damage) throws IOException {
    assertThat(grantsVote(2)).isTrue();
    damage(1, FOLDER.resolve("quorum-state"), damage, new Random(1));

    assertThat(grantsVote(3)).isFalse();
    assertThat(grantsVote(2)).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aLoneNodeRefusesToStartAndTruncatesNothing(Damage damage) throws IOException {
    for (Runnable start : List.<Runnable>of(() -> cluster.startAlone(1), () -> cluster.start(1))) {
      cluster = SimulatedQuorum.growing(5);
      start.run();
      create(1);
      powerOff(1);
      damage(1, FIRST_SEGMENT, damage, new Random(1));
      var files = cluster.volume(1).sureFiles(FOLDER);

      assertThatThrownBy(start::run).hasMessageContainingAll("is corrupt", "restore " + FOLDER);
      assertThat(cluster.volume(1).sureFiles(FOLDER)).containsExactlyEntriesOf(files);
    }
  }
}
