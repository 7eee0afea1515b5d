package io.barnabas.environment;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An open file. Blocking, so for {@link DiskWork} only, but for {@link #retain}, {@link #close},
 * {@link #isInMemory} and being named in a {@link FileSlice}, which any thread may do. Closed for
 * good when every owner has closed it, so that a slice which is on its way to a socket outlives the
 * deletion of its segment.
 */
public interface VolumeFile extends Closeable {
  Path path();

  long size() throws IOException;

  /**
   * Reads at a position until the buffer is full or the file ends; returns the number of bytes
   * read, 0 at the end.
   */
  int read(ByteBuffer target, long position) throws IOException;

  /**
   * Whether a range can be read without waiting for the device, as far as the system tells; true
   * where it does not. A hint, for the answer may be out of date at once. Any thread: it is brief.
   */
  default boolean isInMemory(long position, int sizeBytes) {
    return true;
  }

  /**
   * Brings a range, or what of it the file has, to where {@link #isInMemory} finds it. It stays
   * there until the system needs the memory.
   */
  default void load(long position, int sizeBytes) throws IOException {
    read(ByteBuffer.allocate(sizeBytes), position);
  }

  /**
   * Some bytes from a position on, at most so many, and none only at the file's end. They may be
   * lent, and are good until this thread next reads or writes a file.
   */
  default ByteBuffer peek(long position, int maxBytes) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(maxBytes);
    read(bytes, position);
    return bytes.flip();
  }

  /**
   * Reads a range that is not in the page cache into lent memory, and leaves it out of that cache.
   * Empty where the page cache had better do it.
   *
   * @param stableBytes so much of the file does not change any more; the range lies within it
   */
  default Optional<MemoryFile> readCold(long position, int sizeBytes, long stableBytes) {
    return Optional.empty();
  }

  /**
   * Writes all the buffers' remaining bytes, one after the other, at a position. A failure may
   * leave a part written.
   */
  void write(long position, ByteBuffer... sources) throws IOException;

  /** As {@link #write}, for bytes that readers need not verify while the page cache holds them. */
  default void writeVerified(long position, ByteBuffer... sources) throws IOException {
    write(position, sources);
  }

  /** The first call should follow the opening closely: it identifies the file by its name. */
  default FileCache cache() {
    return FileCache.UNKNOWN;
  }

  /**
   * Keeps the file's descriptor open, so that no call waits for one. Any thread.
   *
   * @throws IOException if none can be had at once
   */
  default Closeable pin() throws IOException {
    return () -> {};
  }

  /** Takes disk space for a range without writing it; false where that has to be written. */
  default boolean allocate(long position, long sizeBytes) {
    return false;
  }

  /** Makes all that was written durable (data and size). */
  void sync() throws IOException;

  /**
   * False once its descriptor was closed for another file's sake. Linux may forget a failed
   * write-back of a file that nobody has open, and {@link #sync} then succeeds.
   */
  default boolean hasStayedOpen() {
    return true;
  }

  /** Cuts the file to a size not above its own. */
  void truncate(long sizeBytes) throws IOException;

  /**
   * Cuts and syncs. A failed sync may drop the cut for good, while the file still shows it. So a
   * zero byte is left behind the cut then, which gives the next attempt something to cut.
   */
  default void truncateDurably(long sizeBytes) throws IOException {
    boolean cuts = size() > sizeBytes;
    truncate(sizeBytes);
    try {
      sync();
    } catch (IOException e) {
      try {
        if (cuts) {
          write(sizeBytes, ByteBuffer.allocate(1));
        }
      } catch (IOException unmarked) {
        e.addSuppressed(unmarked);
      }
      throw e;
    }
  }

  /** One more owner; each owner closes once. */
  VolumeFile retain();

  @Override
  void close() throws IOException;
}
