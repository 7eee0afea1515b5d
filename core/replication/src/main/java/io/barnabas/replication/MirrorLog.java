package io.barnabas.replication;

import io.barnabas.environment.Internal;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.AppendOrigin;
import io.barnabas.log.AppendResult;
import io.barnabas.log.LogException;
import io.barnabas.log.PartitionLog;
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

/** A leader's log while its link is the only writer. To be used on the partition's shard. */
@Internal
public final class MirrorLog {
  /** Followers that fall further behind would leave the ISR during a long copy. */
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

  /** Follows the metadata; null where the partition takes writes. */
  static @Nullable MirrorLog update(
      @Nullable MirrorLog current, Replica replica, PartitionLeader leader) {
    Mirrors mirrors = replica.world().fetches().mirrors();
    MirrorTerms terms = mirrors.termsOf(replica.log().identity());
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

  /** A local transaction has no records here, and its marker would take an offset of the source. */
  CompletionStage<AppendResult> skipMarker() {
    return CompletableFuture.completedStage(new AppendResult(-1, -1, -1, startOffset(), true));
  }

  public PartitionLog log() {
    return replica.log();
  }

  public Arrivals arrivals() {
    return replica.arrivals();
  }

  public int leaderEpoch() {
    return leader.leaderEpoch();
  }

  /** With what is in remote storage. */
  public long startOffset() {
    return replica.whole().startOffset();
  }

  /** Why nothing can be appended; empty if it can. */
  public String obstacle() {
    RuntimeException refusal =
        log().unavailable().isPresent()
            ? log().unavailable().get()
            : leader.refusal(RequiredAcks.ALL);
    return refusal == null ? "" : String.valueOf(refusal.getMessage());
  }

  /** Whether it waits for a moment: for followers, or for a move between log directories. */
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
              log().identity().directory() + " has no room beyond log.disk.reserve.bytes"));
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
   * Follows the source's log start, as far as the copy is committed. A failed log tries again when
   * it works.
   */
  public void deleteRecordsBefore(long sourceStartOffset) {
    long offset = Math.min(sourceStartOffset, log().highWatermark());
    if (offset > startOffset() && !replica.isHeldBack() && log().unavailable().isEmpty()) {
      Stages.watch(replica.whole().deleteRecordsBefore(offset));
    }
  }

  /**
   * Aborts the open transactions, which no coordinator here knows; completes when that is written.
   * It can be repeated.
   */
  public CompletionStage<Void> seal(MirrorTerms.Reset reset) {
    List<RecordBatch> markers = aborts();
    if (reset != MirrorTerms.Reset.NONE) {
      int epoch =
          reset == MirrorTerms.Reset.FAILOVER
              ? EndTransactionMarker.ofFailover().coordinatorEpoch()
              : 0;
      markers.add(abort(RecordBatch.RESET_PRODUCER_ID, (short) 0, epoch));
    }
    return Stages.all(
        markers,
        it -> leader.announce(log().append(it.bytes(), leaderEpoch(), AppendOrigin.COORDINATOR)));
  }

  /** A marker for each open transaction, without an offset. */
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
