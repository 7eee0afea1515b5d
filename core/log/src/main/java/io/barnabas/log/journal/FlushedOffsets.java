package io.barnabas.log.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Volume;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the durable end offsets of logs that no longer have journal entries. The recovery point
 * checkpoint may be a minute behind, so without this file a corrupt log end could be mistaken for a
 * torn write. Blocking.
 *
 * <p>The file is a CRC-32C, then for each log its topic id, partition, offset and topic name.
 */
final class FlushedOffsets {
  private static final Logger LOG = LoggerFactory.getLogger(FlushedOffsets.class);
  private static final String FILE_NAME = "journal-flushed-offsets";
  private static final int FIXED_BYTES = 3 * Long.BYTES + Integer.BYTES + Short.BYTES;

  private final Path path;
  private final Map<JournalKey, Long> offsets = new LinkedHashMap<>();
  private final Set<JournalKey> unsaved = new HashSet<>();

  FlushedOffsets(Path folder) {
    this.path = folder.resolve(FILE_NAME);
  }

  /** Ignores a corrupt file: assuming at most one bad file per node, the logs are then intact. */
  static FlushedOffsets read(Volume volume, Path folder) throws IOException {
    FlushedOffsets found = new FlushedOffsets(folder);
    if (volume.exists(found.path)) {
      found.decode(volume.readFully(found.path));
    }
    return found;
  }

  private void decode(ByteBuffer in) {
    if (in.limit() < Integer.BYTES
        || in.getInt() != JournalFormat.crc(in, Integer.BYTES, in.limit())) {
      LOG.warn("{} is corrupt, and is not used", path);
      return;
    }
    while (in.hasRemaining()) {
      Uuid topicId = new Uuid(in.getLong(), in.getLong());
      int partition = in.getInt();
      long offset = in.getLong();
      byte[] topic = new byte[in.getShort()];
      in.get(topic);
      offsets.put(new JournalKey(topicId, new String(topic, UTF_8), partition), offset);
    }
  }

  Map<JournalKey, Long> all() {
    return Collections.unmodifiableMap(offsets);
  }

  /** Records that a log is durable in its segments below the offset. Pass 0 for a deleted log. */
  void note(JournalKey key, long offset) {
    Long before = offset > 0 ? offsets.put(key, offset) : offsets.remove(key);
    if (offset != (before == null ? 0 : before)) {
      unsaved.add(key);
    }
  }

  /**
   * Call before a journal file is released. Skips the write if all changed logs still have journal
   * entries.
   *
   * @param hasEntries whether a log has entries in the remaining journal files
   */
  void save(Volume volume, Predicate<JournalKey> hasEntries) throws IOException {
    if (!unsaved.stream().allMatch(hasEntries)) {
      volume.replace(path, encode());
      unsaved.clear();
    }
  }

  private ByteBuffer encode() {
    int sizeBytes = offsets.keySet().stream().mapToInt(key -> FIXED_BYTES + name(key).length).sum();
    ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + sizeBytes).position(Integer.BYTES);
    offsets.forEach(
        (key, offset) ->
            out.putLong(key.topicId().mostSignificantBits())
                .putLong(key.topicId().leastSignificantBits())
                .putInt(key.partition())
                .putLong(offset)
                .putShort((short) name(key).length)
                .put(name(key)));
    out.flip();
    return out.putInt(0, JournalFormat.crc(out, Integer.BYTES, out.limit()));
  }

  private static byte[] name(JournalKey key) {
    return key.topic().getBytes(UTF_8);
  }

  void delete(Volume volume) throws IOException {
    volume.delete(path);
  }
}
