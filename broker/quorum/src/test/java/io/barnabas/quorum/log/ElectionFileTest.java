package io.barnabas.quorum.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.real.NioVolume;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.simulated.SimulatedVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.server.common.KRaftVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the file with the one that Kafka's own class writes and reads. */
class ElectionFileTest {
  @TempDir Path folder;

  private void assertKafkaReads(ElectionState state, KRaftVersion version) {
    ElectionFile ours = new ElectionFile(new NioVolume(), folder);
    FileQuorumStateStore kafkas = new FileQuorumStateStore(folder.resolve("quorum-state").toFile());
    ours.writeElectionState(state, version);
    assertThat(kafkas.readElectionState()).contains(state);
    assertThat(ours.readElectionState()).contains(state);
    kafkas.writeElectionState(state, version);
    assertThat(ours.readElectionState()).contains(state);
  }

  @Test
  void kafkaReadsWhatWasElected() {
    assertKafkaReads(
        ElectionState.withElectedLeader(7, 2, Optional.empty(), Set.of(1, 2, 3)),
        KRaftVersion.KRAFT_VERSION_0);
    assertKafkaReads(
        ElectionState.withElectedLeader(7, 2, Optional.empty(), Set.of()),
        KRaftVersion.KRAFT_VERSION_1);
    assertKafkaReads(
        ElectionState.withVotedCandidate(8, ReplicaKey.of(3, Uuid.randomUuid()), Set.of()),
        KRaftVersion.KRAFT_VERSION_1);
    assertKafkaReads(
        ElectionState.withUnknownLeader(9, Set.of(1, 2)), KRaftVersion.KRAFT_VERSION_0);
  }

  @Test
  void aControllerThatHasForgottenItsVoteDoesNotStart() throws IOException {
    ElectionFile ours = new ElectionFile(new NioVolume(), folder);
    assertThat(ours.readElectionState()).isEmpty();
    Files.writeString(folder.resolve("quorum-state"), "");
    assertThatThrownBy(ours::readElectionState)
        .isInstanceOf(MetadataStoreException.class)
        .hasMessageContaining("might vote twice");
  }

  @Test
  void noTruncationOrChangedBitReadsAsAnotherVote() throws IOException {
    SimulatedVolume volume = new SimulatedVolume(1, Path.of("/disk"));
    ElectionFile ours = new ElectionFile(volume, volume.root());
    for (KRaftVersion version : KRaftVersion.values()) {
      ours.writeElectionState(
          ElectionState.withVotedCandidate(18, ReplicaKey.of(3, new Uuid(3, 3)), Set.of(1, 2, 3)),
          version);
      Optional<ElectionState> written = ours.readElectionState();
      byte[] whole = volume.readFully(ours.path()).array();
      for (int at = 0; at < whole.length; at++) {
        volume.replace(ours.path(), ByteBuffer.wrap(whole, 0, at));
        assertThatThrownBy(ours::readElectionState).hasMessageContaining("might vote twice");
        byte[] changed = whole.clone();
        changed[at] ^= 1;
        volume.replace(ours.path(), ByteBuffer.wrap(changed));
        ours.restore(true);
        assertThat(ours.readElectionState()).isEqualTo(written);
      }
    }
  }
}
