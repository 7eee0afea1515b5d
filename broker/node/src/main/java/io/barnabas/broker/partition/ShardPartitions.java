package io.barnabas.broker.partition;

import static io.barnabas.environment.Defects.guardEach;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.journal.Journal;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.segment.TailMemory;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.FutureReplica;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.RemoteLogs;
import io.barnabas.replication.Replica;
import io.barnabas.replication.ReplicaTerms;
import io.barnabas.replication.ReplicaWorld;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The partitions of one shard. To be used on it. */
public final class ShardPartitions {
  private static final long DEFAULT_RETENTION_CHECK_MS = 300_000;

  private final Shard shard;
  private final ReplicaWorld world;
  private final Tasks tasks;
  private final Map<TopicPartition, HostedPartition> partitions = new HashMap<>();
  private final ActivePartitions active = new ActivePartitions(partitions.values());

  /**
   * Deletions under way: a new partition of the same name, whose folder has the same name, waits
   * for them.
   */
  private final Map<TopicPartition, CompletionStage<Boolean>> deletions = new HashMap<>();

  /** The log directories that each deletion under way, and each close, works in. */
  private final Map<CompletionStage<?>, List<Path>> endings = new LinkedHashMap<>();

  /** Partitions whose logs are in no directory that works, and why. */
  private final Map<TopicPartition, RefusedException> lost = new HashMap<>();

  private final Map<Path, ShardAllowance> roomIn = new HashMap<>();
  private final Map<Path, PendingWrites> writesIn = new HashMap<>();
  private final ReplicatedBytes replicatedIn = new ReplicatedBytes();
  private final MoveQueue moves = new MoveQueue();
  private MoveListener moveListener = MoveListener.NONE;
  private ReplicaFaults faults = new ReplicaFaults();
  private AppendAllowances rooms = new AppendAllowances();

  /** Of the log directories. */
  private final Map<Path, ShardJournal> journals = new HashMap<>();

  private boolean checksRetentionEarly;
  private Runnable onLogStartOffset = () -> {};
  private @Nullable RemoteLogs remote;
  private Rewinds rewinds = (_, _, _, _) -> Stages.done();

  /** Those that were here at the close: a checkpoint that is written meanwhile must have them. */
  private final Map<HostedPartition, CompletionStage<ClosedPartition>> closed =
      new LinkedHashMap<>();

  private Consumer<Path> onStorageFailure = _ -> {};
  private Function<Path, CompletionStage<Void>> checkpoints =
      _ -> CompletableFuture.completedStage(null);
  private final PartitionListeners listeners = new PartitionListeners();

  public ShardPartitions(ReplicaWorld world) {
    this.shard = world.shard();
    this.world = world;
    this.tasks = new Tasks(shard);
  }

  public Shard shard() {
    return shard;
  }

  /** From the beginning: what may be appended where, and who hears of faults. */
  void join(AppendAllowances limits, ReplicaFaults allFaults) {
    faults = allFaults;
    rooms = limits;
  }

  /** Logs in these directories use their journals from now on. Each directory gets a new memory. */
  public void useJournals(Map<Path, Journal> opened, Supplier<TailMemory> memory) {
    opened.forEach((path, it) -> journals.put(path, ShardJournal.of(shard, it, memory.get())));
  }

  /** Partitions that come from now on can use the bucket. */
  public void use(RemoteLogs storage) {
    remote = storage;
  }

  public void rewindBy(Rewinds coordinators) {
    rewinds = coordinators;
  }

  /** What is to be remembered of the logs here, those too that are being opened or closed. */
  public List<CheckpointedOffsets> offsets() {
    return (tasks.isClosed() ? closed.keySet() : partitions.values())
        .stream().map(HostedPartition::offsets).toList();
  }

  public ActivePartitions active() {
    return active;
  }

  public OpeningProgress openingProgress() {
    int settled = (int) partitions.values().stream().filter(it -> it.life().isSettled()).count();
    return new OpeningProgress(settled, partitions.size());
  }

  /** The leaders of the partitions here whose logs are open. */
  public List<PartitionLeader> leaders() {
    return partitions.values().stream().flatMap(hosted -> hosted.leader().stream()).toList();
  }

  /** Leaders and followers. */
  public List<ReplicaStatus> replicas() {
    return partitions.values().stream().flatMap(hosted -> hosted.status().stream()).toList();
  }

  /** What the followers here have fetched. */
  public ReplicatedBytes replicatedIn() {
    return replicatedIn;
  }

  /** From time to time lets each log forget producers that have been idle for too long. */
  public void expireProducersEvery(long intervalMs) {
    active.visitEvery(
        tasks,
        "producer expiry",
        intervalMs,
        it -> it.log().ifPresent(PartitionLog::expireProducers));
  }

  /** From time to time deletes what the logs need not keep any longer. */
  public void deleteOldSegmentsEvery(long intervalMs) {
    // A longer interval than the default is how operators put retention off.
    checksRetentionEarly = intervalMs <= DEFAULT_RETENTION_CHECK_MS;
    active.visitEvery(tasks, "log retention", intervalMs, it -> it.space().applyRetention());
  }

  /** From now on has replicas step back whose disks are full or hang. */
  public void watchDisks(long timeoutMs) {
    new ShardHealth(shard, active, faults, timeoutMs, this::onChecked).start(tasks);
  }

  private void onChecked() {
    List.copyOf(writesIn.values()).forEach(PendingWrites::abandonStuck);
    moves.startNext();
  }

  int directoryCount() {
    return journals.size();
  }

  /** A log directory has become short of space, or full. */
  public void checkRoom() {
    guardEach(partitions.values(), it -> it.space().check());
    guardEach(partitions.values(), it -> it.life().checkRoom());
  }

  /** Whether a log here has yet to be compared with its replicas. */
  public boolean hasLogsInDoubt() {
    return partitions.values().stream().anyMatch(it -> it.life().isInDoubt());
  }

  /** The open logs here, of leaders and followers. */
  public List<PartitionLog> logs() {
    return partitions.values().stream().flatMap(hosted -> hosted.log().stream()).toList();
  }

  public List<PartitionLog> compactedLogs() {
    return partitions.values().stream()
        .filter(HostedPartition::isCompacted)
        .flatMap(hosted -> hosted.log().stream())
        .toList();
  }

  /** From time to time has leaders look for followers that lack something for too long. */
  public void dropLateReplicasEvery(long intervalMs) {
    active.visitEvery(tasks, "ISR shrink", intervalMs, ShardPartitions::dropLateReplicas);
  }

  private static void dropLateReplicas(HostedPartition hosted) {
    if (hosted.hasPeers()) {
      hosted.leader().ifPresent(PartitionLeader::dropLateReplicas);
    }
  }

  /**
   * Where logs are cut from now on, has that written to the checkpoint files.
   *
   * @param write completes when what holds now is in the files of a log directory
   */
  public void checkpointCutsBy(Function<Path, CompletionStage<Void>> write) {
    checkpoints = write;
  }

  /** From now on tells when a log start offset has moved, on this shard. */
  public void tellOfLogStartOffsets(Runnable listener) {
    onLogStartOffset = listener;
  }

  /** From now on tells of log directories in which something has failed, on this shard. */
  public void tellOfStorageFailures(Consumer<Path> listener) {
    onStorageFailure = listener;
  }

  /** From now on tells of the partitions here, on this shard; at once of those that are here. */
  public void follow(PartitionListener listener) {
    listeners.add(listener);
    partitions.values().stream()
        .filter(hosted -> hosted.life().isElected())
        .forEach(hosted -> listener.onElected(hosted.topicPartition()));
    leaders().forEach(listener::onLed);
  }

  /** Begins to host a partition; questions that come before its log is open wait. */
  public void host(PartitionPlace place, ReplicaTerms terms) {
    expect(place, terms);
    open(place.identity());
  }

  /** Takes in a partition that is to be opened later; questions wait for that. */
  public void expect(PartitionPlace place, ReplicaTerms terms) {
    if (tasks.isClosed()) {
      return; // nobody would close its log, and the shutdown would pass for a clean one
    }
    HostedPartition hosted = new HostedPartition(world, place, terms, new Listening());
    HostedPartition replaced = partitions.put(hosted.topicPartition(), hosted);
    if (replaced != null) {
      replaced.activity().remove();
    }
    if (hosted.life().isElected()) {
      listeners.onElected(hosted.topicPartition());
    }
  }

  /** A partition's shard, which is told what happens to it, tells others. */
  private final class Listening implements PartitionOwner {
    @Override
    public @Nullable RemoteLogs remote() {
      return remote;
    }

    @Override
    public Shard shard() {
      return shard;
    }

    @Override
    public boolean checksRetentionEarly() {
      return checksRetentionEarly;
    }

    @Override
    public ActivePartitions active() {
      return active;
    }

    @Override
    public CompletionStage<Void> rewind(LogIdentity log, int leaderEpoch, long endOffset) {
      return rewinds.rewind(shard, log, leaderEpoch, endOffset);
    }

    @Override
    public ReplicatedBytes replicated() {
      return replicatedIn;
    }

    @Override
    public ReplicaFaults faults() {
      return faults;
    }

    @Override
    public void onElected(TopicPartition partition) {
      listeners.onElected(partition);
    }

    @Override
    public void onLed(PartitionLeader leader) {
      listeners.onLed(leader);
    }

    @Override
    public void onDeposed(TopicPartition partition) {
      listeners.onEnded(partition);
    }

    @Override
    public CompletionStage<Void> onCut(Path directory) {
      return checkpoints.apply(directory);
    }

    @Override
    public void onLogStartOffset() {
      onLogStartOffset.run();
    }

    @Override
    public void onStorageFailure(Path directory) {
      onStorageFailure.accept(directory);
    }

    @Override
    public void onMoved(LogIdentity from, LogIdentity to) {
      moveListener.onMoved(from, to);
    }

    @Override
    public PendingWrites writesIn(Path directory) {
      return writesIn.computeIfAbsent(directory, _ -> new PendingWrites(shard, journals::size));
    }

    @Override
    public ShardAllowance roomIn(Path directory) {
      return roomIn.computeIfAbsent(directory, path -> new ShardAllowance(rooms.of(path)));
    }

    @Override
    public @Nullable ShardJournal journalIn(Path directory) {
      return journals.get(directory);
    }

    @Override
    public PartitionMover mover(Replica replica, PartitionMover.Host host) {
      return new PartitionMover(shard, replica, moves, moveListener, host);
    }
  }

  /** From now on tells of logs that are moved between directories, on this shard. */
  public void tellOfMoves(MoveListener newListener) {
    moveListener = newListener;
  }

  /** Moves a partition's log to another log directory, if it is here. */
  public void move(MoveOrder order) {
    HostedPartition hosted = partitions.get(order.target().topicPartition());
    if (hosted != null && hosted.identity().topicId().equals(order.target().topicId())) {
      hosted.move(order);
    }
  }

  CompletionStage<Void> moveRecorded(TopicPartition partition) {
    HostedPartition hosted = partitions.get(partition);
    return hosted == null ? Stages.done() : hosted.moveRecorded();
  }

  /** The copies of logs that are to be in another directory. */
  public List<FutureReplica> futureReplicas() {
    return partitions.values().stream().flatMap(hosted -> hosted.future().stream()).toList();
  }

  /** Refuses what is asked of a partition whose log is in no directory that works. */
  public void hostLost(TopicPartition partition, String why) {
    lost.put(
        partition,
        new RefusedException(ErrorCode.KAFKA_STORAGE_ERROR, partition + " is offline: " + why));
  }

  /** A log directory can't be used any more. */
  public void takeOffline(Path directory, String cause) {
    IOException failure = new IOException(directory + " can't be used: " + cause);
    partitions.values().stream()
        .filter(hosted -> hosted.identity().directory().equals(directory))
        .forEach(hosted -> hosted.takeOffline(failure));
  }

  /** Opens a partition that was expected, if it has not been deleted meanwhile. */
  public void open(LogIdentity expected) {
    TopicPartition partition = expected.topicPartition();
    HostedPartition hosted = partitions.get(partition);
    if (hosted != null && hosted.identity().equals(expected)) {
      Stages.runAfter(
          deletions.getOrDefault(partition, CompletableFuture.completedStage(true)),
          hosted.life()::open);
    }
  }

  /** Takes changed terms over for a partition, which may be another role. */
  public void apply(TopicPartition partition, ReplicaTerms terms) {
    HostedPartition hosted = partitions.get(partition);
    if (hosted != null) {
      hosted.apply(terms);
    }
  }

  /** Stops hosting a partition and deletes it. */
  public void delete(TopicPartition partition) {
    lost.remove(partition);
    HostedPartition hosted = partitions.remove(partition);
    if (hosted != null) {
      hosted.activity().remove();
      listeners.onEnded(partition);
      CompletionStage<Boolean> before =
          deletions.getOrDefault(partition, CompletableFuture.completedStage(true));
      List<Path> directories = hosted.directories();
      CompletionStage<Boolean> deletion =
          hosted.life().delete().thenCombine(before, Boolean::logicalAnd);
      deletions.put(partition, deletion);
      endings.put(deletion, directories);
      Stages.runAfter(deletion, () -> endings.remove(deletion));
      Stages.runAfter(deletion, () -> deletions.remove(partition, deletion));
    }
  }

  Optional<HostedPartition> hosted(TopicPartition partition) {
    return Optional.ofNullable(partitions.get(partition));
  }

  <R> CompletionStage<R> ask(TopicPartition partition, PartitionQuestion<R> question) {
    HostedPartition hosted = partitions.get(partition);
    return hosted != null ? hosted.ask(question) : notHere(partition);
  }

  private <R> CompletionStage<R> notHere(TopicPartition partition) {
    RefusedException why = lost.get(partition);
    return CompletableFuture.failedStage(
        why != null
            ? why
            : new RefusedException(
                ErrorCode.NOT_LEADER_OR_FOLLOWER, partition + " is not on this broker"));
  }

  <R> CompletionStage<R> askToAppend(
      TopicPartition partition, long bytes, PartitionQuestion<R> question) {
    HostedPartition hosted = partitions.get(partition);
    return hosted != null ? hosted.askToAppend(bytes, question) : notHere(partition);
  }

  /**
   * Closes all logs, and ends deletions that are under way; completes with what is to be remembered
   * of the logs.
   */
  public CompletionStage<List<ClosedPartition>> close() {
    return close(_ -> true);
  }

  /** Begins to close all logs, but waits only for those of some directories. May be repeated. */
  public CompletionStage<List<ClosedPartition>> close(Predicate<Path> isAwaited) {
    partitions.keySet().forEach(listeners::onEnded);
    for (HostedPartition hosted : partitions.values()) {
      List<Path> directories = hosted.directories();
      endings.put(closed.computeIfAbsent(hosted, HostedPartition::close), directories);
    }
    partitions.values().forEach(hosted -> hosted.activity().remove());
    tasks.close();
    partitions.clear();
    Set<CompletionStage<?>> awaited = new LinkedHashSet<>();
    endings.forEach(
        (ending, directories) -> {
          if (directories.stream().anyMatch(isAwaited)) {
            awaited.add(ending);
          }
        });
    return Stages.all(List.copyOf(awaited))
        .thenCompose(
            _ -> Stages.gather(closed.values().stream().filter(awaited::contains).toList()));
  }
}
