package io.barnabas.replication;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.log.Corruption;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns a partition's log on this broker, and leads or follows as the cluster's metadata says. A
 * change of role keeps the log open. To be used on the partition's shard.
 */
public final class Replica {
  private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

  private static final Backoff RETRY = Backoff.fixed(1_000);

  final DurableStart durableStart;
  final AppendTimer appendTimer;
  private final ReplicaWorld world;
  private final Owner owner;
  private final BatchArrivalTimes arrivals = new BatchArrivalTimes();
  private PartitionLog log;
  private WholeLog whole;
  private ReplicaTerms terms;
  private Role role;

  /** The log is being cut or begun anew; terms that come meanwhile wait. */
  private @Nullable CompletionStage<Void> cutting;

  private @Nullable ReplicaTerms nextTerms;
  private boolean heldBack;
  private boolean ended;

  /** Up to where followers may have been ahead of this log's disk, in the leader epoch below. */
  private long sentOffset;

  private int sentEpoch = LeaderEpoch.UNKNOWN;

  /**
   * Up to where this replica may have acknowledged records with {@code acks=1}, when it last led.
   */
  private long acknowledgedEnd;

  /** Hears of the log, and remembers for it. */
  public interface Owner extends LogListener {
    /**
     * The log was cut, or begun anew: completes when what the checkpoints say of it is true again.
     */
    CompletionStage<Void> onCut();

    /** Completes when the directory's checkpoint has the current log start offset. */
    default CompletionStage<Void> checkpointStart() {
      return Stages.done();
    }

    /** The replica has another role than before. */
    void onRole(Replica replica);

    /** The journal of the directory that the log is in, null where there is none. */
    @Nullable ShardJournal journal();

    /** Takes room on the log's disk; false where that would eat into the reserve. */
    default boolean takeRoom(long bytes) {
      return true;
    }

    /**
     * The leader lacks the records from an offset on. False while they are still to be set aside.
     */
    default boolean mayTruncate(PartitionLog log, long offset, boolean isAcknowledged) {
      return true;
    }

    /** Whether records are being set aside, so that the follower must not fetch. */
    default boolean isCopyingTail() {
      return false;
    }

    /** Whether the log's start offset may come from a lost segment, and not from a deletion. */
    default boolean mayHaveLostStart() {
      return false;
    }

    /** Whether those who read below such a start are to wait for a replica that has the segment. */
    default boolean awaitsLostStart() {
      return true;
    }

    /** The follower has all that its leader calls committed. */
    default void onCaughtUp() {}

    /** The follower has taken so much from its leader. */
    default void onReplicated(int bytes) {}

    /** Completes when a leader may overwrite the bucket's copy of the log with its own. */
    default CompletionStage<Void> beforeUpload() {
      return Stages.done();
    }

    /** The writable bytes of the log's disk, outside its reserve. */
    default long roomBytes() {
      return Long.MAX_VALUE;
    }

    /** The log lacks its first segments, which a peer has. Other replicas may lack them too. */
    default void onStartLeftToPeers(Corruption.MissingStart missing) {}

    /** Runs {@link Replica#prepend} while requests wait. False if the replica is busy or faulty. */
    default CompletionStage<Boolean> prepend(long startOffset, FileChange addSegments) {
      return CompletableFuture.completedStage(false);
    }

    /** Null where the broker has no bucket. */
    default @Nullable RemoteLogs remote() {
      return null;
    }
  }

  private Replica(ReplicaWorld world, Owner owner, WholeLog whole, ReplicaTerms terms) {
    this.world = world;
    this.owner = owner;
    this.whole = whole;
    this.log = whole.local();
    this.durableStart = new DurableStart(this, owner);
    this.appendTimer = new AppendTimer(world);
    this.terms = terms;
    this.role = newRole();
    whole.watchStart(this::signal);
    configureRemote();
  }

  /**
   * Opens the log and takes up the role. Fails with {@link
   * io.barnabas.log.LogException.StorageFailure} if the log can't be opened.
   *
   * @param highWatermark up to where the log was known to be committed
   */
  public static CompletionStage<Replica> open(
      ReplicaWorld world,
      LogIdentity identity,
      StartPoint start,
      long highWatermark,
      ReplicaTerms terms,
      Owner owner) {
    LogEvents listening = new LogEvents(owner);
    return PartitionLog.open(
            world.shard(), identity, terms.logConfig(), start, listening, owner.journal())
        .thenCompose(log -> RemoteLogs.wholeOf(log, owner))
        .thenApply(
            whole -> {
              whole.local().advanceHighWatermark(highWatermark);
              Replica replica = new Replica(world, owner, whole, terms);
              listening.attach(replica);
              return replica;
            });
  }

  private void configureRemote() {
    if (whole instanceof RemoteLog tiered && !ended) {
      tiered.configure(
          role instanceof PartitionLeader leader ? leader.leaderEpoch() : RemoteLog.FOLLOWING);
    }
  }

  private void closeRemote() {
    if (whole instanceof RemoteLog tiered) {
      tiered.close();
    }
  }

  public PartitionLog log() {
    return log;
  }

  /** The log with what is in remote storage. */
  public WholeLog whole() {
    return whole;
  }

  ReplicaWorld world() {
    return world;
  }

  boolean takeRoom(long bytes) {
    return owner.takeRoom(bytes);
  }

  boolean mayHaveLostStart() {
    return owner.mayHaveLostStart();
  }

  boolean awaitsLostStart() {
    return owner.awaitsLostStart();
  }

  /** Reads up to the written offset, whatever the role is. */
  public CompletionStage<ReplicaRead> readStored(FetchPartition wanted) {
    WholeLog local = new WholeLog(log);
    // No log reaches this offset, so it asks only where this one starts.
    return wanted.fetchOffset() == Long.MAX_VALUE
        ? CompletableFuture.completedStage(LogReads.nothing(local))
        : LogReads.read(local, wanted, Reading.AS_STORED, log.writtenOffset());
  }

  /** A follower may have the records below an offset, though they are not written here yet. */
  void noteSent(long endOffset) {
    int epoch = terms.assignment().leaderEpoch();
    sentOffset = Math.max(sentOffset(epoch), endOffset);
    sentEpoch = epoch;
  }

  long sentOffset(int leaderEpoch) {
    return leaderEpoch == sentEpoch ? sentOffset : 0;
  }

  /**
   * Whether a failed write has taken back records that followers may have. Nothing more may be
   * appended in that epoch: followers tell records apart only by offset and epoch.
   */
  public boolean lacksSent(int leaderEpoch) {
    return log.logEndOffset() < sentOffset(leaderEpoch);
  }

  void noteReplicated(int bytes) {
    appendTimer.onAppend(log);
    owner.onReplicated(bytes);
  }

  void signal() {
    role.signal();
  }

  void presumeDeposed() {
    world.inSyncChanges().onPresumedDeposed(log.topicPartition(), terms.assignment().leaderEpoch());
  }

  void noteCaughtUp() {
    owner.onCaughtUp();
  }

  ReplicaTerms terms() {
    return terms;
  }

  public Role role() {
    return role;
  }

  BatchArrivalTimes arrivals() {
    return arrivals;
  }

  /** The leader, if this replica is the one. */
  public @Nullable PartitionLeader leader() {
    return role instanceof PartitionLeader leader ? leader : null;
  }

  /** Takes changed terms over: settings from the next append on, another role at once. */
  public void apply(ReplicaTerms next) {
    signal();
    if (cutting != null) {
      nextTerms = next;
      return;
    }
    log.configure(next.logConfig());
    Assignment before = terms.assignment();
    Assignment after = next.assignment();
    if (after.partitionEpoch() < before.partitionEpoch()) {
      return;
    }
    Invariants.checkSuccession(before, after);
    terms = next;
    boolean isSameRole =
        after.leader() == before.leader() && after.leaderEpoch() == before.leaderEpoch();
    if (!isSameRole) {
      changeRole();
    } else if (role instanceof PartitionLeader leader) {
      leader.update(next);
    }
    configureRemote();
  }

  private void changeRole() {
    if (role instanceof PartitionLeader leader) {
      acknowledgedEnd = leader.handOver().acknowledgedEnd();
    }
    role.end(
        new RefusedException(
            ErrorCode.NOT_LEADER_OR_FOLLOWER, "there is another leader, or another epoch"));
    role = newRole();
    LOG.info(
        "Partition {}: leader {}, leader epoch {}, log end offset {}",
        log.topicPartition(),
        terms.assignment().leader(),
        terms.assignment().leaderEpoch(),
        log.logEndOffset());
    owner.onRole(this);
  }

  private Role newRole() {
    Invariants.checkOffsets(log);
    return terms.assignment().leader() == world.brokers().self()
        ? new PartitionLeader(this, world, terms)
        : new PartitionFollower(this, world, terms.assignment());
  }

  /**
   * Closes the log, recovering it first if it has failed, and opens it again in a folder that has
   * all of it. Who waits for records goes on waiting. Fails as {@link #open} does; the log is the
   * old one then.
   */
  public CompletionStage<Void> continueIn(
      LogIdentity identity, StartPoint start, @Nullable ShardJournal journal) {
    LogEvents listening = new LogEvents(owner);
    long highWatermark = log.highWatermark();
    return log.closeWhole()
        .thenCompose(
            _ ->
                PartitionLog.open(world.shard(), identity, log.config(), start, listening, journal))
        .thenCompose(opened -> RemoteLogs.wholeOf(opened, owner))
        .thenAccept(
            opened -> {
              closeRemote();
              listening.attach(this);
              whole = opened;
              whole.watchStart(this::signal);
              log = opened.local();
              log.advanceHighWatermark(highWatermark);
              configureRemote();
              signal();
              role.onWritten();
            });
  }

  /**
   * Cuts the log, see {@link PartitionLog#truncateTo}, and has that remembered, so that it can be
   * appended to again.
   */
  CompletionStage<Void> cutTo(long offset) {
    Invariants.checkMayTruncate(role, log);
    if (!owner.mayTruncate(log, offset, offset < acknowledgedEnd)) {
      return Stages.done();
    }
    acknowledgedEnd = Math.min(acknowledgedEnd, offset);
    if (whole instanceof RemoteLog tiered
        && tiered.isTiered()
        && offset < Math.max(log.logStartOffset(), tiered.promisedStartOffset())) {
      return beginAt(0); // the producer state of that offset is not on this disk
    }
    return cutting(log.truncateTo(offset).thenCompose(_ -> owner.onCut()));
  }

  private CompletionStage<Void> cutting(CompletionStage<Void> work) {
    signal();
    CompletionStage<Void> done = work.whenComplete((_, _) -> onCut());
    if (!done.toCompletableFuture().isDone()) {
      cutting = done;
    }
    return done;
  }

  /** Whether nobody can read from the log now. */
  public boolean isBeingCut() {
    return cutting != null;
  }

  private void onCut() {
    cutting = null;
    durableStart.onCut();
    ReplicaTerms waiting = nextTerms;
    if (waiting != null && !ended) {
      nextTerms = null;
      apply(waiting);
    }
  }

  /** Lets all of the log go and begins it anew at an offset, where its leader's begins. */
  CompletionStage<Void> beginAt(long offset) {
    return beginAt(offset, Stages::done);
  }

  /** Lets all of the local log go, and begins it anew behind records in remote storage. */
  CompletionStage<Void> beginAt(RemoteLog.Seed seed) {
    LogIdentity identity = log.identity();
    return beginAt(seed.offset(), () -> change(it -> seed.write(it, identity)));
  }

  private CompletionStage<Void> change(FileChange change) {
    LogIdentity identity = log.identity();
    Lane lane =
        world.shard().disk().of(identity.directory()).lane(identity.topicPartition().hashCode());
    return lane.submit(FileChange.work(change)).thenAccept(_ -> {});
  }

  /**
   * Closes the log, adds segments before its first one, and reopens it in the same role. The log
   * keeps its start offset if the segments can't be added.
   */
  public CompletionStage<Void> prepend(long startOffset, FileChange addSegments) {
    PartitionLog old = log;
    CompletionStage<Void> added = old.closeWhole().thenCompose(_ -> change(addSegments));
    Function<Long, CompletionStage<Void>> reopen =
        offset -> {
          var start = new StartPoint(offset, old.recoveryPoint(), old.cleanedOffset(), false);
          return untilDone("Reopening", () -> continueIn(old.identity(), start, owner.journal()));
        };
    return cutting(
        added
            .handle(Stages.outcome((_, it) -> it == null ? startOffset : old.logStartOffset()))
            .thenCompose(reopen)
            .thenCompose(_ -> owner.onCut())
            .thenCompose(_ -> added));
  }

  CompletionStage<Void> beginAt(long offset, Supplier<CompletionStage<Void>> preparation) {
    closeRemote();
    LOG.info("Truncating {} fully and starting at offset {}", log.topicPartition(), offset);
    String work = "Full truncation";
    StartPoint start = new StartPoint(offset, offset, false);
    LogIdentity identity = log.identity();
    ShardJournal journal = owner.journal();
    // Journal entries without their folder would pass for corruption after a crash.
    Supplier<CompletionStage<Void>> deletion =
        () ->
            (journal == null ? Stages.done() : journal.forgetDurably(identity))
                .thenCompose(_ -> PartitionLog.deleteUnopened(world.shard(), identity, null));
    return cutting(
        Stages.settled(log.discard())
            .thenCompose(_ -> untilDone(work, deletion))
            .thenCompose(_ -> untilDone(work, preparation))
            .thenCompose(_ -> untilDone(work, () -> continueIn(identity, start, owner.journal())))
            .thenCompose(_ -> owner.onCut()));
  }

  /** Tries until it works, as there is no log any more that could be used in place of this one. */
  private CompletionStage<Void> untilDone(String work, Supplier<CompletionStage<Void>> step) {
    Predicate<Throwable> goesOn =
        failure -> {
          LOG.error("{} of {} failed: {}", work, log.topicPartition(), failure.toString());
          return !ended; // closing the tasks would not wait for the attempt under way
        };
    return new Tasks(world.shard())
        .retry(work.toLowerCase(Locale.ROOT), RETRY, Long.MAX_VALUE, goesOn, step);
  }

  /**
   * Ends the role: the partition goes away, or the broker does. Completes when the log is at rest.
   */
  public CompletionStage<Void> end(RuntimeException why) {
    ended = true;
    closeRemote();
    role.end(why);
    return cutting == null ? Stages.done() : Stages.settled(cutting);
  }

  /** Whether nothing may be appended by a follower, because the log is about to be closed. */
  public void holdBack(boolean isHeldBack) {
    heldBack = isHeldBack;
    signal();
  }

  boolean isHeldBack() {
    return heldBack || owner.isCopyingTail();
  }
}
