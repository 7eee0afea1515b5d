package io.barnabas.broker.storage;

import static io.barnabas.broker.storage.Mounts.A;
import static io.barnabas.broker.storage.Mounts.B;
import static io.barnabas.broker.storage.Mounts.BOTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The container of node 3 is started without its volume, and formats the folder. */
@Tag("slow")
class ForgottenVolumeTest {
  private static final Path VOLUME = Path.of(A + ".away");

  private final SimulatedQuorum quorum = SimulatedQuorum.ofVoters(3, 3);
  private ClusterImage image;

  private void create(String name, Integer... replicas) {
    CreatableTopic topic =
        new CreatableTopic()
            .name(name)
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(List.of(new CreatableReplicaAssignment().brokerIds(List.of(replicas))));
    quorum.connect(1).ask(5, new CreateTopicsRequest().timeoutMs(10_000).topics(List.of(topic)));
    quorum.world().runFor(3_000_000_000L);
  }

  private long produceToOnlyReplica() {
    quorum.world().runFor(3_000_000_000L);
    quorum.await(() -> image.topics().findPartition("three", 0).isr().size() == 3);
    return new Topics(quorum.connect(3)).produce("one", 0, Topics.batch(10)).baseOffset();
  }

  private Mounts kill() {
    quorum.kill(3);
    quorum.volume(3).restart();
    return new Mounts(quorum.volume(3));
  }

  private void startNode(Map<String, String> settings) {
    quorum.await(quorum.begin(3, settings));
  }

  private void startWithTopics(Map<String, String> settings) {
    var first = quorum.begin(1, Map.of());
    var second = quorum.begin(2, Map.of());
    startNode(settings);
    quorum.await(second);
    quorum.await(first).follow(it -> image = it);
    create("one", 3);
    create("three", 1, 2, 3);
    assertThat(produceToOnlyReplica()).isZero();
  }

  private static void formatWithoutVolume(Mounts mounts, Path path) throws IOException {
    mounts.unmount(path);
    mounts.format(path, VOLUME);
    mounts.volume().replace(path.resolve(DirectorySurvey.AUTO_FORMATTED), ByteBuffer.allocate(0));
    mounts.volume().createDirectoriesDurably(A.resolve(DirectorySurvey.METADATA_FOLDER));
  }

  @Test
  void twoVolumesAreAwaitedUntilBothAreGivenUp() throws IOException {
    Map<String, String> settings = Map.of("log.dirs", BOTH);
    startWithTopics(settings);
    Mounts mounts = kill();
    formatWithoutVolume(mounts, A);
    formatWithoutVolume(mounts, B);

    startNode(settings);
    assertThat(produceToOnlyReplica()).isNegative();

    mounts.giveUp(A, A, A, B);
    mounts.giveUp(B, A, A, B);
    assertThat(produceToOnlyReplica()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"false, true", "false, false", "true, true", "true, false"})
  void anOnlyReplicaWaits(boolean hasSameId, boolean returns) throws IOException {
    startWithTopics(Map.of());
    Mounts mounts = kill();
    formatWithoutVolume(mounts, A);
    if (hasSameId) {
      ByteBuffer owner = mounts.volume().readFully(VOLUME.resolve(MetaProperties.FILE_NAME));
      mounts.volume().replace(A.resolve(MetaProperties.FILE_NAME), owner);
    }

    for (int start = 0; start < 2; start++) {
      kill();
      quorum.start(3);
      assertThat(produceToOnlyReplica()).isNegative();
    }

    if (returns) {
      kill().mount(A);
      quorum.start(3);
    } else {
      mounts.giveUp(A, A, A);
    }
    assertThat(produceToOnlyReplica()).isEqualTo(returns ? 1 : 0);
    assertThat(mounts.volume().exists(A.resolve(DirectorySurvey.AUTO_FORMATTED))).isFalse();
  }
}
