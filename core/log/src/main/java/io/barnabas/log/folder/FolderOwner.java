package io.barnabas.log.folder;

import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LogIdentity;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Creates, renames and deletes a log's folder, unless the folder belongs to another topic. A path
 * proves nothing: topic names are reused, and on macOS and Windows {@code Orders-0} leads to {@code
 * orders-0}. Blocking.
 */
public record FolderOwner(Volume volume, LogIdentity log) {
  /** The lock file of a log directory. */
  public static final String LOCK_FILE = ".lock";

  /** The log's path leads to another topic's folder. That folder is not corrupt. */
  public static final class ForeignFolderException extends IOException {
    private static final long serialVersionUID = 1L;

    private ForeignFolderException(String message) {
      super(message);
    }

    public static boolean isCauseOf(@Nullable Throwable failure) {
      return failure != null
          && (failure instanceof ForeignFolderException || isCauseOf(failure.getCause()));
    }
  }

  /** Whether file names ignore case in a log directory, which must have its lock file. */
  public static boolean ignoresCase(Volume volume, Path directory) throws IOException {
    return volume.exists(directory.resolve(LOCK_FILE.toUpperCase(Locale.ROOT)));
  }

  /** Empty if the folder's topic id is missing, malformed or unreadable. */
  public static Optional<Uuid> topicIdIn(Volume volume, Path folder) {
    Path file = folder.resolve(PartitionMetadata.FILE_NAME);
    try {
      return Optional.of(PartitionMetadata.decode(file, volume.readFully(file)).topicId());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Whether the folder has another topic's id or, if it has no id, another topic's spelling. */
  public boolean isForeign() throws IOException {
    Optional<PartitionMetadata> found = topicIdIn(volume, log.folder()).map(PartitionMetadata::new);
    if (found.isPresent()) {
      return !found.get().equals(expected()) && !expected().isGarbledIn(found.get().encode());
    }
    String name = log.topicPartition().toString();
    return mayCollide()
        && volume.exists(log.folder())
        && volume.list(log.directory(), name).stream().noneMatch(it -> it.name().equals(name));
  }

  /** A folder with a unique suffix, such as a future log's, never collides. */
  private boolean mayCollide() throws IOException {
    return log.folder().endsWith(log.topicPartition().toString())
        && ignoresCase(volume, log.directory());
  }

  private PartitionMetadata expected() {
    return new PartitionMetadata(log.topicId());
  }

  /** Throws {@link ForeignFolderException} if the folder belongs to another topic. */
  public void require() throws IOException {
    if (isForeign()) {
      throw new ForeignFolderException(
          "%s belongs to another topic: its topic id is %s where %s is expected%s"
              .formatted(
                  log.folder(),
                  topicIdIn(volume, log.folder()).map(Uuid::toString).orElse("unknown"),
                  log.topicId(),
                  mayCollide()
                      ? ". File names ignore case here. If two topics differ only in case, delete one or reassign it to other brokers; otherwise restart this broker"
                      : ""));
    }
  }

  /**
   * Creates the folder if it is absent, without a sync. Returns whether that wrote the topic id
   * too.
   */
  public boolean create() throws IOException {
    if (volume.exists(log.folder())) {
      require();
    } else if (mayCollide()) {
      createWithId();
      return true;
    }
    volume.createDirectories(log.folder());
    return false;
  }

  /** Creates the folder with its topic id, so that a crash undoes neither. */
  public void createDurably() throws IOException {
    create();
    volume.syncDirectory(log.directory());
    volume.replace(log.folder().resolve(PartitionMetadata.FILE_NAME), expected().encode());
  }

  /** Two shards may race for the name. Only one can rename a non-empty folder to it. */
  private void createWithId() throws IOException {
    UUID unique =
        new UUID(log.topicId().mostSignificantBits(), log.topicId().leastSignificantBits());
    Path staged =
        log.folder().resolveSibling(PartitionFolder.deletedName(log.topicPartition(), unique));
    try {
      volume.createDirectories(staged);
      writeId(staged);
      volume.move(staged, log.folder());
    } catch (IOException e) {
      volume.deleteRecursively(staged);
      require();
      throw e;
    }
  }

  /** Writes the topic id after {@link #create}, without a sync. */
  public void writeId() throws IOException {
    writeId(log.folder());
  }

  private void writeId(Path folder) throws IOException {
    try (VolumeFile file =
        volume.open(folder.resolve(PartitionMetadata.FILE_NAME), Volume.OpenMode.TRUNCATE)) {
      file.write(0, expected().encode());
    }
  }

  /** Renames the log's folder, without a sync. Does nothing if the folder is absent or foreign. */
  public void moveTo(Path target) throws IOException {
    if (hasFolder()) {
      volume.move(log.folder(), target);
    }
  }

  /** Deletes the log's folder, without a sync. Does nothing if the folder is absent or foreign. */
  public void delete() throws IOException {
    if (hasFolder()) {
      volume.deleteRecursively(log.folder());
    }
  }

  private boolean hasFolder() throws IOException {
    return volume.exists(log.folder()) && !isForeign();
  }

  /**
   * Keeps the folder of an earlier topic of this name as a stray. Does nothing where file names
   * ignore case, because a foreign folder may be in use there.
   */
  public void setAsideEarlierTopic(UUID unique) throws IOException {
    if (!mayCollide() && isForeign()) {
      Path stray =
          log.folder().resolveSibling(PartitionFolder.strayName(log.topicPartition(), unique));
      LoggerFactory.getLogger(FolderOwner.class)
          .warn("{} is left from an earlier topic; it is kept as {}", log.folder(), stray);
      volume.move(log.folder(), stray);
      volume.syncDirectory(log.directory());
    }
  }
}
