package io.barnabas.remotelog.catalog;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ReserveFile;
import io.barnabas.environment.Volume;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.partition.LocalTier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The checkpoint file of a tiered replica. It starts with a copy of a catalog that covers
 * everything the replica has deleted locally. Blocking.
 *
 * @param startOffset the log start offset, which may be ahead of the one in the bucket
 * @param sweptNumber the number up to which expired objects have been deleted
 */
public record RemoteCheckpoint(Catalog catalog, long startOffset, long sweptNumber) {
  /** An empty checkpoint, which makes the replica read the catalog from the bucket. */
  public static final RemoteCheckpoint UNKNOWN = new RemoteCheckpoint(Catalog.EMPTY, 0, 0);

  private static final Logger LOG = LoggerFactory.getLogger(RemoteCheckpoint.class);

  public static Optional<RemoteCheckpoint> read(Volume volume, Path folder) throws IOException {
    Path file = folder.resolve(LocalTier.CHECKPOINT_FILE);
    if (!volume.exists(file)) {
      return Optional.empty();
    }
    try {
      ByteBuffer bytes = volume.readFully(file);
      Catalog catalog = Catalog.decode(file.toString(), bytes);
      ByteBuffer rest = Frame.read(file.toString(), bytes);
      // 0.6.0 and 0.7.0 may have stored a further field, which is not needed.
      return Optional.of(new RemoteCheckpoint(catalog, rest.getLong(), rest.getLong()));
    } catch (ObjectStoreException e) {
      LOG.warn("{}; reading the catalog from the bucket", e.getMessage());
      return Optional.of(UNKNOWN);
    }
  }

  /**
   * Reads the checkpoint of a log that was just opened.
   *
   * @param mayHaveSkipped whether tiering was switched off, perhaps while the replica was down and
   *     still had records to download
   */
  public static Optional<RemoteCheckpoint> recover(
      Volume volume, LogIdentity log, long endOffset, boolean mayHaveSkipped) throws IOException {
    Optional<RemoteCheckpoint> found = read(volume, log.folder());
    // A start offset beyond the end means that the log lost its files, and would delete new
    // records.
    boolean isLost =
        found.isPresent()
            ? found.get().startOffset() > endOffset
            : mayHaveSkipped && !volume.exists(log.folder().resolve(LocalTier.COMPLETE_FLAG));
    return isLost ? Optional.of(UNKNOWN.write(volume, log)) : found;
  }

  /**
   * May use the disk reserve, because no local segment can be deleted until this write succeeds.
   */
  public RemoteCheckpoint write(Volume volume, LogIdentity log) throws IOException {
    ByteBuffer content =
        Frame.join(
            catalog.encode(),
            Frame.write(16, out -> out.putLong(startOffset).putLong(sweptNumber)));
    new ReserveFile(log.directory())
        .retryForLog(
            volume,
            FileChange.work(
                it ->
                    it.replace(
                        log.folder().resolve(LocalTier.CHECKPOINT_FILE), content.duplicate())));
    return this;
  }
}
