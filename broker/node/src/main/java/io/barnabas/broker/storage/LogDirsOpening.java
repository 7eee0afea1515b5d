package io.barnabas.broker.storage;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.FileLockedException;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogException;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.log.directory.DirectorySurvey.Verdict;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and locks {@code log.dirs} and their journals, as {@link DirectorySurvey} allows. One that
 * fails or is missing is left out as long as another works; one that another process has, or that
 * is another node's, is a mistake of the operator's and ends the start.
 */
final class LogDirsOpening {
  private static final Logger log = LoggerFactory.getLogger(LogDirsOpening.class);

  private final Shard shard;
  private final NodeFolders node;
  private final int version;
  private final LogDirs logDirs;
  private final Map<Path, Throwable> failures = new LinkedHashMap<>();
  private DirectorySurvey survey;

  private LogDirsOpening(
      Shard shard,
      NodeFolders node,
      JournalTerms terms,
      Optional<String> cluster,
      int version,
      DirectorySurvey survey) {
    this.shard = shard;
    this.node = node;
    this.version = version;
    this.survey = survey;
    String clusterId = survey.clusterId().or(() -> cluster).orElseGet(() -> uuid().toString());
    this.logDirs = new LogDirs(this, clusterId, new Journals(shard, terms));
  }

  static CompletionStage<LogDirs> start(
      Shard shard, NodeFolders node, JournalTerms terms, Optional<String> cluster, int version) {
    return shard
        .disk()
        .laneOf(node.logDirs().getFirst())
        .submit(
            volume -> {
              DirectorySurvey found = read(volume, node);
              Stream.concat(node.logDirs().stream(), node.metadataDir().stream())
                  .forEach(
                      it ->
                          DirectoryOwner.check(
                              it, found.owner(it), found.clusterId(), node.nodeId(), version));
              DirectoryOwner.checkCluster(found.clusterId(), cluster);
              if (node.metadataDir().isPresent()) {
                requireMetadataLog(volume, node, found, node.metadataDir().get());
              }
              return found;
            })
        .thenCompose(it -> new LogDirsOpening(shard, node, terms, cluster, version, it).openAll());
  }

  private static DirectorySurvey read(Volume volume, NodeFolders node) {
    return DirectorySurvey.read(volume, node.nodeId(), node.logDirs(), node.metadataDir());
  }

  /** A controller that has forgotten its votes rejoins only once it is formatted, as in Kafka. */
  private static void requireMetadataLog(
      Volume volume, NodeFolders node, DirectorySurvey survey, Path path) throws IOException {
    if (survey.verdict(path) == Verdict.GIVEN_UP) {
      throw new ForeignDirectoryException(givenUp(path));
    }
    if (survey.verdict(path) == Verdict.UNMOUNTED) {
      throw ForeignDirectoryException.missing(
          node.hasPeers() ? survey.advice(path) : survey.metadataAdvice(false));
    }
    if (!node.isController() || !survey.hasLostMetadataLog(volume)) {
      return;
    }
    if (node.hasPeers() && survey.owner(path).isPresent()) {
      log.warn("There is no metadata log in {}; it is fetched from the quorum", path);
      volume.createDirectoriesDurably(path.resolve(DirectorySurvey.METADATA_FOLDER));
    } else if (node.hasPeers() || survey.verdict(path) != Verdict.OWN) {
      throw ForeignDirectoryException.missing(survey.metadataAdvice(node.hasPeers()));
    }
  }

  private CompletionStage<LogDirs> openAll() {
    return openEach(this::isOpenedAtStart)
        .thenCompose(
            _ ->
                logDirs.owned().isEmpty()
                    ? CompletableFuture.<LogDirs>failedStage(
                        failures.values().stream()
                            .findFirst()
                            .orElseGet(
                                () ->
                                    ForeignDirectoryException.missing(
                                        offline().getFirst().cause())))
                    : CompletableFuture.completedStage(logDirs))
        .exceptionallyCompose(
            recovery(
                failure ->
                    logDirs.giveBack().thenCompose(_ -> CompletableFuture.failedStage(failure))));
  }

  /** A folder that stands in for a missing directory does not end the wait for that. */
  private boolean isOpenedAtStart(Path path) {
    return switch (survey.verdict(path)) {
      case OWN, NEW, UNREADABLE -> true;
      case MISSING -> survey.isIndispensable(path) && node.hasPeers();
      case UNDECIDED ->
          survey.isIndispensable(path) && (node.hasPeers() || survey.owner(path).isPresent());
      case FOREIGN, GIVEN_UP, UNMOUNTED -> false;
    };
  }

  /** Opens what was undecided, and is not missing by the roster. */
  CompletionStage<Void> openNew() {
    Set<Verdict> usable = Set.of(Verdict.NEW, Verdict.OWN);
    return openEach(it -> usable.contains(survey.verdict(it)) && !failures.containsKey(it))
        .thenCompose(_ -> record(Map.of(), Set.of()));
  }

  private CompletionStage<Void> openEach(Predicate<Path> isDue) {
    return Stages.each(
        shard,
        unopened().stream()
            .filter(isDue)
            .sorted(Comparator.comparing(this::hasIdOfMetadataDir))
            .toList(),
        1,
        path -> open(path, this::add).exceptionallyCompose(recovery(it -> leaveOut(path, it))));
  }

  private CompletionStage<Void> add(OwnedDirectory owned) {
    logDirs.add(owned, LogDirs.partitionsIn(owned.directory().partitionFolders()));
    return Stages.done();
  }

  /** Opens one directory for a user, and gives it back if either fails. */
  CompletionStage<Void> open(Path path, Function<OwnedDirectory, CompletionStage<Void>> user) {
    Journals journals = logDirs.journals();
    return LogDirectory.open(shard, path)
        .thenCompose(
            directory ->
                Stages.attempt(() -> identify(directory))
                    .thenCompose(
                        owned -> journals.open(directory).thenCompose(_ -> user.apply(owned)))
                    .exceptionallyCompose(
                        recovery(
                            failure ->
                                journals
                                    .close(path)
                                    .thenCompose(_ -> LogDirs.giveBack(List.of(directory)))
                                    .thenCompose(_ -> CompletableFuture.failedStage(failure)))))
        .thenRun(() -> failures.remove(path));
  }

  /** Gives ids to a directory that lacks them. */
  private CompletionStage<OwnedDirectory> identify(LogDirectory directory) {
    Optional<MetaProperties> found = directory.metaProperties();
    Optional<String> cluster = Optional.of(logDirs.clusterId());
    DirectoryOwner.check(directory.path(), found, cluster, node.nodeId(), version);
    // The roster would not miss one of two directories with one id.
    Optional<Uuid> id =
        found
            .flatMap(MetaProperties::directoryId)
            .filter(it -> !isTaken(it, directory))
            .or(() -> Optional.of(uuid()));
    MetaProperties own = new MetaProperties(version, cluster, node.nodeId(), id);
    return (found.equals(Optional.of(own)) ? Stages.done() : directory.write(own))
        .thenApply(_ -> new OwnedDirectory(directory, own));
  }

  /** Whether an open directory has the id. Refuses a copy of that directory. */
  private boolean isTaken(Uuid id, LogDirectory directory) {
    OwnedDirectory twin =
        logDirs.owned().stream().filter(it -> it.id().equals(id)).findAny().orElse(null);
    if (twin == null) {
      return false;
    }
    if (LogDirs.partitionsIn(directory.partitionFolders()).stream()
        .anyMatch(it -> logDirs.placement().mayBeIn(it, twin.directory()))) {
      throw new ForeignDirectoryException(
          "Log directories %s and %s have the same directory.id and a partition in common: take the copy out of log.dirs. If both are needed, delete that line from the copy's meta.properties and meta.properties.backup"
              .formatted(twin.path(), directory.path()));
    }
    log.warn("{} has the directory.id of {}, and gets a new one", directory.path(), twin.path());
    return true;
  }

  /** Such a folder is opened last, and so gets a new id: the quorum knows its voter by the old. */
  private boolean hasIdOfMetadataDir(Path path) {
    Optional<Uuid> id = survey.owner(path).flatMap(MetaProperties::directoryId);
    Optional<Path> other = node.metadataDir().filter(it -> !it.equals(path));
    return id.isPresent()
        && id.equals(other.flatMap(survey::owner).flatMap(MetaProperties::directoryId));
  }

  private CompletionStage<Void> leaveOut(Path path, Throwable failure) {
    boolean isDiskFailure =
        failure instanceof LogException.StorageFailure
            && !(failure.getCause() instanceof FileLockedException);
    boolean hidesVoterId =
        node.isController()
            && node.metadataDir().equals(Optional.of(path))
            && survey.verdict(path) == Verdict.UNREADABLE;
    return isDiskFailure && !hidesVoterId
        ? noteFailure(path, failure)
        : CompletableFuture.failedStage(failure);
  }

  CompletionStage<Void> noteFailure(Path path, Throwable failure) {
    failures.put(path, failure);
    return Stages.done();
  }

  /** Whether a directory may be there, but can't be opened. */
  boolean hasFailures() {
    return unopened().stream()
        .map(survey::verdict)
        .anyMatch(it -> it == Verdict.OWN || it == Verdict.UNREADABLE);
  }

  CompletionStage<Void> record(OwnedDirectory added) {
    return record(Map.of(added.id(), DirectorySurvey.nameOf(added.path())), Set.of());
  }

  /** Surveys the folders again, and writes the roster with the open directories and a change. */
  CompletionStage<Void> record(Map<Uuid, String> added, Set<Uuid> removed) {
    Map<Uuid, String> all = new LinkedHashMap<>(added);
    List<OwnedDirectory> open = logDirs.owned();
    open.forEach(it -> all.put(it.id(), DirectorySurvey.nameOf(it.path())));
    DirectorySurvey earlier = survey;
    // Any of the folders may hang, so this takes no thread of one that is in use.
    return (unopened().isEmpty()
            ? shard.disk().lane(DiskUse.COMPUTE, 0)
            : shard.disk().laneOf(unopened().getFirst()))
        .submit(
            volume -> {
              DirectorySurvey next = read(volume, node);
              // A disk that is mounted over an open directory has not returned until a restart.
              if (open.stream()
                  .anyMatch(it -> !next.owner(it.path()).orElse(it.owner()).equals(it.owner()))) {
                return earlier;
              }
              next.remember(earlier);
              try {
                next.record(volume, all, removed);
              } catch (IOException e) {
                log.debug("The roster of log directories can't be written", e);
              }
              return next;
            })
        .thenAccept(next -> survey = next);
  }

  /**
   * Notes a clean shutdown of directories in their rosters, and in a separate metadata folder's.
   */
  CompletionStage<Void> recordClosed(List<OwnedDirectory> clean) {
    List<Uuid> ids = clean.stream().map(OwnedDirectory::id).toList();
    Stream<Path> separate = node.metadataDir().filter(it -> !node.logDirs().contains(it)).stream();
    return Stages.all(
        Stream.concat(clean.stream().map(OwnedDirectory::path), separate).toList(),
        folder ->
            LogDirs.mark(
                folder,
                shard
                    .disk()
                    .laneOf(folder)
                    .submit(
                        FileChange.work(
                            volume -> DirectorySurvey.recordClosed(volume, folder, ids)))));
  }

  NodeFolders node() {
    return node;
  }

  DirectorySurvey survey() {
    return survey;
  }

  List<Path> unopened() {
    List<Path> open = logDirs.owned().stream().map(OwnedDirectory::path).toList();
    return node.logDirs().stream().filter(it -> !open.contains(it)).toList();
  }

  /** The folders that are not open, and the directories that are missing elsewhere. */
  List<OfflineDirectory> offline() {
    Map<String, OfflineDirectory> all = new LinkedHashMap<>();
    Map<Uuid, String> missing = survey.missing();
    logDirs.directoryIds().forEach(missing::remove);
    for (String name : missing.values()) {
      boolean isInUse =
          logDirs.owned().stream().anyMatch(it -> DirectorySurvey.nameOf(it.path()).equals(name));
      String caution =
          isInUse ? "Stop the broker before you mount a disk over a folder that it uses. " : "";
      all.put(name, new OfflineDirectory(Path.of(name), caution + DirectorySurvey.advice(name)));
    }
    unopened()
        .forEach(it -> all.put(DirectorySurvey.nameOf(it), new OfflineDirectory(it, cause(it))));
    return List.copyOf(all.values());
  }

  private String cause(Path path) {
    return switch (survey.verdict(path)) {
      case OWN, NEW, UNREADABLE ->
          Optional.ofNullable(failures.get(path))
              .map(Throwable::getMessage)
              .orElse("Log directory " + path + " can't be read");
      case MISSING, UNMOUNTED -> survey.advice(path);
      case UNDECIDED ->
          survey.hasRoster()
              ? "Log directory " + path + " is empty, and not used while another is missing"
              : survey.advice(path);
      case FOREIGN -> "Log directory " + path + " belongs to another node or cluster";
      case GIVEN_UP -> givenUp(path);
    };
  }

  private static String givenUp(Path path) {
    return "Log directory " + path + " was given up: empty it, or take it out of log.dirs";
  }

  Uuid uuid() {
    return Uuid.random(shard.randomness()::nextUuid);
  }
}
