package io.barnabas.replication;

import io.barnabas.environment.Stages;
import io.barnabas.log.AppendOrigin;
import io.barnabas.log.AppendResult;
import io.barnabas.log.LogException;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.producer.ActiveProducer;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The leader's log of a mirror partition, which only the mirror link may write to. Confined to the
 * partition's shard.
 */
public final class MirrorLog {
  /** Limits how far followers can fall behind, so that they stay in the ISR during a long copy. */
  private static final long MAX_UNCOMMITTED_BYTES = 16 << 20;

  private final Replica replica;
  private final PartitionLeader leader;
  private final Queue<Piece> uncommitted = new ArrayDeque<>(1);
  private long uncommittedBytes;

  private record Piece(long lastOffset, int sizeBytes) {}

  private MirrorLog(Replica replica, PartitionLeader leader) {
    this.replica = replica;
    this.leader = leader;
  }

  /** Applies the mirror's metadata. Returns null if the partition accepts client writes. */
  static @Nullable MirrorLog update(
      @Nullable MirrorLog current, Replica replica, PartitionLeader leader) {
    Mirrors mirrors = replica.world().fetches().mirrors();
    MirrorPartitionMetadata terms = mirrors.termsOf(replica.log().identity());
    if (terms == null || terms.state() == MirrorState.PROMOTED) {
      if (current != null) {
        current.end();
      }
      return null;
    }
    MirrorLog next = current != null ? current : new MirrorLog(replica, leader);
    mirrors.lead(next, terms);
    return next;
  }

  void end() {
    replica.world().fetches().mirrors().end(this);
  }

  <T> CompletionStage<T> refuse() {
    return CompletableFuture.failedStage(
        new RefusedException(
            ErrorCode.POLICY_VIOLATION,
            "The topic %s is a mirror, and read-only until its cutover or failover."
                .formatted(log().topicPartition().topic())));
  }

  /**
   * Skips a local transaction's marker. The transaction has no records in the mirror, and its
   * marker would take one of the source's offsets.
   */
  CompletionStage<AppendResult> skipMarker() {
    return CompletableFuture.completedStage(new AppendResult(-1, -1, -1, startOffset(), true));
  }

  public PartitionLog log() {
    return replica.log();
  }

  public BatchArrivalTimes arrivals() {
    return replica.arrivals();
  }

  public int leaderEpoch() {
    return leader.leaderEpoch();
  }

  /** The log start offset, including records in remote storage. */
  public long startOffset() {
    return replica.whole().startOffset();
  }

  /** The reason why appends are not possible, or empty if they are. */
  public String obstacle() {
    RuntimeException refusal =
        log().unavailable().isPresent()
            ? log().unavailable().get()
            : leader.refusal(RequiredAcks.ALL);
    return refusal == null ? "" : String.valueOf(refusal.getMessage());
  }

  /** Whether appends must wait briefly, for followers, a truncation or a log directory move. */
  public boolean isBusy() {
    while (!uncommitted.isEmpty() && uncommitted.element().lastOffset() < log().highWatermark()) {
      uncommittedBytes -= uncommitted.remove().sizeBytes();
    }
    return replica.isHeldBack() || replica.isBeingCut() || uncommittedBytes > MAX_UNCOMMITTED_BYTES;
  }

  /**
   * Appends v2 batches at their own offsets, stamped with this leader's epoch; completes when they
   * are written.
   */
  public CompletionStage<Void> append(ByteBuffer batches) {
    if (log().segments().isFull()) {
      return CompletableFuture.failedStage(new LogException.TooManySegments(log().segmentCount()));
    }
    if (!replica.takeRoom(batches.remaining())) {
      return CompletableFuture.failedStage(
          new RefusedException(
              ErrorCode.KAFKA_STORAGE_ERROR,
              log().identity().directory() + " has no free space beyond log.disk.reserve.bytes"));
    }
    for (RecordBatch batch : RecordBatches.whole(batches)) {
      batch.assignPartitionLeaderEpoch(leaderEpoch());
    }
    arrivals().note(log(), true, replica.world().shard().clock().wallMs());
    return FetchedBatches.append(batches, log().config(), this::appendPiece);
  }

  private CompletionStage<Void> appendPiece(ByteBuffer piece) {
    int sizeBytes = piece.remaining();
    return leader
        .announce(log().append(piece, -1, AppendOrigin.REPLICATION))
        .thenAccept(
            written -> {
              uncommitted.add(new Piece(written.lastOffset(), sizeBytes));
              uncommittedBytes += sizeBytes;
            });
  }

  /**
   * Advances the log start offset to the source's, but not past the high watermark. A failed log
   * catches up in a later call.
   */
  public void deleteRecordsBefore(long sourceStartOffset) {
    long offset = Math.min(sourceStartOffset, log().highWatermark());
    if (offset > startOffset() && !replica.isHeldBack() && log().unavailable().isEmpty()) {
      Stages.watch(replica.whole().deleteRecordsBefore(offset));
    }
  }

  /**
   * Aborts the open transactions, which this cluster's coordinators do not know. Completes when the
   * markers are written. Safe to repeat.
   */
  public CompletionStage<Void> seal(MirrorPartitionMetadata.Reset reset) {
    List<RecordBatch> markers = aborts();
    if (reset != MirrorPartitionMetadata.Reset.NONE) {
      int epoch =
          reset == MirrorPartitionMetadata.Reset.FAILOVER
              ? EndTransactionMarker.ofFailover().coordinatorEpoch()
              : 0;
      markers.add(abort(RecordBatch.RESET_PRODUCER_ID, (short) 0, epoch));
    }
    return Stages.all(
        markers,
        it -> leader.announce(log().append(it.bytes(), leaderEpoch(), AppendOrigin.COORDINATOR)));
  }

  /** Builds an abort marker for each open transaction, with no offset assigned yet. */
  public List<RecordBatch> aborts() {
    List<RecordBatch> markers = new ArrayList<>();
    for (ActiveProducer producer : log().activeProducers()) {
      if (producer.currentTransactionStartOffset() >= 0) {
        markers.add(
            abort(
                producer.producerId(),
                producer.producerEpoch(),
                Math.max(0, producer.coordinatorEpoch())));
      }
    }
    return markers;
  }

  private RecordBatch abort(long producerId, short producerEpoch, int coordinatorEpoch) {
    ByteBuffer batch =
        new EndTransactionMarker(false, coordinatorEpoch)
            .toBatch(producerId, producerEpoch, replica.world().shard().clock().wallMs());
    return RecordBatch.at(batch, batch.position());
  }
}
