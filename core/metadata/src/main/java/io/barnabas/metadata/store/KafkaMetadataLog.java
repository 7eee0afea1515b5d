package io.barnabas.metadata.store;

import io.barnabas.environment.Volume;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.store.FileNames.SnapshotId;
import io.barnabas.protocol.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The metadata log that an Apache Kafka has left in a folder, and the step that puts ours in its
 * place. Kafka's is never changed: it is kept under another name. Blocking.
 *
 * <p>Ours is written under a name that nobody reads, and synced; then Kafka's folder is renamed,
 * then ours. A crash leaves Kafka's under its own name, or ours to be renamed, which {@link
 * #finish} does.
 */
public final class KafkaMetadataLog {
  /**
   * What a quorum of ours writes into the file of the last election, among the fields that Kafka
   * reads. Kafka leaves it out when it writes the file.
   */
  public static final String OWN_MARK = "\"writer\":\"barnabas\"";

  /** Another field that only we write, so that one changed byte does not make the file Kafka's. */
  public static final String CHECKSUM_FIELD = "\"crc32c\":";

  private static final String NEW_FOLDER = FileNames.FOLDER + ".takeover";

  /** What Kafka's is renamed to; with a number behind it where that name is taken. */
  private static final String KEPT_FOLDER = FileNames.FOLDER + ".kafka";

  private final List<Message> snapshot;
  private final List<List<Message>> committed;
  private final SnapshotId end;
  private final Set<Integer> controllers;

  private KafkaMetadataLog(LoadedMetadataLog loaded, QuorumState quorum) {
    this.snapshot = loaded.snapshot();
    this.committed =
        loaded.batches().stream()
            .filter(batch -> !batch.isControl())
            .map(CommittedBatch::records)
            .toList();
    this.end = new SnapshotId(loaded.endOffset(), loaded.epoch());
    Set<Integer> named = new TreeSet<>(loaded.voters());
    named.addAll(quorum.voters());
    if (quorum.leaderId() >= 0) {
      named.add(quorum.leaderId());
    }
    this.controllers = named;
  }

  /** Whether the metadata log in a log directory is one of Kafka's. */
  public static boolean isIn(Volume volume, Path logDir) throws IOException {
    Path state = logDir.resolve(FileNames.FOLDER).resolve(QuorumState.FILE_NAME);
    if (!volume.exists(state)) {
      return false;
    }
    String json = StandardCharsets.UTF_8.decode(volume.readFully(state)).toString().strip();
    boolean isWhole = json.contains("\"data_version\"") && json.endsWith("}");
    return !json.contains(OWN_MARK)
        && !json.contains(CHECKSUM_FIELD)
        && (isWhole || !volume.exists(state.resolveSibling(LogEndCheckpoint.FILE_NAME)));
  }

  /** Whether there is any metadata log in a log directory, be it one that is being put there. */
  public static boolean isAnyIn(Volume volume, Path logDir) throws IOException {
    return volume.exists(logDir.resolve(FileNames.FOLDER))
        || volume.exists(logDir.resolve(NEW_FOLDER));
  }

  /**
   * Reads it, or one of ours, and changes nothing.
   *
   * @throws MetadataStoreException where it is damaged, or has records of a later release
   */
  public static KafkaMetadataLog read(Volume volume, Path logDir) throws IOException {
    return readFolder(volume, logDir.resolve(FileNames.FOLDER));
  }

  /** As {@link #read}, for a log under any name. */
  public static KafkaMetadataLog readFolder(Volume volume, Path folder) throws IOException {
    Path state = folder.resolve(QuorumState.FILE_NAME);
    QuorumState quorum =
        volume.exists(state)
            ? QuorumState.decode(volume.readFully(state))
            : new QuorumState(-1, Set.of());
    return new KafkaMetadataLog(MetadataLogLoader.load(volume, folder), quorum);
  }

  /**
   * Deletes what Kafka derives from its log, before a quorum of ours goes on in it. We do not keep
   * those files up to date, and Kafka makes them anew when it comes back.
   */
  public static void dropIndexes(Volume volume, Path logDir) throws IOException {
    Path folder = logDir.resolve(FileNames.FOLDER);
    for (Volume.Entry entry : volume.list(folder)) {
      if (entry.name().matches("leader-epoch-checkpoint|\\d+\\.(index|timeindex|snapshot)")) {
        volume.delete(folder.resolve(entry.name()));
      }
    }
    volume.syncDirectory(folder);
  }

  /** The records of the newest snapshot; none where there is no snapshot. */
  public List<Message> snapshot() {
    return snapshot;
  }

  /** The records behind the snapshot, batch by batch, with the bounds of transactions. */
  public List<List<Message>> committed() {
    return committed;
  }

  /** The offset behind the last record. */
  public long endOffset() {
    return end.endOffset();
  }

  /** The epoch of the last record. */
  public int epoch() {
    return end.epoch();
  }

  /** The ids of all controllers that are named anywhere. */
  public Set<Integer> controllers() {
    return Set.copyOf(controllers);
  }

  /**
   * Puts a log that begins with this image in the place of Kafka's.
   *
   * @return where Kafka's is kept
   */
  public Path replace(Volume volume, Path logDir, ClusterImage image, long timestampMs)
      throws IOException {
    Path kept = keptFolder(volume, logDir);
    SnapshotFile.write(volume, prepare(volume, logDir), end, image, timestampMs);
    swap(volume, logDir, kept);
    return kept;
  }

  /** Returns an empty folder for the log that {@link #swap} puts in place. */
  public static Path prepare(Volume volume, Path logDir) throws IOException {
    Path prepared = logDir.resolve(NEW_FOLDER);
    volume.deleteRecursively(prepared);
    volume.createDirectories(prepared);
    return prepared;
  }

  /** Puts the prepared log in the place of the present one, which is renamed to {@code kept}. */
  public static void swap(Volume volume, Path logDir, Path kept) throws IOException {
    volume.syncDirectory(logDir);
    volume.move(logDir.resolve(FileNames.FOLDER), kept);
    volume.syncDirectory(logDir);
    finish(volume, logDir);
  }

  /** Makes a prepared log count as one of Kafka's, so that the next start here is a takeover. */
  public static void markAsKafkas(Volume volume, Path folder, int nodeId, int epoch)
      throws IOException {
    volume.delete(folder.resolve(LogEndCheckpoint.FILE_NAME));
    volume.replace(
        folder.resolve(QuorumState.FILE_NAME), QuorumState.encodeUnelected(nodeId, epoch));
  }

  /**
   * Whether a node of ours has written the log in a folder, even if Kafka was started on it since.
   */
  public static boolean wasOurs(Volume volume, Path folder) throws IOException {
    return volume.exists(folder.resolve(LogEndCheckpoint.FILE_NAME));
  }

  /** Makes a single node's own log ours again, after Kafka has failed to start on it. */
  public static void dropElection(Volume volume, Path logDir) throws IOException {
    volume.delete(logDir.resolve(FileNames.FOLDER).resolve(QuorumState.FILE_NAME));
  }

  /** Whether the log that the first takeover kept is still there. Lists no folder. */
  public static boolean isKeptIn(Volume volume, Path logDir) throws IOException {
    return volume.exists(logDir.resolve(KEPT_FOLDER));
  }

  /** The logs that takeovers have kept, the latest last. */
  public static List<Path> keptIn(Volume volume, Path logDir) throws IOException {
    return volume.list(logDir).stream()
        .map(Volume.Entry::name)
        .filter(it -> it.matches(Pattern.quote(KEPT_FOLDER) + "(\\.\\d+)?"))
        .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
        .map(logDir::resolve)
        .toList();
  }

  private static Path keptFolder(Volume volume, Path logDir) throws IOException {
    Path kept = logDir.resolve(KEPT_FOLDER);
    for (int number = 2; volume.exists(kept); number++) {
      kept = logDir.resolve(KEPT_FOLDER + "." + number);
    }
    return kept;
  }

  /** Brings a replacement to its end that a crash has interrupted; true if there was one. */
  public static boolean finish(Volume volume, Path logDir) throws IOException {
    Path folder = logDir.resolve(FileNames.FOLDER);
    Path prepared = logDir.resolve(NEW_FOLDER);
    boolean isDue = !volume.exists(folder) && volume.exists(prepared);
    if (isDue) {
      volume.move(prepared, folder);
      volume.syncDirectory(logDir);
    }
    return isDue;
  }
}
