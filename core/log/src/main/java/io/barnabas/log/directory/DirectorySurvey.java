package io.barnabas.log.directory;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.Mount;
import io.barnabas.environment.text.ShellWord;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Classifies a node's folders as its own, new, missing or foreign, before anything is written to
 * them. An unmounted disk looks like a new disk, so the evidence comes from the other folders. Both
 * the broker and the format tool use {@link #verdict}.
 */
public final class DirectorySurvey {
  public static final int ANY_NODE = -1;
  public static final String METADATA_FOLDER = "__cluster_metadata-0";

  /** An empty file that marks a folder formatted by a container, which counts as unformatted. */
  public static final String AUTO_FORMATTED = "auto-formatted";

  /** The high bits of the placeholder ids for a node that restarts without any directory. */
  private static final long MAYBE_REPLACED = 0;

  private final int nodeId;
  private final List<Path> logDirs;
  private final Optional<Path> metadataDir;
  private final Map<Path, Folder> folders = new LinkedHashMap<>();
  private final Set<Path> autoFormatted = new LinkedHashSet<>();
  private final List<Path> nested = new ArrayList<>();
  private final DirectoryRoster roster = new DirectoryRoster();
  private boolean wasShutDownCleanly;

  /** The classification of a folder. */
  public enum Verdict {
    UNREADABLE,
    /** The folder belongs to another node or cluster. */
    FOREIGN,
    /** The operator gave the directory up, and its partitions were recreated elsewhere. */
    GIVEN_UP,
    OWN,
    /** The folder is unused and its disk is not mounted. Mounting would hide anything written. */
    UNMOUNTED,
    /** The folder is unused, and the directory that used to be at its path cannot be found. */
    MISSING,
    /** The folder is unused. It is new only if the metadata shows that no partition is missing. */
    UNDECIDED,
    NEW
  }

  /**
   * What the metadata shows about a node that lacks some of its partitions.
   *
   * @param lastRun the directories in the node's last registration; empty if it has no registration
   * @param hasPeers whether the metadata survives the loss of this node's disks
   * @param hasLogs whether any directory has a partition or a clean shutdown mark
   * @param lacksOldReplica whether a missing replica must have been assigned before the node went
   *     down
   */
  public record History(
      Optional<List<Uuid>> lastRun,
      boolean hasPeers,
      boolean hasLogs,
      boolean lacksOldReplica,
      boolean lacksOnlyReplica) {}

  private enum Content {
    UNREADABLE,
    NOTHING,
    /** The folder has broker files. Some may have been written just after an unnoticed unmount. */
    FILES,
    ROSTER
  }

  private record Folder(Optional<MetaProperties> owner, Content content, Optional<Mount> mount) {
    Optional<Uuid> id() {
      return owner.flatMap(MetaProperties::directoryId);
    }
  }

  private DirectorySurvey(int nodeId, List<Path> logDirs, Optional<Path> metadataDir) {
    this.nodeId = nodeId;
    this.logDirs = logDirs;
    this.metadataDir = metadataDir;
  }

  /**
   * Inspects the folders without changing them. Blocking.
   *
   * @param metadataDir empty in ZooKeeper mode
   */
  public static DirectorySurvey read(
      Volume volume, int nodeId, List<Path> logDirs, Optional<Path> metadataDir) {
    DirectorySurvey survey = new DirectorySurvey(nodeId, logDirs, metadataDir);
    Stream.concat(logDirs.stream(), metadataDir.stream())
        .distinct()
        .forEach(path -> survey.folders.put(path, survey.look(volume, path)));
    return survey;
  }

  private Folder look(Volume volume, Path path) {
    try {
      Optional<MetaProperties> owner = MetaProperties.read(volume, path);
      if (volume.exists(path.resolve(AUTO_FORMATTED))) {
        autoFormatted.add(path);
      }
      DirectoryRoster its = DirectoryRoster.read(volume, path);
      if (!its.isEmpty() && owner.filter(this::isForeign).isEmpty()) {
        if (roster.isEmpty()) {
          roster.closed().addAll(its.closed());
        }
        roster.closed().retainAll(its.closed());
        roster.addAll(its);
        wasShutDownCleanly |= volume.exists(path.resolve(DirectoryContent.CLEAN_SHUTDOWN_FILE));
        return new Folder(owner, Content.ROSTER, volume.mountOf(path));
      }
      List<Volume.Entry> entries = volume.exists(path) ? volume.list(path) : List.of();
      boolean hasFiles = false;
      for (Volume.Entry entry : entries) {
        Path inner = path.resolve(entry.name());
        // A log directory may be named like a partition, as kafka-0 is.
        if (owner.isPresent() || !entry.isFolder() || !hasMetaProperties(volume, inner)) {
          hasFiles = hasFiles || DirectoryContent.isBrokersFile(entry.name());
        } else if (!logDirs.contains(inner)
            && !metadataDir.equals(Optional.of(inner))
            && MetaProperties.read(volume, inner).filter(this::isForeign).isEmpty()) {
          nested.add(inner);
        }
      }
      return new Folder(owner, hasFiles ? Content.FILES : Content.NOTHING, volume.mountOf(path));
    } catch (IOException e) {
      return new Folder(Optional.empty(), Content.UNREADABLE, Optional.empty());
    }
  }

  /** Classifies a folder. The first matching condition wins. */
  public Verdict verdict(Path path) {
    Folder folder = folder(path);
    if (folder.content() == Content.UNREADABLE) {
      return Verdict.UNREADABLE;
    } else if (folder.owner().filter(this::isForeign).isPresent()) {
      return Verdict.FOREIGN;
    } else if (folder.id().filter(roster.givenUp()::contains).isPresent()) {
      return Verdict.GIVEN_UP;
    } else if (isUsed(path)) {
      return Verdict.OWN;
    } else if (!isUnformattedMetadataDir(path) && (lacksExpectedDisk(path) || hasLostMount(path))) {
      return Verdict.UNMOUNTED;
    } else if (isPlaceOfMissing(path)) {
      return Verdict.MISSING;
    } else if (hasRoster() ? !displaced().isEmpty() : isAnyUsed()) {
      return Verdict.UNDECIDED;
    }
    return Verdict.NEW;
  }

  /**
   * Finds the node's former directories that are in no roster. Once they are recorded, {@link
   * #verdict} treats them as missing.
   *
   * @param open the ids of the folders that were opened after this survey
   */
  public Map<Uuid, String> unrecorded(History past, Map<Path, Uuid> open, Supplier<Uuid> newId) {
    ArrayDeque<Uuid> gone = new ArrayDeque<>(past.lastRun().orElse(List.of()));
    boolean hadSharedId = Set.copyOf(gone).size() < gone.size();
    // Initial controllers get the same directory id each time they are formatted.
    boolean isSameMachine = gone.removeAll(open.values()) && autoFormatted.isEmpty();
    if (isSameMachine
        && (hasRoster() || (gone.isEmpty() && !hadSharedId && !past.lacksOldReplica()))) {
      return new HashMap<>();
    }
    // A reformatted, restored or imported node lacks all its partitions, but no disk is missing.
    boolean hasRun = isSameMachine || past.hasLogs();
    boolean isKnownToPeers = past.lastRun().isPresent() && past.hasPeers();
    // Unless it held a partition's only replica, a wiped node is repaired from its peers.
    boolean lacksOnlyReplica = isKnownToPeers && past.lacksOnlyReplica();
    // Restored metadata have no registrations, and Kafka leaves none in ZooKeeper.
    boolean mayHaveRun = past.lastRun().isPresent() || metadataDir.isEmpty();
    Map<Uuid, String> found = new LinkedHashMap<>();
    for (Path path : hasRoster() ? List.<Path>of() : logDirs) {
      boolean isBare = mayHaveRun && (owner(path).isEmpty() || autoFormatted.contains(path));
      Optional<Uuid> own = isBare ? Optional.empty() : folder(path).id();
      if (own.isPresent() && (gone.remove(own.get()) || verdict(path) == Verdict.OWN)) {
        found.put(own.get(), nameOf(path));
      } else if (open.containsKey(path) ? isBare && lacksOnlyReplica : isBare || hasRun) {
        found.put(gone.isEmpty() ? newId.get() : gone.remove(), nameOf(path));
      } else if (isBare && !hasRun && isKnownToPeers) {
        found.put(new Uuid(MAYBE_REPLACED, found.size() + 1L), nameOf(path));
      }
    }
    if (isSameMachine || (hasRun && lacksOnlyReplica)) {
      gone.forEach(id -> found.put(id, missing().getOrDefault(id, id.toString())));
    }
    return found;
  }

  /** Whether the node counts as replaced once peers have shown that they still have their disks. */
  public boolean mayBeReplaced() {
    Set<Uuid> missing = missing().keySet();
    return !missing.isEmpty()
        && missing.stream().allMatch(it -> it.mostSignificantBits() == MAYBE_REPLACED);
  }

  private Folder folder(Path path) {
    return Objects.requireNonNull(folders.get(path));
  }

  private boolean isForeign(MetaProperties owner) {
    Optional<String> cluster = clusterId().or(owner::clusterId);
    return (nodeId != ANY_NODE && owner.nodeId() != nodeId)
        || !owner.clusterId().or(() -> cluster).equals(cluster);
  }

  /** Whether a broker has used the folder. Formatting is no proof, as containers always format. */
  private boolean isUsed(Path path) {
    Folder folder = folder(path);
    return folder.content() == Content.ROSTER
        || folder.id().filter(roster.paths()::containsKey).isPresent()
        || (folder.content() == Content.FILES
            && (folder.owner().isPresent() || !hasRoster() || (isCopy(path) && !mayLackJournal())));
  }

  /**
   * Whether copied partition folders may lack records from a missing directory's journal. Also true
   * while the broker runs, because the copy may be unfinished.
   */
  private boolean mayLackJournal() {
    // With a single log directory, the clean shutdown mark went missing along with it.
    boolean isStopped = wasShutDownCleanly || logDirs.size() == 1;
    return missing().keySet().stream().anyMatch(it -> !isStopped || !roster.closed().contains(it));
  }

  /**
   * Whether partition folders were copied to the path without the rest of their log directory.
   * After a crash, such a copy lacks the records that were only in the journal.
   */
  private boolean isCopy(Path path) {
    return folder(path).content() == Content.FILES
        && folder(path).owner().isEmpty()
        && logDirs.contains(path)
        && !mayBeBareMountPoint(path);
  }

  /** Whether a missing disk may still be mounted over the folder; assumed if mounts are unknown. */
  private boolean mayBeBareMountPoint(Path path) {
    return lacksExpectedDisk(path)
        || hasLostMount(path)
        || missingAt(path)
            .anyMatch(it -> !roster.mounts().containsKey(it) || folder(path).mount().isEmpty());
  }

  private Stream<Uuid> missingAt(Path path) {
    return missing().entrySet().stream()
        .filter(it -> it.getValue().equals(nameOf(path)))
        .map(Map.Entry::getKey);
  }

  /** A separate {@code metadata.log.dir} is in use without being formatted. */
  private boolean isUnformattedMetadataDir(Path path) {
    return !logDirs.contains(path) && folder(path).content() == Content.FILES;
  }

  private boolean lacksExpectedDisk(Path path) {
    return folder(path).mount().filter(it -> !it.isMounted()).isPresent();
  }

  /** Whether the missing directory at this path was on a mount that no longer exists. */
  private boolean hasLostMount(Path path) {
    Optional<Path> now = folder(path).mount().map(Mount::point);
    return missingAt(path)
        .flatMap(it -> Stream.ofNullable(roster.mounts().get(it)))
        .map(Path::of)
        .anyMatch(was -> now.filter(it -> was.startsWith(it) && !was.equals(it)).isPresent());
  }

  /** Why a node without data must not start empty, such as an unmounted disk that may hold it. */
  public Optional<String> objectionToBeginning() {
    return folders.keySet().stream()
        .filter(it -> !isAnyUsed() && verdict(it) == Verdict.UNMOUNTED)
        .findFirst()
        .map(this::advice)
        .or(
            () ->
                nested.stream()
                    .filter(_ -> !isAnyUsed())
                    .findFirst()
                    .map(
                        it ->
                            "%s has no data, but its subfolder %s is a log directory. Put the subfolder in log.dirs, or move it away to start with no data"
                                .formatted(it.getParent(), it)));
  }

  private static boolean hasMetaProperties(Volume volume, Path folder) {
    try {
      return volume.exists(folder.resolve(MetaProperties.FILE_NAME));
    } catch (IOException e) {
      return false; // such as lost+found, which only root may read
    }
  }

  public boolean isAnyUsed() {
    return folders.keySet().stream().anyMatch(this::isUsed);
  }

  /** The cluster id of the first formatted folder. */
  public Optional<String> clusterId() {
    return folders.values().stream()
        .flatMap(it -> it.owner().flatMap(MetaProperties::clusterId).stream())
        .findFirst();
  }

  public Optional<MetaProperties> owner(Path path) {
    return folder(path).owner();
  }

  /** Whether a roster was found. Kafka and releases up to 0.3.0 do not write one. */
  public boolean hasRoster() {
    return !roster.isEmpty();
  }

  /** The roster's directories that were not found, each with its last known path. */
  public Map<Uuid, String> missing() {
    Map<Uuid, String> missing = new LinkedHashMap<>(roster.paths());
    logDirs.forEach(path -> folder(path).id().ifPresent(missing::remove));
    return missing;
  }

  /** Merges an earlier survey's roster, which a full disk may have kept from being written. */
  public void remember(DirectorySurvey earlier) {
    roster.addAll(earlier.roster);
  }

  public boolean isPlaceOfMissing(Path path) {
    return missing().containsValue(nameOf(path));
  }

  /** The missing directories whose path has left {@code log.dirs} or holds another directory. */
  public Set<Uuid> displaced() {
    Map<Uuid, String> missing = missing();
    missing
        .values()
        .removeAll(
            logDirs.stream().filter(it -> !isUsed(it)).map(DirectorySurvey::nameOf).toList());
    return missing.keySet();
  }

  /** The missing directories that need not be awaited once the node has all its partitions. */
  public Set<Uuid> dispensable() {
    Map<Uuid, String> missing = missing();
    if (!mayBeReplaced()) {
      logDirs.stream()
          .filter(it -> !isReplaced(it))
          .forEach(it -> missing.values().removeIf(nameOf(it)::equals));
    }
    return missing.keySet();
  }

  /** Whether the folder is on a disk that has taken the place of a missing one. */
  private boolean isReplaced(Path path) {
    return (isUsed(path) || verdict(path) == Verdict.MISSING) && !mayBeBareMountPoint(path);
  }

  /** Whether the node can't start without this folder. */
  public boolean isIndispensable(Path path) {
    return metadataDir.equals(Optional.of(path))
        || logDirs.stream()
            .map(this::verdict)
            .noneMatch(it -> it == Verdict.OWN || it == Verdict.NEW);
  }

  /** Whether the node has had a metadata log that is in none of its folders. Blocking. */
  public boolean hasLostMetadataLog(Volume volume) throws IOException {
    boolean hadOne = hasRoster();
    for (Path path : holders()) {
      if (volume.exists(path.resolve(METADATA_FOLDER))) {
        return false;
      }
      hadOne =
          hadOne
              || volume.exists(path.resolve(DirectoryContent.CLEAN_SHUTDOWN_FILE))
              || !DirectoryContent.listFolders(volume, path).isEmpty();
    }
    return hadOne && metadataDir.filter(it -> verdict(it) != Verdict.UNREADABLE).isPresent();
  }

  /** The folders in use. */
  private List<Path> holders() {
    return folders.keySet().stream()
        .filter(it -> verdict(it) == Verdict.OWN || isUnformattedMetadataDir(it))
        .toList();
  }

  /** The form in which the roster stores a path. */
  public static String nameOf(Path path) {
    return path.toAbsolutePath().normalize().toString();
  }

  /** Tells the operator what to do about a folder that is missing or unmounted. */
  public String advice(Path path) {
    if (isCopy(path)) {
      return "%s has partition folders without their journal, which may have the newest records. Copy the whole old directory, with its hidden files. %s"
          .formatted(path, advice(nameOf(path)));
    }
    return lacksExpectedDisk(path)
        ? "Log directory %s is missing: %s is not mounted. Mount it. To continue without that disk, remove it from /etc/fstab, and from the file .barnabas-disks in the user's home, the installation or its logs folder"
            .formatted(path, folder(path).mount().orElseThrow().point())
        : advice(nameOf(path));
  }

  /** Tells the operator what to do about a missing directory. */
  public static String advice(String path) {
    return "Log directory %s is missing: mount its disk, or correct log.dirs. If its data is permanently lost, run bin/kafka-storage.sh give-up --config FILE --log-dir %s"
        .formatted(path, ShellWord.of(path));
  }

  /** Tells the operator of a controller what to do if {@link #hasLostMetadataLog}. */
  public String metadataAdvice(boolean hasPeers) {
    return "This node has data, but there is no metadata log in %s: mount its disk, or correct log.dirs and metadata.log.dir. If it is permanently lost, %s"
        .formatted(
            metadataDir.orElseThrow(),
            hasPeers
                ? "run bin/kafka-storage.sh format --ignore-formatted --config FILE --cluster-id "
                    + clusterId().orElse("ID")
                : "restore a backup, or run bin/barnabas metadata import");
  }

  /**
   * Adds directories to the roster and removes others, in all folders that are in use. Blocking.
   *
   * @throws IOException if the roster could not be written to any folder
   */
  public void record(Volume volume, Map<Uuid, String> added, Collection<Uuid> removed)
      throws IOException {
    boolean isNeeded = hasRoster() || folders.size() > 1 || added.size() > 1;
    roster.paths().putAll(added);
    roster.paths().keySet().removeAll(removed);
    roster.closed().retainAll(missing().keySet());
    for (Folder it : folders.values()) {
      it.id()
          .ifPresent(
              id -> it.mount().ifPresent(on -> roster.mounts().put(id, on.point().toString())));
    }
    List<Path> holders = isNeeded ? holders() : List.of();
    int failures = 0;
    for (Path holder : holders) {
      try {
        roster.write(volume, holder);
      } catch (IOException e) {
        if (++failures == holders.size()) {
          throw e;
        }
      }
    }
    for (Path path : autoFormatted) {
      volume.delete(path.resolve(AUTO_FORMATTED));
      volume.syncDirectory(path);
    }
  }

  /** Records in the roster that these directories no longer need their journals. Blocking. */
  public static void recordClosed(Volume volume, Path folder, List<Uuid> ids) throws IOException {
    DirectoryRoster stored = DirectoryRoster.read(volume, folder);
    if (!stored.isEmpty()) {
      stored.closed().addAll(ids);
      stored.write(volume, folder);
    }
  }

  /** Gives up the missing directory at a path. Returns false if there is none. Blocking. */
  public boolean giveUp(Volume volume, Path path) throws IOException {
    Map<Uuid, String> lost = missing();
    lost.values().retainAll(List.of(nameOf(path), path.toString()));
    if (!hasRoster() && logDirs.contains(path) && verdict(path) == Verdict.UNDECIDED) {
      lost.put(new Uuid(0, 0), nameOf(path)); // its id was never recorded
    }
    if (!lost.isEmpty()) {
      roster.givenUp().addAll(lost.keySet());
      record(volume, Map.of(), lost.keySet());
    }
    return !lost.isEmpty();
  }
}
