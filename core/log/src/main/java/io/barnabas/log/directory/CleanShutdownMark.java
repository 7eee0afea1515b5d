package io.barnabas.log.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kafka's clean shutdown file, with extra fields that tie it to a generation and an {@link
 * Inventory}. Kafka and earlier releases neither read nor write the extra fields. Blocking.
 */
record CleanShutdownMark(Path directory, ByteBuffer content) {
  private static final Logger LOG = LoggerFactory.getLogger(CleanShutdownMark.class);

  static Optional<CleanShutdownMark> read(Volume volume, Path directory) throws IOException {
    Path file = directory.resolve(DirectoryContent.CLEAN_SHUTDOWN_FILE);
    return volume.exists(file)
        ? Optional.of(new CleanShutdownMark(directory, volume.readFully(file)))
        : Optional.empty();
  }

  /**
   * Writes the inventory and returns a mark for it, or a plain mark if the write fails, for example
   * on a full disk.
   */
  static CleanShutdownMark prepare(Volume volume, Path directory, List<Inventory.Folder> folders) {
    String text = "{\"version\":0,\"brokerEpoch\":-1}";
    Path path = directory.resolve(Inventory.FILE_NAME);
    try (VolumeFile file = volume.open(path, OpenMode.TRUNCATE)) {
      ByteBuffer inventory = Inventory.encode(volume, directory, folders);
      try {
        file.write(0, inventory.duplicate());
        file.sync();
      } catch (IOException e) {
        file.truncate(0);
        throw e;
      }
      String generation = Generations.current(volume, directory);
      text =
          ("{\"version\":0,\"brokerEpoch\":-1,\"generation\":\"%s\","
                  + "\"checkpointCrc\":\"%s\",\"inventoryCrc\":\"%s\"}")
              .formatted(generation, crcOf(volume, checkpoint(directory)), crcOf(inventory));
    } catch (IOException e) {
      LOG.warn("Can't write {}: {}", path, e.toString());
    }
    return new CleanShutdownMark(directory, UTF_8.encode(text));
  }

  Path file() {
    return directory.resolve(DirectoryContent.CLEAN_SHUTDOWN_FILE);
  }

  void write(Volume volume) throws IOException {
    volume.replace(file(), content.duplicate());
  }

  boolean isOlderThan(Volume volume, Path other) throws IOException {
    return volume.exists(other) && volume.lastModifiedMs(other) > volume.lastModifiedMs(file());
  }

  boolean hasGeneration() {
    return field("generation").isPresent();
  }

  /**
   * Whether no broker has run since the mark was written. A Kafka run starts no generation, so it
   * is detected by a changed high watermark checkpoint.
   */
  boolean isOfLastRun(Volume volume) throws IOException {
    Path checkpoint = checkpoint(directory);
    return has("generation", Generations.current(volume, directory))
        && (!isOlderThan(volume, checkpoint) || has("checkpointCrc", crcOf(volume, checkpoint)));
  }

  /** Reads the inventory. Returns empty if it is missing, corrupt or from another shutdown. */
  Optional<ByteBuffer> inventory(Volume volume) throws IOException {
    Path file = directory.resolve(Inventory.FILE_NAME);
    return volume.exists(file)
        ? Optional.of(volume.readFully(file)).filter(it -> has("inventoryCrc", crcOf(it)))
        : Optional.empty();
  }

  private boolean has(String name, String value) {
    return field(name).filter(value::equals).isPresent();
  }

  private Optional<String> field(String name) {
    Matcher field =
        Pattern.compile('"' + name + "\":\"([^\"]*)\"").matcher(UTF_8.decode(content.duplicate()));
    return field.find() ? Optional.of(field.group(1)) : Optional.empty();
  }

  private static Path checkpoint(Path directory) {
    return directory.resolve(CheckpointFile.HIGH_WATERMARK.fileName());
  }

  private static String crcOf(Volume volume, Path file) throws IOException {
    return volume.exists(file) ? crcOf(volume.readFully(file)) : "";
  }

  private static String crcOf(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate());
    return Long.toHexString(crc.getValue());
  }
}
