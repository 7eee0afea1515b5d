package io.barnabas.replication.repair;

import static io.barnabas.environment.task.Stages.recovery;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import io.barnabas.environment.task.Backoff;
import io.barnabas.environment.task.Stages;
import io.barnabas.environment.task.Task;
import io.barnabas.log.DataLoss;
import io.barnabas.log.LogException;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.StartPoint;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.replication.MirrorPartitionMetadata;
import io.barnabas.replication.RemoteLogs;
import io.barnabas.replication.Replica;
import io.barnabas.replication.ReplicaWorld;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills a replica's folder from the bucket. This happens after a restore, and before a replica that
 * has lost all its records starts to lead. Confined to one shard.
 */
final class Restore {
  private static final Logger LOG = LoggerFactory.getLogger(Restore.class);
  private static final String MARKER = "awaits-bucket";
  private static final Backoff RETRY = new Backoff(500, 10_000);

  /** How long to wait for the coordinators to rewind groups, if no record is known to be lost. */
  private static final long PATIENCE_NS = 10_000_000_000L;

  private final ReplicaWorld world;
  private final ReplicaLifecycle life;
  private final Evidence evidence;
  private final ReplicaLifecycle.Host host;

  /** Non-null until the downloaded log is open. Requests fail meanwhile, as a download is slow. */
  private RemoteLogs.@Nullable Download download;

  /** Whether the partition may have records even though the local log is empty. */
  private boolean isSuspect;

  /** Whether a missing folder makes the log suspect. For a new partition it does not. */
  private boolean needsFolder;

  private boolean isMarked;
  private boolean isRefilled;
  private @Nullable Task lookup;
  private @Nullable Sealed sealed;
  private String cause = "checking the bucket";

  /** The result of sealing the remote log in a leader epoch. */
  private record Sealed(int epoch, long endOffset, long timeNs) {}

  Restore(
      ReplicaWorld world, ReplicaLifecycle life, Evidence evidence, ReplicaLifecycle.Host host) {
    this.life = life;
    this.evidence = evidence;
    this.host = host;
    this.world = world;
  }

  void suspect(DataLoss loss) {
    if (isKept()) {
      isSuspect |= loss.isLikely();
      needsFolder |= !loss.isNone() || !isInSync();
    }
  }

  private boolean isKept() {
    RemoteLogs remote = host.remote();
    return remote != null && remote.mayHaveRecords(life.identity());
  }

  private boolean isInSync() {
    return life.assignment().isr().contains(world.brokers().self());
  }

  /** Whether the replica is elected, but must not lead until the bucket has been checked. */
  boolean awaitsBucket() {
    return (isSuspect || isRefilled) && life.isElected();
  }

  Fault fault() {
    return new Fault.Incomplete(
        DataLoss.likely("its log is empty, and the bucket may have its records: " + cause));
  }

  void revise(PartitionLog log) {
    isSuspect &= log.logEndOffset() == 0;
    mark(isSuspect && (isMarked || !evidence.isReplaceable()));
  }

  /**
   * Persists the suspicion in a marker file. The empty log has a folder by now, so the next start
   * would otherwise detect no loss.
   */
  private void mark(boolean isWanted) {
    if (isWanted != isMarked) {
      isMarked = isWanted;
      Path marker = life.identity().folder().resolve(MARKER);
      Stages.watch(
          life.change(
              isWanted
                  ? it -> it.replace(marker, ByteBuffer.allocate(0))
                  : it -> it.delete(marker)));
    }
  }

  void onCaughtUp() {
    isSuspect = false;
    mark(false);
  }

  /** Starts checking the bucket. Called once no peer has more records than the open log. */
  void askBucket() {
    if (lookup == null) {
      lookup =
          life.tasks()
              .loop("restore of an empty replica", RETRY, this::lookUp)
              .mayTake(Long.MAX_VALUE);
    }
    if (!lookup.isActive()) {
      lookup.runIn(0);
    }
  }

  private CompletionStage<Long> lookUp() {
    if (!awaitsBucket()) {
      return completedStage(Task.IDLE);
    }
    int epoch = life.assignment().leaderEpoch();
    MirrorPartitionMetadata mirror = world.fetches().mirrors().termsOf(life.identity());
    boolean isMirror = mirror != null && mirror.state() != MirrorState.PROMOTED;
    if (isMirror && Objects.requireNonNull(mirror).cutEpoch() >= 0) {
      // Skip the bucket: it may hold records that a failback truncated. The source has the rest.
      return completedStage(onAnswer(epoch, false));
    }
    return seal(epoch, isMirror)
        // A mirror needs no rewind, as it fetches the same records at the same offsets.
        .thenCompose(
            it ->
                (isMirror || !awaitsBucket() ? Stages.done() : rewind(it))
                    .thenApply(_ -> onAnswer(epoch, it.endOffset() > 0)));
  }

  private CompletionStage<Sealed> seal(int epoch, boolean isMirror) {
    if (sealed != null && sealed.epoch() == epoch) {
      return completedStage(sealed);
    }
    return Objects.requireNonNull(host.remote())
        .seal(life.identity(), epoch, isMirror)
        .exceptionallyCompose(recovery(this::onNoAnswer))
        .thenApply(
            endOffset -> {
              sealed = new Sealed(epoch, endOffset, nowNs());
              return sealed;
            });
  }

  /** Rewinds groups before the first write, or they would skip new records below their offsets. */
  private CompletionStage<Void> rewind(Sealed end) {
    return Objects.requireNonNull(host.remote())
        .rewind(life.identity(), end.epoch(), end.endOffset())
        .exceptionallyCompose(recovery(failure -> onNoRewind(end, failure)));
  }

  private CompletionStage<Void> onNoRewind(Sealed end, Throwable failure) {
    boolean isOptional = end.endOffset() == 0 || life.assignment().eligibility().allowsUnclean();
    if (isOptional && nowNs() - end.timeNs() >= PATIENCE_NS) {
      LOG.error(
          "Partition {} continues at offset {}; groups with higher committed offsets will skip records: {}",
          life.partition(),
          end.endOffset(),
          failure.getMessage());
      return Stages.done();
    }
    cause =
        "group offsets must first be reset to %d, but %s. unclean.leader.election.enable=true on the topic ends the wait"
            .formatted(end.endOffset(), failure.getMessage());
    LOG.warn("Partition {} waits: {}", life.partition(), cause);
    life.review();
    return failedStage(failure);
  }

  private long nowNs() {
    return world.shard().clock().monotonicNs();
  }

  private CompletionStage<Long> onNoAnswer(Throwable failure) {
    boolean goesOn = life.assignment().eligibility().allowsUnclean();
    cause =
        failure.getMessage()
            + (goesOn ? "" : ". unclean.leader.election.enable=true on the topic ends the wait");
    LOG.error(
        "Partition {} {}: {}",
        life.partition(),
        goesOn ? "continues with no data" : "waits for the bucket",
        cause);
    life.review();
    return goesOn ? completedStage(0L) : failedStage(failure);
  }

  private long onAnswer(int epoch, boolean hasRecords) {
    sealed = null;
    PartitionLog log = life.replica().map(Replica::log).orElse(null);
    if (!awaitsBucket() || log == null) {
      return Task.IDLE;
    }
    if (epoch != life.assignment().leaderEpoch() || !life.isAtRest(log)) {
      return RETRY.firstMs();
    }
    if (hasRecords) {
      LOG.error(
          "Partition {} is empty on all replicas. It is restored from the bucket; later records are lost",
          life.partition());
      isRefilled = true;
      life.discard(() -> life.load(this::refill));
    } else {
      isSuspect = false;
      life.review();
    }
    return Task.IDLE;
  }

  CompletionStage<?> downloadIfDue() {
    RemoteLogs remote = host.remote();
    Path folder = life.identity().folder();
    return (isKept() ? life.onLane(it -> it.exists(folder.resolve(MARKER))) : completedStage(false))
        .thenAccept(exists -> isMarked = exists)
        .thenCompose(_ -> needsFolder ? life.onLane(it -> it.exists(folder)) : completedStage(true))
        .thenAccept(exists -> isSuspect |= isMarked || !exists)
        .thenCompose(
            _ -> remote != null && remote.isRestored(life.identity()) ? download() : Stages.done());
  }

  private CompletionStage<?> refill() {
    Path folder = life.identity().folder();
    return life.onLane(it -> it.deleteRecursively(folder)).thenCompose(_ -> download());
  }

  /**
   * Returns false after a refill, so that the next review assigns the role and notifies the host.
   */
  boolean onOpened(PartitionLog log) {
    boolean takesRole = !isRefilled;
    isRefilled = false;
    revise(log);
    return takesRole;
  }

  private CompletionStage<Void> download() {
    if (life.tasks().isClosed()) {
      return failedStage(new LogException.Unavailable("the restore was interrupted"));
    }
    RemoteLogs remote = Objects.requireNonNull(host.remote());
    download = remote.download(life.identity(), life.terms().logConfig(), host::roomBytes);
    CompletionStage<Optional<StartPoint>> downloaded = download.run();
    life.askWaiting();
    return downloaded.thenAccept(start -> start.ifPresent(this::onDownloaded));
  }

  private void onDownloaded(StartPoint start) {
    isSuspect = false;
    life.store(start, 0);
    if (!evidence.doubt().isLikely()) {
      evidence.clearDoubt(); // the restore explains the missing folder
    }
    host.onLogStartOffset();
  }

  boolean isUnderWay() {
    return download != null;
  }

  /** Called when the log has opened, or the replica is closed. */
  void end() {
    if (download != null) {
      download.cancel();
      download = null;
    }
  }
}
