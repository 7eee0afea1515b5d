package io.barnabas.server;

import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.real.FileRules;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.SchemaIdGaps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the controller when a broker starts on a copy of its files, such as a restored file backup.
 * The contents of a copy can't show that, so each run writes a new file that holds its own identity
 * in the file system. A block-level snapshot keeps that identity, and is not detected.
 */
final class CopyDetector implements NodeFeature {
  private static final Logger LOG = LoggerFactory.getLogger(CopyDetector.class);
  private static final String CREATED = "creationTime";
  private static final String UNKNOWN = "unknown\n";
  private static final long READ_TIMEOUT_MS = 5_000;

  private final Shard home;
  private final Path directory;
  private final Path file;
  private boolean isCopy;

  private CopyDetector(Shard home, Path directory) {
    this.home = home;
    this.directory = directory;
    file = directory.resolve("file-identity");
  }

  static NodeFeature.Factory factory() {
    return (config, node) ->
        Optional.of(new CopyDetector(node.home(), Path.of(config.storage().metadataLogDir())));
  }

  /**
   * With ZooKeeper the directory is an ordinary log directory, whose failure must not stop the
   * start.
   */
  @Override
  public CompletionStage<Void> checkStart(ClusterImage image) {
    CompletionStage<Boolean> read =
        home.disk().laneOf(directory).submit(_ -> Files.exists(file) && isCopied());
    return Stages.settled(read.thenAccept(it -> isCopy = it))
        .acceptEither(Stages.after(home, READ_TIMEOUT_MS), _ -> {});
  }

  @Override
  public List<FeatureRange> supportedFeatures() {
    return isCopy ? List.of(SchemaIdGaps.COPIED_FILES) : List.of();
  }

  /** The evidence stays until the controller has the registration. */
  @Override
  public void start() {
    if (isCopy) {
      LOG.info("{} is a copy, so the schema registry may skip ahead in its ids", directory);
    }
    Stages.onFailure(
        home.disk().laneOf(directory).submit(_ -> renew()),
        it -> LOG.warn("Can't write {}: {}", file, it.toString()));
  }

  private Path renew() throws IOException {
    Path next = directory.resolve("file-identity.tmp");
    Files.deleteIfExists(next);
    Files.createFile(next);
    // Where files have no creation time, Java reports the modification time instead.
    Files.setLastModifiedTime(next, FileTime.fromMillis(0));
    boolean hasCreationTime = ((FileTime) Files.getAttribute(next, CREATED)).toMillis() > 0;
    Files.writeString(next, identityOf(next, hasCreationTime), StandardOpenOption.SYNC);
    FileRules.replace(next, file);
    // NTFS may give a file the creation time of the file whose name it takes.
    return isCopied() ? Files.writeString(file, identityOf(file, hasCreationTime)) : file;
  }

  private boolean isCopied() throws IOException {
    String stored = Files.readString(file);
    return !stored.equals(identityOf(file, stored.startsWith(CREATED)));
  }

  /**
   * The creation time is preferred, because inode numbers are reused, and some mounts do not keep
   * them.
   */
  private static String identityOf(Path path, boolean byCreationTime) throws IOException {
    boolean hasInodes = path.getFileSystem().supportedFileAttributeViews().contains("unix");
    if (!byCreationTime && !hasInodes) {
      return UNKNOWN; // as under Wine
    }
    String attribute = byCreationTime ? CREATED : "unix:ino";
    return attribute + " " + Files.getAttribute(path, attribute) + "\n";
  }
}
