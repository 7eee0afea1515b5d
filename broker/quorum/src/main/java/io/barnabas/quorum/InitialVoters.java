package io.barnabas.quorum;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Volume;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.quorum.log.DiskRaftLog;
import io.barnabas.quorum.log.ElectionFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;

/**
 * Names the first voters of a new quorum, in the snapshot that Kafka's own tool writes for them
 * into each one's metadata log (KIP-853).
 *
 * @param listener the name of the controllers' listener
 * @param voters none where the configuration names them
 */
public record InitialVoters(String listener, List<Voter> voters) {
  /**
   * One controller.
   *
   * @param directoryId of the directory with its metadata log
   * @param address where the others reach it
   */
  public record Voter(int nodeId, Uuid directoryId, InetSocketAddress address) {}

  /** Writes the voters into a new log, with the records that the first leader appends. Blocking. */
  public void write(Volume volume, Path folder, List<Message> records) throws IOException {
    write(volume, folder, Snapshots.BOOTSTRAP_SNAPSHOT_ID, records);
  }

  /**
   * Writes a new log that goes on from an image, as if these voters had agreed on it in an epoch.
   */
  public void writeAgreed(Volume volume, Path folder, ClusterImage image, int epoch)
      throws IOException {
    List<Message> records = new ArrayList<>();
    image.forEachRecord(records::add);
    write(volume, folder, new OffsetAndEpoch(image.offset() + 1, epoch), records);
  }

  /** Notes that a log is a quorum's, and not that of a node which was a cluster by itself. */
  public void writeElection(Volume volume, Path folder, int epoch) {
    new ElectionFile(volume, folder)
        .writeElectionState(ElectionState.withUnknownLeader(epoch, Set.of()), version());
  }

  private KRaftVersion version() {
    return voters.isEmpty() ? KRaftVersion.KRAFT_VERSION_0 : KRaftVersion.KRAFT_VERSION_1;
  }

  private void write(Volume volume, Path folder, OffsetAndEpoch id, List<Message> records)
      throws IOException {
    DiskRaftLog log = DiskRaftLog.open(volume, folder);
    try (RecordsSnapshotWriter<Message> writer =
        new RecordsSnapshotWriter.Builder()
            .setMaxBatchSizeBytes(KafkaRaftClient.MAX_BATCH_SIZE_BYTES)
            .setTime(new MonotonicTime(new StoppedClock()))
            .setMemoryPool(new SmallBuffers())
            .setRawSnapshotWriter(log.createNewSnapshotUnchecked(id).orElseThrow())
            .setKraftVersion(version())
            .setVoterSet(voters.isEmpty() ? Optional.empty() : Optional.of(voterSet()))
            .build(new MetadataSerde())) {
      records.forEach(record -> writer.append(List.of(record)));
      writer.freeze();
    }
    log.close();
  }

  /** Nothing reads the time of a snapshot's batches. Without it, equal input gives equal files. */
  private static final class StoppedClock implements Clock {
    @Override
    public long wallMs() {
      return 0;
    }

    @Override
    public long monotonicNs() {
      return 0;
    }
  }

  private VoterSet voterSet() {
    Map<Integer, VoterSet.VoterNode> nodes = new HashMap<>();
    for (Voter voter : voters) {
      nodes.put(
          voter.nodeId(),
          VoterSet.VoterNode.of(
              ReplicaKey.of(
                  voter.nodeId(),
                  new org.apache.kafka.common.Uuid(
                      voter.directoryId().mostSignificantBits(),
                      voter.directoryId().leastSignificantBits())),
              Endpoints.fromInetSocketAddresses(
                  Map.of(new ListenerName(listener), voter.address())),
              FirstVoter.VERSIONS));
    }
    return VoterSet.fromMap(nodes);
  }
}
