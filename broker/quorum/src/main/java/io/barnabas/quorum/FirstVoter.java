package io.barnabas.quorum;

import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.quorum.log.DiskRaftLog;
import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.message.KRaftVersionRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.KRaftVersion;

/**
 * Makes a quorum out of a log that no quorum has had yet: a new one, or that of a node which was a
 * cluster by itself. The node becomes the only voter, by the records with which a leader changes
 * the voters (KIP-853). Others join it, and so get what it has.
 */
record FirstVoter(QuorumMember member, ReplicaKey key, Endpoints endpoints, DiskRaftLog log) {
  /** What this release can speak with other voters. */
  static final SupportedVersionRange VERSIONS =
      new SupportedVersionRange(
          KRaftVersion.KRAFT_VERSION_0.featureLevel(), KRaftVersion.KRAFT_VERSION_1.featureLevel());

  private static final int MAX_RECORD_BYTES = 2_048;

  /**
   * Does so where it is due. To be called before this node has taken part in any election.
   *
   * @throws MetadataStoreException if other voters could outvote what only this node knows
   */
  void begin(long timestampMs) {
    boolean wasAlone = log.endOffset().offset() > 0 && !hasVoters();
    if (wasAlone && member.settings().voters().size() > 1) {
      throw new MetadataStoreException(
          "This node was a cluster by itself, and the others of controller.quorum.voters could outvote what it knows: name it alone in controller.quorum.bootstrap.servers, start it, and let the others join");
    }
    boolean isDue = wasAlone || (log.endOffset().offset() == 0 && member.isFirst());
    if (isDue && member.settings().voters().isEmpty() && !hasVoters()) {
      appendVoters(timestampMs);
    }
  }

  /** A node alone writes no control records; those who format a directory write a snapshot. */
  private boolean hasVoters() {
    if (log.latestSnapshotId().filter(id -> id.offset() == 0).isPresent()) {
      return true;
    }
    for (RecordBatch batch :
        log.read(log.startOffset(), Isolation.UNCOMMITTED, Integer.MAX_VALUE).records.batches()) {
      if (batch.isControlBatch()) {
        return true;
      }
    }
    return false;
  }

  private void appendVoters(long timestampMs) {
    int epoch = log.lastFetchedEpoch();
    KRaftVersion version = KRaftVersion.KRAFT_VERSION_1;
    log.appendAsLeader(
        MemoryRecords.withKRaftVersionRecord(
            log.endOffset().offset(),
            timestampMs,
            epoch,
            ByteBuffer.allocate(MAX_RECORD_BYTES),
            new KRaftVersionRecord()
                .setVersion(version.kraftVersionRecordVersion())
                .setKRaftVersion(version.featureLevel())),
        epoch);
    VoterSet voters =
        VoterSet.fromMap(Map.of(member.nodeId(), VoterSet.VoterNode.of(key, endpoints, VERSIONS)));
    log.appendAsLeader(
        MemoryRecords.withVotersRecord(
            log.endOffset().offset(),
            timestampMs,
            epoch,
            ByteBuffer.allocate(MAX_RECORD_BYTES),
            voters.toVotersRecord(version.votersRecordVersion())),
        epoch);
    log.flush(true);
  }
}
