package io.barnabas.replication;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.log.AppendOrigin;
import io.barnabas.log.LeaderEpochs.EpochEnd;
import io.barnabas.log.partition.BackgroundCopy;
import io.barnabas.log.partition.LogArrivals;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows a partition's leader: says what is to be fetched next, and does with its log what the
 * leader's answers say. It asks for what comes after its durable end, so that what all replicas in
 * sync have asked beyond is on all their disks. To be used on the partition's shard.
 */
public final class PartitionFollower implements Role {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionFollower.class);
  private static final long NS_PER_MS = 1_000_000;
  private static final long NO_ROOM_MS = 1_000;
  private static final long MOVE_NO_ROOM_MS = 10_000;
  private static final Backoff BACKOFF = new Backoff(10, 100);
  private static final Backoff RECHECK = new Backoff(10, 1_000);

  private final Replica replica;
  private final ReplicaWorld world;
  private final Assignment assignment;
  private final FetchKey key;
  private final LeaderEpoch leaderEpoch;
  private final DataWaiters consumers = new DataWaiters();
  private final CatchUp catchUp;
  private final FollowerSeeding seeding;
  private int setbacks;
  private long notBeforeNs;
  private int rechecks;
  private @Nullable Timer recheck;
  private long leadersHighWatermark;
  private boolean isConfirmed;
  private boolean isAskingAgain;
  private boolean asked;

  private boolean hasCopied;
  private boolean hasWarned;
  private boolean ended;

  PartitionFollower(Replica replica, ReplicaWorld world, Assignment assignment) {
    this.replica = replica;
    this.world = world;
    this.assignment = assignment;
    this.key = new FetchKey(log().identity().topicId(), "", log().topicPartition().partition());
    this.leaderEpoch = new LeaderEpoch(assignment.leaderEpoch());
    this.seeding = new FollowerSeeding(replica, this);
    this.catchUp = new CatchUp(!isInSync());
    this.notBeforeNs = world.shard().clock().monotonicNs();
    if (assignment.leader() != Assignment.NO_LEADER) {
      world.fetches().begin(this);
    }
  }

  public PartitionLog log() {
    return replica.log();
  }

  /** The log with what is in remote storage. */
  public WholeLog whole() {
    return replica.whole();
  }

  /** How many committed records it lacks, by the leader's last response. */
  public long lag() {
    return Math.max(0, leadersHighWatermark - log().logEndOffset());
  }

  /** Whether it is out of sync and far behind. No producer waits for it then. */
  public boolean isRebuilding() {
    return catchUp.isFarBehind() && !isInSync();
  }

  public boolean isTruncating() {
    return replica.isBeingCut();
  }

  boolean isGaining() {
    return catchUp.isGaining();
  }

  /** The broker to fetch from. */
  public int leader() {
    return assignment.leader();
  }

  public int leaderEpoch() {
    return assignment.leaderEpoch();
  }

  public FetchKey key() {
    return key;
  }

  /**
   * What is to be fetched; null for as long as there is a reason to wait: a log that has failed, a
   * refusal a moment ago, a limit that is reached, or appends of this replica's own time as leader
   * that are being written.
   */
  public @Nullable FetchPartition next(int maxBytes) {
    PartitionLog log = log();
    long nowNs = world.shard().clock().monotonicNs();
    boolean mustWait =
        ended
            || seeding.isUnderWay()
            || replica.isHeldBack()
            || log.unavailable().isPresent()
            || log.writtenOffset() < log.logEndOffset()
            || !limit().admits(nowNs)
            || nowNs < notBeforeNs;
    asked = !mustWait;
    if (asked) {
      rechecks = 0;
    } else if (recheck == null && !ended) {
      // Neither the end of a pause nor a log that works again gives a signal.
      long pauseMs = Math.ceilDiv(notBeforeNs - nowNs, NS_PER_MS);
      long delayMs = pauseMs > 0 ? pauseMs : RECHECK.nominalMs(++rechecks);
      recheck = world.shard().timers().schedule(delayMs, this::onChange);
    }
    return mustWait
        ? null
        : new FetchPartition(
            key(),
            assignment.leaderEpoch(),
            log.writtenOffset(),
            whole().lastEpoch(),
            replica.durableStart.offset(),
            CatchUp.fetchBytes(maxBytes, isRebuilding() && isBelowMinimum()));
  }

  /** Has the fetcher call {@link #next} again, which it otherwise does only after a response. */
  void onChange() {
    if (recheck != null) {
      recheck.cancel();
      recheck = null;
    }
    if (!ended) {
      world.fetches().onChange(this);
    }
  }

  /** The high watermark to tell the leader, until that has confirmed this log; -1 afterwards. */
  public long unconfirmedHighWatermark() {
    return isConfirmed ? -1 : log().highWatermark();
  }

  /** Replicas in sync are never held back: producers wait for them. */
  public CopyLimit limit() {
    if (isThrottled()) {
      return world.copyLimits().getting();
    }
    return isArriving() ? world.copyLimits().arriving() : CopyLimit.NONE;
  }

  private boolean isThrottled() {
    return replica.terms().limitsGetting() && !isInSync();
  }

  private boolean isArriving() {
    return replica.terms().isArriving() && !isInSync();
  }

  boolean isInSync() {
    return replica.terms().assignment().isr().contains(world.brokers().self());
  }

  /** Works an answer in; completes when the next one can be asked for. Never fails. */
  public CompletionStage<Void> take(PartitionData answer) {
    try {
      return workIn(answer).exceptionally(recovery(this::onFailed));
    } catch (RuntimeException e) {
      return CompletableFuture.completedStage(onFailed(Defects.check(e)));
    }
  }

  private @Nullable Void onFailed(Throwable failure) {
    LOG.warn("Replication of {} failed: {}", log().topicPartition(), failure.toString());
    pause();
    return null;
  }

  private CompletionStage<Void> workIn(PartitionData answer) {
    if (!isExpected()) {
      isConfirmed = false; // so the leader repeats its high watermark
      return Stages.done();
    }
    ByteBuffer batches = FetchedBatches.whole(answer);
    isAskingAgain = !isAskingAgain && hasLaterEpoch(batches);
    if (isAskingAgain) {
      return Stages.done();
    }
    leadersHighWatermark = answer.highWatermark();
    isConfirmed |= answer.divergingEpoch().epoch() < 0;
    if (answer.divergingEpoch().epoch() >= 0) {
      return cut(answer.divergingEpoch());
    }
    noteArrivals(answer, batches);
    if (seeding.maySkip() && endsBelow(batches, leadersHighWatermark)) {
      seeding.skipUploaded();
      return Stages.done();
    }
    CompletionStage<Void> copied = copy(hasCopied ? batches : firstPart(batches));
    hasCopied |= batches.hasRemaining();
    catchUp.onResponse(batches.remaining(), log().logEndOffset(), leadersHighWatermark);
    new BackgroundCopy(log()).rebuild(isRebuilding(), !isGaining() || isBelowMinimum());
    return copied.thenCompose(_ -> follow(answer));
  }

  /** Batches above the high watermark are new, so this replica's own clock dates them too. */
  private void noteArrivals(PartitionData answer, ByteBuffer batches) {
    LogArrivals arrivals = new LogArrivals(log());
    arrivals.adopt(ArrivalMarks.in(answer));
    if (batches.hasRemaining() && log().logEndOffset() >= leadersHighWatermark) {
      arrivals.note(RecordBatch.at(batches, batches.position()).maxTimestamp());
    }
  }

  /** Whether the partition refuses {@code acks=all} until more replicas are in sync. */
  private boolean isBelowMinimum() {
    Assignment now = replica.terms().assignment();
    return now.isr().size() < Math.min(replica.terms().minInsyncReplicas(), now.replicas().size());
  }

  /**
   * A log's first write goes through the journal, ahead of producers, so a rebuild keeps it small.
   */
  private ByteBuffer firstPart(ByteBuffer batches) {
    return isRebuilding()
            && batches.remaining() >= CatchUp.FAR_BEHIND_BYTES
            && endsBelow(batches, leadersHighWatermark)
        ? batches.slice(0, RecordBatch.at(batches, 0).sizeBytes())
        : batches;
  }

  private boolean endsBelow(ByteBuffer batches, long offset) {
    long endOffset = log().logEndOffset();
    for (RecordBatch batch : RecordBatches.whole(batches)) {
      endOffset = batch.nextOffset();
    }
    return endOffset < offset;
  }

  /** An answer to what was asked before the last change of role says nothing of use. */
  private boolean isExpected() {
    return asked && !ended && !replica.isHeldBack();
  }

  /**
   * A deposed leader may rewrite its file while that is being sent (KAFKA-18723). It refuses the
   * next fetch; a leader that sends such a batch again really has it.
   */
  private boolean hasLaterEpoch(ByteBuffer batches) {
    for (RecordBatch batch : RecordBatches.withPartialTail(batches)) {
      if (batch.partitionLeaderEpoch() > assignment.leaderEpoch()) {
        return true;
      }
    }
    return false;
  }

  /** Followers leave the disk's reserve free too. They go on asking, to hear of deleted records. */
  private CompletionStage<Void> copy(ByteBuffer batches) {
    int sizeBytes = batches.remaining();
    if (sizeBytes == 0) {
      return Stages.done();
    }
    if (!replica.takeRoom(sizeBytes)) {
      waitForRoom();
      return Stages.done();
    }
    replica.arrivals().note(log(), isInSync(), world.shard().clock().wallMs());
    long endOffset = log().logEndOffset();
    CompletionStage<Void> appended =
        endOffset == log().logStartOffset() ? appendFirst(batches) : append(batches);
    count(sizeBytes, log().logEndOffset() - endOffset);
    return appended;
  }

  private void waitForRoom() {
    if (isArriving()) {
      LOG.warn(
          "Partition {} waits for disk space in {}: free some, or cancel its reassignment",
          log().topicPartition(),
          log().identity().directory());
    }
    pause(isArriving() ? MOVE_NO_ROOM_MS : NO_ROOM_MS);
  }

  private void count(int sizeBytes, long offsets) {
    replica.noteReplicated(sizeBytes);
    if (isThrottled()) {
      limit().count(sizeBytes, world.shard().clock().monotonicNs());
      warnOfThrottle();
    } else if (isArriving()) {
      long lag = leadersHighWatermark - log().logEndOffset();
      limit()
          .count(catchUp.gainedBytes(sizeBytes, offsets, lag), world.shard().clock().monotonicNs());
    }
  }

  /** A throttle is meant for a reassignment, and is easily left on after it. */
  private void warnOfThrottle() {
    if (!hasWarned && !isArriving() && !limit().admits(world.shard().clock().monotonicNs())) {
      hasWarned = true;
      LOG.warn(
          "Partition {} is out of sync, and follower.replication.throttled.rate holds it back. Unless that is meant, delete the topic's follower.replication.throttled.replicas",
          log().topicPartition());
    }
  }

  /** Records may have been deleted up to the middle of a batch, which is copied whole. */
  private CompletionStage<Void> appendFirst(ByteBuffer batches) {
    RecordBatch first = RecordBatch.at(batches, batches.position());
    long startOffset = log().logStartOffset();
    if (first.baseOffset() >= startOffset || first.nextOffset() <= startOffset) {
      return append(batches);
    }
    return replica
        .beginAt(first.baseOffset())
        .thenCompose(_ -> isExpected() ? append(batches) : Stages.done());
  }

  private CompletionStage<Void> append(ByteBuffer batches) {
    return FetchedBatches.append(
        batches, log().config(), piece -> log().append(piece, -1, AppendOrigin.REPLICATION));
  }

  /** Takes over what is committed, and what the leader has let go. */
  private CompletionStage<Void> follow(PartitionData answer) {
    PartitionLog log = log();
    if (ended) {
      return Stages.done();
    }
    if (log.advanceHighWatermark(answer.highWatermark())) {
      consumers.signal();
    }
    if (log.writtenOffset() >= answer.highWatermark()) {
      replica.noteCaughtUp();
    }
    long startOffset = Math.min(answer.logStartOffset(), log.highWatermark());
    return startOffset > whole().startOffset()
        ? whole().deleteRecordsBefore(startOffset)
        : Stages.done();
  }

  /**
   * Cuts the log to where it and the leader's may be the same. Where this log does not know the
   * epoch that the leader names, that is found in several steps (KIP-279).
   */
  private CompletionStage<Void> cut(FetchResponse.EpochEndOffset leaders) {
    PartitionLog log = log();
    EpochEnd own = whole().epochs().endOffsetFor(leaders.epoch(), log.logEndOffset());
    boolean knowsEpoch = own.epoch() == leaders.epoch() || own.endOffset() < 0;
    long offset = knowsEpoch ? leaders.endOffset() : own.endOffset();
    if (own.endOffset() >= 0) {
      offset = Math.min(offset, own.endOffset());
    }
    LOG.info(
        "Truncating {} from offset {} to {}: diverged from leader, whose epoch {} ends at {}",
        log.topicPartition(),
        log.logEndOffset(),
        offset,
        leaders.epoch(),
        leaders.endOffset());
    return replica.cutTo(offset);
  }

  /** The leader's log begins after the end of this one: there is nothing that would continue it. */
  public CompletionStage<Void> beginAt(long leadersStartOffset) {
    if (!isExpected() || leadersStartOffset <= log().logEndOffset()) {
      pause();
      return Stages.done();
    }
    return replica.beginAt(leadersStartOffset).exceptionally(recovery(this::onFailed));
  }

  /**
   * The leader's disk has nothing that would continue this log. Other partitions do not wait for
   * the bucket.
   */
  public void beginFromRemote(long leadersLocalStart) {
    if (!isExpected()
        || leadersLocalStart <= log().logEndOffset()
        || !(whole() instanceof RemoteLog)) {
      pause();
    } else if (seeding.maySkip()) {
      seeding.skipUploaded();
    } else {
      seeding.skipOffloaded(leadersLocalStart);
    }
  }

  boolean hasEnded() {
    return ended;
  }

  /** The leader has refused: most often one of the two brokers has yet to hear of an election. */
  public void onRefused(ErrorCode error) {
    LOG.debug("Partition {} is refused by its leader: {}", log().topicPartition(), error);
    pause();
  }

  /** The first pauses are short, for news of an election takes milliseconds. */
  private void pause() {
    pause(BACKOFF.nominalMs(++setbacks));
  }

  void pause(long durationMs) {
    notBeforeNs = world.shard().clock().monotonicNs() + durationMs * NS_PER_MS;
  }

  @Override
  public void onWritten() {
    if (!asked) {
      onChange();
    }
  }

  /** Serves consumers that can read from others than leaders (KIP-392). */
  public CompletionStage<ReplicaRead> read(FetchPartition wanted, Reading reading, Reader reader) {
    // Clients may take this broker for the leader, and would reset their offsets on its word.
    boolean isBeyondUnledLog =
        assignment.leader() == Assignment.NO_LEADER
            && (wanted.fetchOffset() < whole().startOffset()
                || wanted.fetchOffset() > log().logEndOffset());
    if (reader.rack() == null || replica.isBeingCut() || isBeyondUnledLog) {
      return CompletableFuture.failedStage(
          new RefusedException(
              ErrorCode.NOT_LEADER_OR_FOLLOWER, "another broker leads the partition"));
    }
    return leaderEpoch.admits(wanted.currentLeaderEpoch())
        ? LogReads.read(replica.whole(), wanted, reading, log().highWatermark())
        : leaderEpoch.refuse(wanted.currentLeaderEpoch());
  }

  @Override
  public Subscription.Advice subscribe(
      Subscription subscription, FetchPartition wanted, Reader reader) {
    consumers.arm(subscription);
    return ended ? Subscription.Advice.RESPOND : Subscription.Advice.WAIT;
  }

  @Override
  public void signal() {
    onChange();
    consumers.signal();
  }

  @Override
  public void release(RuntimeException why) {
    signal();
  }

  @Override
  public void end(RuntimeException why) {
    ended = true;
    new BackgroundCopy(log()).rebuild(false, false);
    release(why);
    if (assignment.leader() != Assignment.NO_LEADER) {
      world.fetches().end(this);
    }
  }
}
