package io.barnabas.log.directory;

import io.barnabas.environment.Volume;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.folder.GarbledIdCheck;
import io.barnabas.log.folder.MetaProperties;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A checksummed copy of {@code meta.properties}. A node that has lost the original could not
 * otherwise join its cluster to repair itself. Blocking.
 */
public record MetaPropertiesBackup(Volume volume, Path directory) {
  private static final Logger LOG = LoggerFactory.getLogger(MetaPropertiesBackup.class);

  private Path original() {
    return directory.resolve(MetaProperties.FILE_NAME);
  }

  private Path file() {
    return directory.resolve(MetaProperties.FILE_NAME + ".backup");
  }

  /** Whether the backup exists. Only the nodes of a cluster keep one. */
  public boolean exists() throws IOException {
    return volume.exists(file());
  }

  /** Writes the properties validated at startup, as the original may have become corrupt since. */
  public void write(MetaProperties owner) throws IOException {
    if (!Optional.of(owner).equals(read())) {
      volume.replace(file(), encode(owner));
    }
  }

  private static ByteBuffer encode(MetaProperties owner) {
    CRC32C crc = new CRC32C();
    crc.update(owner.encode());
    return StandardCharsets.UTF_8.encode(text(owner) + "#crc32c=" + crc.getValue() + "\n");
  }

  private static String text(MetaProperties owner) {
    return StandardCharsets.UTF_8.decode(owner.encode()).toString();
  }

  private Optional<MetaProperties> read() throws IOException {
    try {
      ByteBuffer content = volume.readFully(file());
      return Optional.of(MetaProperties.decode(file(), content.duplicate()))
          .filter(owner -> encode(owner).equals(content));
    } catch (NoSuchFileException | MalformedFileException e) {
      return Optional.empty();
    }
  }

  /**
   * Restores the original if it is corrupt and the backup matches {@code isExpected}. An original
   * that an operator has edited is kept.
   */
  public void restoreIf(Predicate<MetaProperties> isExpected, Path metadataDir) throws IOException {
    // A missing file is restored only if a metadata log remains. Otherwise the operator may have
    // deleted it to join another cluster.
    restore(isExpected, volume.exists(metadataDir.resolve(DirectorySurvey.METADATA_FOLDER)));
  }

  /** Like {@link #restoreIf}, for a running node. */
  void restoreFor(MetaProperties owner) throws IOException {
    restore(owner::equals, true);
  }

  private void restore(Predicate<MetaProperties> isExpected, boolean mustExist) throws IOException {
    Optional<MetaProperties> copy = read().filter(isExpected);
    if (copy.isPresent() && isCorrupt(copy.get(), mustExist)) {
      LOG.error("{} is missing or corrupt, and is restored from {}", original(), file());
      volume.replace(original(), copy.get().encode());
    }
  }

  private boolean isCorrupt(MetaProperties copy, boolean mustExist) throws IOException {
    try {
      Optional<MetaProperties> found = MetaProperties.read(volume, directory);
      return found.isEmpty() ? mustExist : isGarbled(found.get(), copy);
    } catch (MalformedFileException e) {
      return true;
    }
  }

  private static boolean isGarbled(MetaProperties found, MetaProperties copy) {
    // A garbled key makes its line disappear.
    MetaProperties completed =
        new MetaProperties(
            found.version(),
            found.clusterId().or(copy::clusterId),
            found.nodeId(),
            found.directoryId().or(copy::directoryId));
    return (!found.equals(copy) && completed.equals(copy))
        || GarbledIdCheck.isGarbled(text(found), text(copy));
  }
}
