package io.barnabas.broker.storage;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the log directories that could not be opened at startup, until each has returned, been
 * replaced or been given up. Confined to the home shard.
 */
public final class AbsentDirectories {
  private static final Logger log = LoggerFactory.getLogger(AbsentDirectories.class);
  private static final long LOOK_EVERY_MS = 1_000;

  /**
   * How many checks to wait before fetching replicas again, to allow for a late mount and for peers
   * that are also starting.
   */
  private static final int PATIENT_LOOKS = 10;

  private final Shard home;
  private final LogDirs logDirs;
  private final LogDirsOpening opening;
  private final Supplier<GivenPartitions> given;
  private final Tasks tasks;
  private final RefetchPlacement room;
  private final Set<String> logged = new HashSet<>();
  private CompletionStage<Void> attaching = Stages.done();
  private int looks;

  /** Callbacks into the running broker. */
  public interface Host {
    /** Hosts the partitions of a directory that has just been opened. */
    void use(LogDirectory directory, Set<TopicPartition> found);

    /** Hosts the offline partitions that {@code isReady} accepts. */
    void resume(Predicate<TopicPartition> isReady);
  }

  public AbsentDirectories(
      Shard home, LogDirs logDirs, Supplier<GivenPartitions> given, OtherBrokers others) {
    this.home = home;
    this.logDirs = logDirs;
    this.opening = logDirs.opening();
    this.given = given;
    this.tasks = new Tasks(home);
    this.room = new RefetchPlacement(home, tasks, logDirs, others);
  }

  /**
   * Makes the decisions about directories that depend on the cluster metadata. Must be called
   * before any partition is hosted.
   */
  public CompletionStage<Void> settle() {
    DirectorySurvey first = opening.survey();
    boolean isComplete = absent().isEmpty();
    return opening
        .record(
            isComplete ? Map.of() : unrecorded(first), isComplete ? first.displaced() : Set.of())
        .thenCompose(_ -> opening.openNew())
        .thenRun(this::report);
  }

  private Map<Uuid, String> unrecorded(DirectorySurvey survey) {
    GivenPartitions node = given.get();
    var history =
        new DirectorySurvey.History(
            Optional.ofNullable(node.image().brokers().get(node.nodeId()))
                .map(BrokerRegistration::logDirs),
            opening.node().hasPeers(),
            logDirs.placement().additions() > 0
                || logDirs.directories().stream().anyMatch(LogDirectory::wasCleanShutdown),
            !absent().stream().allMatch(node::mayBeNew),
            absent().stream().anyMatch(node::hasOneReplica));
    Map<Path, Uuid> open =
        logDirs.owned().stream()
            .collect(Collectors.toMap(OwnedDirectory::path, OwnedDirectory::id));
    return survey.unrecorded(history, open, opening::uuid);
  }

  private List<TopicPartition> absent() {
    return given.get().all().filter(it -> !logDirs.has(it)).toList();
  }

  /** Logs each offline directory once, unless a directory is about to be replaced. */
  private void report() {
    if (!dispensable().isEmpty()) {
      return;
    }
    for (OfflineDirectory directory : logDirs.offline()) {
      if (logged.add(directory.cause())) {
        log.error("Partitions may be offline. {}", directory.cause());
      }
    }
  }

  /** To be called once the broker is in service. */
  public void start(Host host) {
    if (!logDirs.offline().isEmpty()) {
      tasks
          .loop("absent log directories", Backoff.fixed(LOOK_EVERY_MS), () -> look(host))
          .mayTake(Long.MAX_VALUE)
          .runNow();
    }
  }

  private CompletionStage<Long> look(Host host) {
    looks++;
    return opening
        .record(Map.of(), dispensable())
        .thenCompose(_ -> Stages.each(home, opening.unopened(), 1, it -> attachIfDue(it, host)))
        .thenApply(_ -> tasks.isClosed() ? Task.IDLE : resume(host));
  }

  private Set<Uuid> dispensable() {
    Set<Uuid> candidates = opening.survey().dispensable();
    return candidates.isEmpty() || absent().isEmpty() ? candidates : Set.of();
  }

  private long resume(Host host) {
    host.resume(it -> logDirs.whyOffline(it).isEmpty() || (isFetchedAgain(it) && room.reserve(it)));
    report();
    return logDirs.offline().isEmpty() ? Task.IDLE : LOOK_EVERY_MS;
  }

  /**
   * Whether to fetch the replica again from its peers. Never true while a directory has failed,
   * because that directory still has its replicas. The initial wait matters because peers that went
   * down with this node appear to have their disks until their sessions expire.
   */
  private boolean isFetchedAgain(TopicPartition partition) {
    return (looks > PATIENT_LOOKS || (opening.unopened().isEmpty() && !hasStandIn()))
        && !opening.hasFailures()
        && !logDirs.has(partition)
        && (given.get().isSafeElsewhere(partition)
            || (opening.survey().mayBeReplaced() && given.get().isMissingOnlyHere(partition)));
  }

  private boolean hasStandIn() {
    return opening.node().logDirs().stream().anyMatch(opening.survey()::isPlaceOfMissing);
  }

  private CompletionStage<Void> attachIfDue(Path path, Host host) {
    boolean isDue =
        switch (opening.survey().verdict(path)) {
          case OWN, NEW -> true;
          // Treat the directory as a replaced disk only if a wrong guess would lose no data.
          case MISSING, UNDECIDED ->
              !absent().isEmpty() && absent().stream().allMatch(this::isFetchedAgain);
          case UNREADABLE, FOREIGN, GIVEN_UP, UNMOUNTED -> false;
        };
    if (!isDue || tasks.isClosed()) {
      return Stages.done();
    }
    attaching =
        opening
            .open(path, directory -> attach(directory, host))
            .exceptionallyCompose(recovery(failure -> opening.noteFailure(path, failure)))
            .thenCompose(_ -> opening.unopened().contains(path) ? Stages.done() : finishMoves());
    return attaching;
  }

  private CompletionStage<Void> attach(OwnedDirectory directory, Host host) {
    return logDirs
        .losses()
        .join(directory)
        .thenCompose(_ -> opening.record(directory))
        .thenCompose(
            _ ->
                adopt(
                    directory,
                    LogDirs.partitionsIn(directory.directory().partitionFolders()),
                    host));
  }

  /** Starts over if the metadata changes meanwhile, so that no log of a deleted topic is hosted. */
  private CompletionStage<Void> adopt(OwnedDirectory owned, List<TopicPartition> found, Host host) {
    StrayLogs strays = new StrayLogs(home, logDirs, given.get());
    return strays
        .keepAwaited(owned.directory(), found)
        .thenCompose(
            kept -> {
              if (!new StrayLogs(home, logDirs, given.get()).awaited(kept.keySet()).equals(kept)) {
                return adopt(owned, List.copyOf(kept.keySet()), host);
              }
              log.info("Log directory {} is online, with {} partitions", owned.path(), kept.size());
              logDirs.add(owned, kept.keySet());
              host.use(owned.directory(), kept.keySet());
              return Stages.done();
            });
  }

  private CompletionStage<Void> finishMoves() {
    return new LeftFutureLogs(home, logDirs, given.get()).settle();
  }

  /**
   * Completes when no directory is being opened. Does not wait for a running survey, which may hang
   * on a disk.
   */
  public CompletionStage<Void> close() {
    tasks.close();
    return Stages.settled(attaching);
  }
}
