package io.barnabas.broker.storage;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.partition.PartitionPlace;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.FileChange;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.log.directory.DiskSpace;
import io.barnabas.log.directory.KafkaBarrier;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.directory.MetaPropertiesBackup;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.metadata.store.KafkaMetadataLog;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code log.dirs}, locked for this process as far as they can be used. A partition stays in the
 * directory where it was found; a new one goes where the fewest are, or of those to the roomiest.
 * To be used on the shard that opened them.
 */
public final class LogDirs {
  private static final Logger log = LoggerFactory.getLogger(LogDirs.class);

  /** Wishes for topics that nobody makes must not fill the memory. */
  private static final int MAX_WISHES = 100_000;

  /** The metadata log has its own owner. */
  private static final String METADATA_TOPIC = "__cluster_metadata";

  private final List<OwnedDirectory> owned = new ArrayList<>();
  private final LogDirsOpening opening;
  private final String clusterId;
  private final Journals journals;

  /** The directories that the shutdown has closed, and whether cleanly. */
  private final Map<Path, Boolean> released = new HashMap<>();

  private final DirectoryLosses losses;
  private final Placement placement = new Placement();
  private final Map<TopicPartition, String> undecided = new HashMap<>();
  private final Map<TopicPartition, Path> wishes = new LinkedHashMap<>();
  private Supplier<CompletionStage<Boolean>> metadataDirBackup =
      () -> CompletableFuture.completedStage(true);
  private Consumer<OwnedDirectory> onOpened = _ -> {};
  private volatile List<Path> cordoned = List.of();
  private Optional<Uuid> metadataDirId = Optional.empty();
  private Function<Path, DirectoryState> states = DirectoryState::unknown;

  LogDirs(LogDirsOpening opening, String clusterId, Journals journals) {
    this.opening = opening;
    this.clusterId = clusterId;
    this.journals = journals;
    this.losses = new DirectoryLosses(journals.shard(), this);
  }

  void add(OwnedDirectory directory, Collection<TopicPartition> partitions) {
    owned.add(directory);
    partitions.forEach(it -> placement.add(it, directory.directory()));
    onOpened.accept(directory);
  }

  /** Tells of each directory that is open, now or later. */
  void follow(Consumer<OwnedDirectory> listener) {
    owned.forEach(listener);
    onOpened = onOpened.andThen(listener);
  }

  static List<TopicPartition> partitionsIn(List<PartitionFolder> folders) {
    return folders.stream()
        .filter(it -> it.kind() == PartitionFolder.Kind.CURRENT && !isMetadata(it))
        .map(PartitionFolder::topicPartition)
        .toList();
  }

  private static boolean isMetadata(PartitionFolder folder) {
    return folder.topicPartition().topic().equals(METADATA_TOPIC);
  }

  /**
   * Opens and locks all that can be used; one that lacks ids is given them.
   *
   * <p>Fails with {@link io.barnabas.log.LogException.StorageFailure} if none can be used or one is
   * another process's, or with {@link ForeignDirectoryException}; the messages are for the
   * operator.
   *
   * @param cluster the id of the cluster that the node joins; empty where it begins one or has its
   *     own
   * @param version of {@link MetaProperties}: whether the cluster has a ZooKeeper
   */
  public static CompletionStage<LogDirs> open(
      Shard shard, NodeFolders node, JournalTerms terms, Optional<String> cluster, int version) {
    return LogDirsOpening.start(shard, node, terms, cluster, version);
  }

  /** Opens log directories without metadata: an empty folder is new unless a roster names it. */
  public static CompletionStage<LogDirs> open(
      Shard shard,
      List<Path> paths,
      int nodeId,
      JournalTerms terms,
      Optional<String> cluster,
      int version) {
    NodeFolders node = new NodeFolders(nodeId, paths, Optional.empty(), false, false);
    return open(shard, node, terms, cluster, version)
        .thenCompose(
            it ->
                it.opening
                    .record(Map.of(), Set.of())
                    .thenCompose(_ -> it.opening.openNew())
                    .thenApply(_ -> it));
  }

  LogDirsOpening opening() {
    return opening;
  }

  /** Whether all logs were closed in order; unknown of a directory that is not open. */
  public boolean wasCleanShutdown() {
    return offline().isEmpty() && directories().stream().allMatch(LogDirectory::wasCleanShutdown);
  }

  /** Those of the directories that are open. */
  public Journals journals() {
    return journals;
  }

  public DirectoryLosses losses() {
    return losses;
  }

  /** Keeps a second copy of each {@code meta.properties}, where there is room for it. */
  public CompletionStage<Void> backUpOwners() {
    CompletionStage<Void> copies = Stages.all(owned, it -> it.directory().backUpOwner(it.owner()));
    return Stages.settled(Stages.settled(copies).thenCompose(_ -> metadataDirBackup.get()));
  }

  public String clusterId() {
    return clusterId;
  }

  /** Those that are open. */
  public List<LogDirectory> directories() {
    return owned.stream().map(OwnedDirectory::directory).toList();
  }

  List<OwnedDirectory> owned() {
    return List.copyOf(owned);
  }

  /** Those that could not be opened. */
  List<OfflineDirectory> offline() {
    return opening.offline();
  }

  /** The ids of the open directories, of those that have one. */
  public List<Uuid> directoryIds() {
    return owned.stream().flatMap(directory -> directory.owner().directoryId().stream()).toList();
  }

  /**
   * Learns the id of {@code metadata.log.dir}, by which a quorum knows its voters. That directory
   * may be offline, or none of these.
   */
  public CompletionStage<LogDirs> withMetadataDir(Shard shard, String metadataDir) {
    Path path = Path.of(metadataDir);
    if (opening.node().logDirs().contains(path)) {
      metadataDirId = opening.survey().owner(path).flatMap(MetaProperties::directoryId);
      return CompletableFuture.completedStage(this);
    }
    Lane lane = shard.disk().laneOf(path);
    return lane.submit(volume -> MetaProperties.read(volume, path))
        .thenApply(
            owner -> {
              metadataDirId = owner.flatMap(MetaProperties::directoryId);
              if (owner.isPresent()) {
                FileChange backup =
                    volume -> new MetaPropertiesBackup(volume, path).write(owner.get());
                metadataDirBackup = () -> lane.submit(FileChange.work(backup));
              }
              return this;
            });
  }

  /** The id of an open directory or of the metadata's; where that has none, that of the first. */
  public Uuid directoryId(Path path) {
    return owned.stream()
        .filter(directory -> directory.path().equals(path))
        .flatMap(directory -> directory.owner().directoryId().stream())
        .findFirst()
        .or(() -> metadataDirId)
        .orElseGet(() -> directoryIds().getFirst());
  }

  /** Gives the directories back as they were found: nothing has been done with the logs. */
  public CompletionStage<Void> giveBack() {
    return journals.close().thenCompose(_ -> giveBack(directories()));
  }

  static CompletionStage<Void> giveBack(List<LogDirectory> directories) {
    return Stages.all(
        directories,
        it -> mark(it.path(), it.restoreCleanShutdownMark()).thenCompose(_ -> it.close()));
  }

  /**
   * Gives the directories back at the end of a run.
   *
   * @param inOrder whether all logs of a directory were closed in order, so that the next start
   *     need not recover them
   */
  public CompletionStage<Void> close(Predicate<LogDirectory> inOrder) {
    return Stages.all(directories(), it -> release(it, inOrder.test(it)));
  }

  /** Gives one directory back, whatever the others do. */
  public CompletionStage<Void> release(LogDirectory directory, boolean isInOrder) {
    return journals
        .close(directory.path())
        .thenCompose(
            _ -> isInOrder ? mark(directory.path(), directory.markCleanShutdown()) : Stages.done())
        .thenCompose(_ -> noteReleased(directory, isInOrder))
        .thenCompose(_ -> directory.close());
  }

  /** The last directory keeps its lock until the rosters say which were shut down cleanly. */
  private CompletionStage<Void> noteReleased(LogDirectory directory, boolean isInOrder) {
    released.put(directory.path(), isInOrder);
    if (released.size() < owned.size()) {
      return Stages.done();
    }
    List<OwnedDirectory> clean =
        owned.stream().filter(it -> released.getOrDefault(it.path(), false)).toList();
    return opening
        .recordClosed(clean)
        .thenCompose(_ -> clean.size() == owned.size() ? unbarMetadataLog() : Stages.done());
  }

  /** Never fails: the barriers of the log directories keep Kafka out, and this one tells it why. */
  public CompletionStage<Void> barMetadataLog() {
    return inMetadataDir(folder -> new KafkaBarrier(folder)::raiseInMetadataLog);
  }

  /** A single node that was taken over needs the rollback after a clean shutdown too. */
  private CompletionStage<Void> unbarMetadataLog() {
    List<Path> paths = owned.stream().map(OwnedDirectory::path).toList();
    return inMetadataDir(
        folder ->
            volume -> {
              if (!KafkaMetadataLog.isKeptIn(volume, folder)
                  && !KafkaBarrier.isInAny(volume, paths)) {
                new KafkaBarrier(folder).liftInMetadataLog(volume);
              }
            });
  }

  private CompletionStage<Void> inMetadataDir(Function<Path, FileChange> change) {
    return Stages.settled(
        Stages.all(
            opening.node().metadataDir().stream().toList(),
            it -> journals.shard().disk().laneOf(it).submit(FileChange.work(change.apply(it)))));
  }

  static CompletionStage<Void> mark(Path directory, CompletionStage<?> marking) {
    return marking
        .thenAccept(_ -> {})
        .exceptionally(
            recovery(
                failure -> {
                  log.warn("{} is not marked as closed: {}", directory, failure.toString());
                  return null;
                }));
  }

  /** From now on asks there whether a directory works, and how much room it has. */
  void measureBy(Function<Path, DirectoryState> newStates) {
    states = newStates;
  }

  /** From now on these get a new partition only where no other directory works. */
  public void cordon(List<Path> directories) {
    cordoned = directories;
  }

  /** Any thread. */
  boolean isCordoned(Path directory) {
    return cordoned.contains(directory);
  }

  public List<Uuid> cordonedIds() {
    return owned.stream()
        .filter(it -> isCordoned(it.path()))
        .flatMap(it -> it.owner().directoryId().stream())
        .toList();
  }

  /** Whether a partition has a place already. */
  public boolean has(TopicPartition partition) {
    return !placement.directoriesOf(partition).isEmpty();
  }

  /**
   * Why the log of a partition that was here before this start can't be had; empty if it can, or if
   * it never was. One that is not to be found may be in a directory that could not be opened: were
   * it begun anew elsewhere, its records would be lost.
   */
  public Optional<String> whyOffline(TopicPartition partition) {
    if (undecided.containsKey(partition)) {
      return Optional.ofNullable(undecided.get(partition));
    }
    return has(partition) || (!opening.hasFailures() && opening.survey().missing().isEmpty())
        ? Optional.empty()
        : offline().stream().findFirst().map(OfflineDirectory::cause);
  }

  /** Keeps a new only replica off a folder over which a missing disk may yet be mounted. */
  public void avoidStandIns(TopicPartition partition) {
    DirectorySurvey survey = opening.survey();
    if (!wishes.containsKey(partition) && !survey.missing().isEmpty()) {
      wish(partition, leastUsed(survey::isPlaceOfMissing).path());
    }
  }

  /** Where a partition's log is or is to be. */
  public PartitionPlace place(TopicPartition partition, Uuid topicId) {
    List<LogDirectory> found = placement.directoriesOf(partition);
    if (found.isEmpty()) {
      LogDirectory directory = wished(partition).orElseGet(() -> leastUsed(_ -> false));
      placement.add(partition, directory);
      return PartitionPlace.fresh(directory.identity(partition, topicId));
    }
    LogDirectory directory = found.getFirst();
    return new PartitionPlace(
        directory.identity(partition, topicId),
        directory.startPoint(partition),
        directory.highWatermark(partition));
  }

  /** Remembers in which directory a log is wanted that is not there, or not there yet. */
  void wish(TopicPartition partition, Path directory) {
    if (wishes.size() < MAX_WISHES) {
      wishes.put(partition, directory);
    }
  }

  /** The wishes for logs that are elsewhere; they are forgotten. */
  Map<TopicPartition, Path> takeWishes() {
    Map<TopicPartition, Path> taken = new LinkedHashMap<>(wishes);
    wishes.clear();
    return taken;
  }

  private Optional<LogDirectory> wished(TopicPartition partition) {
    Path path = wishes.remove(partition);
    return directories().stream()
        .filter(directory -> directory.path().equals(path) && takesNewLogs(directory))
        .findFirst();
  }

  boolean takesNewLogs(LogDirectory directory) {
    return !hasFailed(directory) && !isCordoned(directory.path());
  }

  /** A partition's log is in another directory now. */
  void moved(TopicPartition partition, Path from, Path to) {
    for (LogDirectory directory : directories()) {
      if (directory.path().equals(from)) {
        placement.remove(partition, directory);
      } else if (directory.path().equals(to)) {
        placement.add(partition, directory);
      }
    }
  }

  /**
   * One that works and is not cordoned, of those the one with the fewest partitions, of those the
   * roomiest. Room counts only once all are measured, or the slowest to measure would seem full.
   */
  private LogDirectory leastUsed(Predicate<Path> isAvoided) {
    boolean areMeasured =
        directories().stream()
            .allMatch(it -> hasFailed(it) || states.apply(it.path()).room() != null);
    return directories().stream()
        .min(
            Comparator.comparing((LogDirectory directory) -> hasFailed(directory))
                .thenComparing(directory -> isCordoned(directory.path()))
                .thenComparing(directory -> isAvoided.test(directory.path()))
                .thenComparingLong(placement::count)
                .thenComparingLong(directory -> areMeasured ? -room(directory) : 0))
        .orElseThrow();
  }

  private boolean hasFailed(LogDirectory directory) {
    return states.apply(directory.path()).hasFailed()
        || journals.shard().disk().of(directory.path()).isStalled();
  }

  long room(LogDirectory directory) {
    DiskSpace room = states.apply(directory.path()).room();
    return room == null ? 0 : room.usableBytes();
  }

  /** A partition is deleted. */
  public void forget(TopicPartition partition) {
    undecided.remove(partition);
    placement.forget(partition);
  }

  Placement placement() {
    return placement;
  }

  /** Which of a partition's folders is its log can't be told. */
  void leaveUndecided(TopicPartition partition, String why) {
    undecided.put(partition, why);
  }
}
