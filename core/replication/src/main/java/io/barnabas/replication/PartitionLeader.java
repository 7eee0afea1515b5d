package io.barnabas.replication;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Stages;
import io.barnabas.log.AppendOrigin;
import io.barnabas.log.AppendResult;
import io.barnabas.log.LeaderEpochs.EpochEnd;
import io.barnabas.log.LogException;
import io.barnabas.log.Verification;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.IsrChangeReason;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.BatchRule;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.TransactionMarker;
import io.barnabas.replication.Subscription.Advice;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Leads one partition: checks the epochs of those who write and read, keeps account of the
 * followers, moves the high watermark to where all replicas in sync are, and tells those who wait.
 * To be used on the partition's shard. Its refusals are {@link RefusedException}, {@link
 * io.barnabas.log.LogException} and {@link io.barnabas.record.InvalidBatchException}.
 */
public final class PartitionLeader implements Role {
  private final Replica replica;
  private final Clock clock;
  private final LeaderEpoch leaderEpoch;
  private final boolean sendsToNearest;
  private final EpochBounds bounds;
  private final InSyncReplicas inSync;
  private final OffsetWaiters commits;
  private final OffsetWaiters deletions;
  private final DataWaiters consumers = new DataWaiters();
  private final DataWaiters followers = new DataWaiters(this::onDisarmed);
  private final FollowerFeed feed;
  private final HandOver handOver;
  private final LeadershipProof proof;
  private final LeaderReads reads;

  private @Nullable MirrorLog mirror;
  private boolean ended;
  private boolean isFrozen;

  PartitionLeader(Replica replica, ReplicaWorld world, ReplicaTerms terms) {
    this.replica = replica;
    this.clock = world.shard().clock();
    this.leaderEpoch = new LeaderEpoch(terms.assignment().leaderEpoch());
    this.sendsToNearest = world.sendsToNearest();
    this.bounds = new EpochBounds(replica, leaderEpoch.number());
    this.feed = new FollowerFeed(replica, followers);
    this.commits = new OffsetWaiters(world, "written, but not by all replicas in sync in time");
    this.deletions = new OffsetWaiters(world, "deleted, but not by all replicas in time");
    this.inSync =
        new InSyncReplicas(
            world,
            log().identity().topicId(),
            log().topicPartition().partition(),
            terms.assignment(),
            () -> {
              signal();
              advance();
            });
    inSync.setMinimum(terms.minInsyncReplicas());
    this.handOver = new HandOver(replica, inSync, this::onDeposed);
    this.proof =
        new LeadershipProof(
            world, log().topicPartition(), inSync, followers::signal, this::onDeposed);
    this.reads = new LeaderReads(replica, this, leaderEpoch, bounds, inSync, feed);
    this.mirror = MirrorLog.update(null, replica, this);
    advance();
  }

  public PartitionLog log() {
    return replica.log();
  }

  /** The log with what is in remote storage. */
  public WholeLog whole() {
    return replica.whole();
  }

  public int leaderEpoch() {
    return leaderEpoch.number();
  }

  /** Takes changed terms over that leave the epoch as it is. */
  void update(ReplicaTerms terms) {
    inSync.setMinimum(terms.minInsyncReplicas());
    inSync.update(terms.assignment());
    mirror = ended ? mirror : MirrorLog.update(mirror, replica, this);
    advance();
  }

  @Override
  public void onWritten() {
    advance();
  }

  /**
   * Moves the high watermark up, if it can move. With fewer replicas in sync than the topic wants
   * it stays, so that what consumers have seen is on as many (KIP-966).
   */
  void advance() {
    if (ended) {
      return;
    }
    PartitionLog log = log();
    if (!deletions.isEmpty()) {
      deletions.complete(commonStart());
    }
    proof.settle();
    if (!inSync.isBelowMinimum()
        && log.advanceHighWatermark(inSync.commonEnd(log.writtenOffset()))) {
      onCommitted();
    }
    handOver.onProgress();
  }

  private void onCommitted() {
    // Followers get the new high watermark with their next records, or at a recheck.
    consumers.signal();
    commits.complete(log().highWatermark());
    if (sendsToNearest || isFrozen) {
      // Consumers read there up to where the followers know it to be committed.
      feed.announceBounds();
    }
  }

  private long commonStart() {
    return inSync.commonStart(replica.durableStart.offset());
  }

  /**
   * Deletes the records before an offset; completes with where the log begins on all replicas in
   * service when none of them has those records any more, even after a crash.
   */
  public CompletionStage<Long> deleteRecordsBefore(long offset, int timeoutMs) {
    if (mirror != null) {
      return mirror.refuse();
    }
    return whole()
        .deleteRecordsBefore(offset)
        .thenCompose(
            _ -> {
              if (ended) {
                return deposed();
              }
              feed.announceBounds();
              boolean awaitsFollowers = inSync.commonStart(offset) < offset;
              int waitMs =
                  awaitsFollowers ? timeoutMs : Math.max(timeoutMs, DurableStart.MIN_WAIT_MS);
              return commonStart() >= offset
                  ? CompletableFuture.completedStage(commonStart())
                  : deletions.add(offset, waitMs);
            });
  }

  private static <T> CompletionStage<T> deposed() {
    return refused(ErrorCode.NOT_LEADER_OR_FOLLOWER, "this broker is no longer the leader");
  }

  /**
   * Appends what a producer sent; completes when it is as safe as the producer asked for. The
   * buffer is the log's until then, as {@link PartitionLog#append} says.
   */
  public CompletionStage<AppendResult> append(ByteBuffer batches, Acknowledgement acks) {
    return append(acks, () -> log().append(batches, leaderEpoch(), AppendOrigin.CLIENT));
  }

  /**
   * Appends a batch that begins a transaction, and was refused with {@link
   * io.barnabas.log.LogException.UnverifiedTransaction} until the coordinator confirmed that.
   */
  public CompletionStage<AppendResult> appendVerified(
      ByteBuffer batch, Acknowledgement acks, Verification verification) {
    return append(acks, () -> log().appendVerified(batch, leaderEpoch(), verification));
  }

  /** See {@link PartitionLog#appendChecked}. */
  public CompletionStage<AppendResult> appendChecked(
      ByteBuffer batches,
      Acknowledgement acks,
      @Nullable Verification verification,
      BatchRule rule) {
    return append(acks, () -> log().appendChecked(batches, leaderEpoch(), verification, rule));
  }

  /**
   * Appends what a coordinator in this broker decided; completes when it is committed. As with
   * {@link #append}, the buffer is the log's until then.
   */
  public CompletionStage<AppendResult> appendAsCoordinator(ByteBuffer batch) {
    return appendNow(
        Acknowledgement.of(RequiredAcks.ALL),
        () -> log().append(batch, leaderEpoch(), AppendOrigin.COORDINATOR));
  }

  /**
   * Appends the end of a transaction; completes when it is committed. Fails if it comes too late.
   */
  public CompletionStage<AppendResult> appendMarker(TransactionMarker marker) {
    if (mirror != null) {
      return mirror.skipMarker();
    }
    try {
      log().check(marker);
    } catch (LogException e) {
      return CompletableFuture.failedStage(e);
    }
    ByteBuffer batch =
        new EndTransactionMarker(marker.committed(), marker.coordinatorEpoch())
            .toBatch(marker.producerId(), marker.producerEpoch(), clock.wallMs());
    return appendAsCoordinator(batch);
  }

  private CompletionStage<AppendResult> append(
      Acknowledgement acks, Supplier<CompletionStage<AppendResult>> append) {
    CompletionStage<Void> turn = handOver.turnOf(acks.required());
    return turn == null
        ? appendNow(acks, append)
        : turn.thenCompose(_ -> ended ? deposed() : appendNow(acks, append));
  }

  private CompletionStage<AppendResult> appendNow(
      Acknowledgement acks, Supplier<CompletionStage<AppendResult>> append) {
    if (mirror != null) {
      return mirror.refuse();
    }
    RuntimeException refusal = refusal(acks.required());
    if (refusal != null) {
      return CompletableFuture.failedStage(refusal);
    }
    CompletionStage<AppendResult> written = announce(append.get());
    // Who is asked only then: a partition that was alone may have been given to others meanwhile.
    return switch (acks.required()) {
      case NONE -> written;
      case LEADER ->
          written.thenCompose(
              result ->
                  handOver.acknowledgesAlone(result.lastOffset() + 1)
                      ? CompletableFuture.completedStage(result)
                      : whenCommitted(result, acks));
      case ALL -> written.thenCompose(result -> whenCommitted(result, acks));
    };
  }

  /**
   * Rejects all further appends, because the broker shuts down. Followers learn the final high
   * watermark, which a successor below {@code min.insync.replicas} could not advance.
   */
  public void freeze() {
    isFrozen = true;
    feed.announceBounds();
  }

  /** Why nothing may be appended now; null if it may. */
  @Nullable RuntimeException refusal(RequiredAcks required) {
    if (isFrozen) {
      return new RefusedException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "this broker is shutting down");
    }
    if (handOver.isDone()) {
      return redirect();
    }
    if (replica.lacksSent(leaderEpoch())) {
      return new RefusedException(
          ErrorCode.KAFKA_STORAGE_ERROR, "a write has failed in this leader epoch");
    }
    return required == RequiredAcks.ALL && inSync.isBelowMinimum() ? inSync.tooFew(replica) : null;
  }

  /** Tells followers of an append. */
  CompletionStage<AppendResult> announce(CompletionStage<AppendResult> append) {
    CompletionStage<AppendResult> written =
        append.thenApply(
            result -> {
              if (!result.duplicate()) {
                feed.onWritten(result.lastOffset());
              }
              return whole().withStart(result);
            });
    if (inSync.size() > 1) {
      feed.announceEarly();
    }
    replica.appendTimer.onAppend(log());
    return written;
  }

  private CompletionStage<AppendResult> whenCommitted(AppendResult result, Acknowledgement acks) {
    if (ended) {
      return deposed();
    }
    if (result.lastOffset() < log().highWatermark()) {
      return CompletableFuture.completedStage(result);
    }
    if (handOver.isDone()) {
      return deposed();
    }
    acks.onWritten().run();
    return commits.add(result.lastOffset() + 1, acks.timeoutMs()).thenApply(_ -> result);
  }

  /** Reads from an offset on: consumers what is committed, followers all that is written. */
  public CompletionStage<ReplicaRead> read(FetchPartition wanted, Reading reading, Reader reader) {
    return reads.read(wanted, reading, reader);
  }

  /** Reads for a fetch request. That of a follower also shows that it still follows this leader. */
  public CompletionStage<ReplicaRead> read(
      FetchPartition wanted, Reading reading, Reader reader, FetchOrigin origin) {
    if (reader.isFollower() && leaderEpoch.admits(wanted.currentLeaderEpoch())) {
      proof.onFetch(reader.brokerId(), origin);
    }
    return read(wanted, reading, reader);
  }

  /**
   * Completes when it is proven that no other broker had taken over at the time of the call, so
   * that this log has all that was acknowledged by then. Fails with NOT_LEADER_OR_FOLLOWER.
   */
  public CompletionStage<Void> confirmLeadership() {
    if (handOver.isDone() && !ended) {
      return CompletableFuture.failedStage(redirect());
    }
    return ended ? deposed() : proof.await();
  }

  /** Whether nothing can be committed until another replica or a controller is back. */
  public boolean lacksReplicas() {
    return inSync.isBelowMinimum() || inSync.strandedCount() > 0;
  }

  /** Whether the first segment is missing here, and another replica may yet bring it back. */
  public boolean awaitsLostStart() {
    return replica.awaitsLostStart();
  }

  /** What is below it is gone for good. Above it, another replica may bring a lost segment back. */
  public long deletedBelow() {
    return Math.min(
        whole().startOffset(), awaitsLostStart() ? whole().tieredEndOffset() : Long.MAX_VALUE);
  }

  /** Reads, or has the reader retry where the offset is in a lost segment that may come back. */
  public <T> CompletionStage<T> unlessAwaited(long offset, Supplier<CompletionStage<T>> read) {
    return reads.unlessAwaited(offset, read);
  }

  /** Arms a subscription for the next change of what consumers can read. */
  public void watch(Subscription subscription) {
    consumers.arm(subscription);
  }

  @Override
  public Advice subscribe(Subscription subscription, FetchPartition wanted, Reader reader) {
    if (ended) {
      return Advice.RESPOND;
    }
    if (!reader.isFollower()) {
      consumers.arm(subscription);
      String rack = reader.rack();
      return replica.mayHaveLostStart()
              || (sendsToNearest && rack != null && inSync.mayBeNearer(rack))
          ? Advice.POLL
          : Advice.WAIT;
    }
    int follower = reader.brokerId();
    if (!leaderEpoch.admits(wanted.currentLeaderEpoch()) || !inSync.hasReplica(follower)) {
      return Advice.RESPOND; // its session is no sign that this broker still leads
    }
    long endOffset = log().logEndOffset();
    boolean hasAll = wanted.fetchOffset() == endOffset && inSync.isInSyncAt(follower, endOffset);
    followers.arm(subscription);
    subscription.idleFollower = hasAll ? follower : Subscription.NO_BROKER;
    if (feed.takeNewBounds(subscription) || proof.awaits(follower)) {
      return Advice.RESPOND;
    }
    // What waits for other followers may end by time, or when they are fenced. Fetches drive that.
    if (!hasAll || !deletions.isEmpty() || replica.mayHaveLostStart()) {
      return Advice.POLL;
    }
    return log().highWatermark() == endOffset ? Advice.WAIT : Advice.RECHECK;
  }

  /** Credits a follower with the requests of its session that did not come here. */
  private void onDisarmed(Subscription subscription) {
    inSync.onIdleUntil(subscription.idleFollower, subscription.activeNs(clock.monotonicNs()));
  }

  @Override
  public void signal() {
    consumers.signal();
    followers.signal();
  }

  @Override
  public void release(RuntimeException why) {
    signal();
    commits.fail(why);
    deletions.fail(why);
    proof.fail(why);
  }

  @Override
  public void end(RuntimeException why) {
    ended = true;
    inSync.end();
    int successor = replica.terms().assignment().leader();
    if (successor != Assignment.NO_LEADER && successor != replica.world().brokers().self()) {
      handOver.onReplaced();
    } else {
      handOver.end();
    }
    if (mirror != null) {
      mirror.end();
    }
    release(why);
  }

  public HandOver handOver() {
    return handOver;
  }

  /** Another broker leads; the metadata have yet to say so. */
  public void onDeposed() {
    handOver.onReplaced();
    if (!ended) {
      release(redirect());
    }
  }

  /** A broker whose disk hangs may not learn of its successor for a long time. */
  RefusedException redirect() {
    replica.presumeDeposed();
    return new RefusedException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "this broker has handed over");
  }

  /** Called every second or so. Finds out why followers have stopped fetching. */
  public void checkFollowers() {
    if (inSync.areAllCutOff(log().writtenOffset())) {
      Stages.watch(handOver.begin(IsrChangeReason.CUT, false));
    } else if (!handOver.isDone() && inSync.isDeserted(log().writtenOffset())) {
      proof.askFollowersForRival();
    }
  }

  /** Asks for another in-sync set if a follower has lacked something for too long. */
  public void dropLateReplicas() {
    inSync.dropLate(log().writtenOffset());
  }

  /**
   * Where an epoch ended in this log (KIP-101).
   *
   * @param currentLeaderEpoch the leader epoch that the asker knows, -1 when it knows none
   */
  public CompletionStage<EpochEnd> endOfEpoch(int epoch, int currentLeaderEpoch) {
    return inEpoch(currentLeaderEpoch).thenCompose(_ -> reads.endOfEpoch(epoch));
  }

  /**
   * Refuses an asker whose leader epoch is not this one's; one that knows none (-1) is let in
   * (KIP-320).
   */
  public CompletionStage<PartitionLeader> inEpoch(int currentLeaderEpoch) {
    return leaderEpoch.admits(currentLeaderEpoch)
        ? CompletableFuture.completedStage(this)
        : leaderEpoch.refuse(currentLeaderEpoch);
  }

  /**
   * Whether all from before this leader's time is known to be committed. Until then the high
   * watermark may be lower than what an earlier leader has told (KIP-207).
   */
  public boolean knowsHighWatermark() {
    return log().highWatermark() >= bounds.start();
  }

  static <T> CompletionStage<T> refused(ErrorCode error, String message) {
    return CompletableFuture.failedStage(new RefusedException(error, message));
  }
}
