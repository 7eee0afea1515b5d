package io.barnabas.log.compaction;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.segment.PageCachePrefetch;
import io.barnabas.protocol.primitive.Varint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/**
 * A temporary file of ascending offsets, each with or without a key's hash. It is written once and
 * never synced. Each block has a checksum, because a wrong entry would delete a record. Blocking.
 */
final class SpillFile {
  private static final int LENGTH_POSITION = Integer.BYTES;
  private static final int HEADER_BYTES = 2 * Integer.BYTES;

  /** A varlong and a hash. */
  private static final int MAX_ENTRY_BYTES = 10 + 2 * Long.BYTES;

  static final int MIN_BLOCK_BYTES = HEADER_BYTES + MAX_ENTRY_BYTES;

  private final Path path;
  private final int blockBytes;
  private final LongConsumer onMoved;
  private ByteBuffer pending = ByteBuffer.allocate(0);
  private long sizeBytes;
  private long lastOffset;
  private boolean exists;

  /**
   * @param onMoved gets the bytes of each read and write
   */
  SpillFile(Path path, int blockBytes, LongConsumer onMoved) {
    this.path = path;
    this.blockBytes = blockBytes;
    this.onMoved = onMoved;
  }

  void append(Volume volume, long offset) throws IOException {
    if (pending.capacity() == 0) {
      pending = ByteBuffer.allocate(blockBytes).position(HEADER_BYTES);
    } else if (pending.remaining() < MAX_ENTRY_BYTES) {
      writeBlock(volume);
    }
    Varint.writeUnsignedLong(pending, offset - lastOffset);
    lastOffset = offset;
  }

  void append(Volume volume, long offset, long high, long low) throws IOException {
    append(volume, offset);
    pending.putLong(high).putLong(low);
  }

  /** Writes the last block, and frees the buffer. */
  void finish(Volume volume) throws IOException {
    if (pending.position() > HEADER_BYTES) {
      writeBlock(volume);
    }
    pending = ByteBuffer.allocate(0);
  }

  private void writeBlock(Volume volume) throws IOException {
    pending.putInt(LENGTH_POSITION, pending.position()).putInt(0, checksum(pending));
    exists = true;
    try (VolumeFile file = volume.open(path, sizeBytes == 0 ? OpenMode.TRUNCATE : OpenMode.WRITE)) {
      file.write(sizeBytes, pending.clear());
      file.cache().writeBack(sizeBytes, sizeBytes + blockBytes, volume.meter());
    }
    pending.position(HEADER_BYTES);
    sizeBytes += blockBytes;
    onMoved.accept(blockBytes);
  }

  private int checksum(ByteBuffer block) {
    CRC32C crc = new CRC32C();
    crc.update(block.slice(LENGTH_POSITION, blockBytes - LENGTH_POSITION));
    return (int) crc.getValue();
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** Deletes the file, and frees the buffer. */
  void delete(Volume volume) throws IOException {
    pending = ByteBuffer.allocate(0);
    if (exists) {
      volume.delete(path);
      exists = false;
    }
  }

  /** Reads a finished file from its start. */
  final class Reader {
    private final ByteBuffer block = ByteBuffer.allocate(sizeBytes == 0 ? 0 : blockBytes).flip();
    private long position;
    private long offset;

    /** Moves to the next entry; false at the end of the file. */
    boolean next(Volume volume) throws IOException {
      if (!block.hasRemaining()) {
        if (position == sizeBytes) {
          return false;
        }
        readBlock(volume);
      }
      offset += Varint.readUnsignedLong(block);
      return true;
    }

    long offset() {
      return offset;
    }

    /** The next half of the entry's hash. Both halves must be read. */
    long readLong() {
      return block.getLong();
    }

    private void readBlock(Volume volume) throws IOException {
      try (VolumeFile file = volume.open(path, OpenMode.READ)) {
        new PageCachePrefetch(file, position, sizeBytes).reach(position + blockBytes);
        if (file.read(block.clear(), position) < blockBytes || block.getInt(0) != checksum(block)) {
          throw new IOException(path + ": the block at position " + position + " is corrupt");
        }
      }
      block.limit(block.getInt(LENGTH_POSITION)).position(HEADER_BYTES);
      position += blockBytes;
      onMoved.accept(blockBytes);
    }
  }
}
