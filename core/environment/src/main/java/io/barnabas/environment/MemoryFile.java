package io.barnabas.environment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * A range of a file as it is or will be, in memory that is lent until every owner has closed it. So
 * what is not in its file yet goes the way of all that is. Any thread; nothing here blocks.
 */
public final class MemoryFile implements VolumeFile {
  private final Path path;
  private final long start;
  private final List<ByteBuffer> bytes;
  private final Consumer<MemoryFile> onClosed;
  private final Owners owners;
  private final Source source;
  private volatile boolean isPassedOver;

  private enum Source {
    LOCAL,
    CACHED,
    CACHED_AND_REUSED
  }

  /**
   * @param start position in the file of the first byte that is here
   * @param bytes from each buffer's position to its limit; only read
   * @param onClosed gives the memory back; runs on the thread of the last owner
   */
  public MemoryFile(Path path, long start, List<ByteBuffer> bytes, Runnable onClosed) {
    this(path, start, bytes, closed -> onClosed.run(), Source.LOCAL);
  }

  /**
   * For bytes of the remote cache: closing ends their being counted.
   *
   * @param isReused whether they may then be overwritten
   */
  public static MemoryFile ofCached(
      Path path, ByteBuffer bytes, boolean isReused, Consumer<MemoryFile> onClosed) {
    return new MemoryFile(
        path, 0, List.of(bytes), onClosed, isReused ? Source.CACHED_AND_REUSED : Source.CACHED);
  }

  private MemoryFile(
      Path path, long start, List<ByteBuffer> bytes, Consumer<MemoryFile> onClosed, Source source) {
    this.source = source;
    this.path = path;
    owners = new Owners(path);
    this.start = start;
    this.bytes = List.copyOf(bytes);
    this.onClosed = onClosed;
  }

  @Override
  public Path path() {
    return path;
  }

  @Override
  public long size() {
    return start + heldBytes();
  }

  /** Whether it is one buffer of the remote cache. */
  public boolean isCached() {
    return source != Source.LOCAL;
  }

  /** A range of cached bytes that may be read after the close, and keeps at most twice its size. */
  public ByteBuffer detach(long position, int sizeBytes) {
    ByteBuffer part = range(position, sizeBytes)[0];
    if (source == Source.CACHED && sizeBytes >= size() / 2) {
      return part;
    }
    // Unlike a new buffer, a copied array is not zeroed first.
    return part.hasArray()
        ? ByteBuffer.wrap(
            Arrays.copyOfRange(part.array(), part.arrayOffset(), part.arrayOffset() + sizeBytes))
        : ByteBuffer.allocate(sizeBytes).put(part).flip();
  }

  /** Tells the lender that the bytes are not sent this time, and will be asked for again. */
  public void passOver() {
    isPassedOver = true;
  }

  public boolean isPassedOver() {
    return isPassedOver;
  }

  /** How much of the file is here. */
  public long heldBytes() {
    return bytes.stream().mapToLong(ByteBuffer::remaining).sum();
  }

  /** What lies in a range that is all here, without copying it. */
  public ByteBuffer[] range(long position, int sizeBytes) {
    ByteBuffer[] range = new ByteBuffer[bytes.size()];
    int count = 0;
    long at = start;
    for (ByteBuffer part : bytes) {
      int from = Math.clamp(position - at, 0, part.remaining());
      int to = Math.clamp(position + sizeBytes - at, 0, part.remaining());
      if (from < to) {
        range[count++] = part.slice(part.position() + from, to - from);
      }
      at += part.remaining();
    }
    return Arrays.copyOf(range, count);
  }

  @Override
  public int read(ByteBuffer target, long position) {
    int copied = 0;
    long at = start;
    for (int i = 0; i < bytes.size() && target.hasRemaining(); i++) {
      ByteBuffer part = bytes.get(i);
      int from = Math.clamp(position - at, 0, part.remaining());
      int sizeBytes = Math.min(part.remaining() - from, target.remaining());
      target.put(target.position(), part, part.position() + from, sizeBytes);
      target.position(target.position() + sizeBytes);
      copied += sizeBytes;
      at += part.remaining();
    }
    return copied;
  }

  /** Empty outside of what is here. */
  @Override
  public ByteBuffer peek(long position, int maxBytes) {
    ByteBuffer[] range = position < start ? new ByteBuffer[0] : range(position, maxBytes);
    return range.length == 0 ? ByteBuffer.allocate(0) : range[0];
  }

  @Override
  public void write(long position, ByteBuffer... sources) {
    throw new NonWritableChannelException();
  }

  @Override
  public void sync() throws IOException {
    throw new NonWritableChannelException();
  }

  @Override
  public void truncate(long sizeBytes) {
    throw new NonWritableChannelException();
  }

  @Override
  public VolumeFile retain() {
    owners.add();
    return this;
  }

  @Override
  public void close() {
    if (owners.remove()) {
      onClosed.accept(this);
    }
  }
}
