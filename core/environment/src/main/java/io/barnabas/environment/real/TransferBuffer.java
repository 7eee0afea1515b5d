package io.barnabas.environment.real;

import io.barnabas.environment.AlignedMemory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import org.slf4j.LoggerFactory;

/**
 * A thread's piece of direct memory between heap buffers and a file.
 *
 * <p>Small buffers are copied here and written with one call. So are all heap buffers, for which
 * the JDK would keep, in each thread, a direct buffer as large as the largest ever used. Larger
 * direct buffers are written without a copy.
 *
 * <p>Calls end at multiples of their size in the file. The page cache then takes each as one large
 * folio, which is cheaper to fill, to write back and to send than many small ones.
 */
final class TransferBuffer {
  private static final int CAPACITY_BYTES = 64 * 1024;
  private static final int LARGE_BYTES = 8 * 1024;
  private static final int MAX_CALL_BYTES = 256 * 1024;
  private static final ThreadLocal<TransferBuffer> OF_THREAD =
      ThreadLocal.withInitial(TransferBuffer::new);

  private final ByteBuffer buffer = AlignedMemory.allocate(CAPACITY_BYTES);

  /** Takes this thread's memory now, so that a later lack of it fails no disk work. */
  static void reserve() {
    try {
      OF_THREAD.get();
    } catch (OutOfMemoryError e) {
      LoggerFactory.getLogger(TransferBuffer.class)
          .warn("Out of direct memory: {}", e.getMessage());
    }
  }

  static TransferBuffer get() {
    return OF_THREAD.get();
  }

  /** The aligned memory, for use between two transfers. */
  ByteBuffer memory() {
    return buffer.clear();
  }

  int read(FileChannel channel, ByteBuffer target, long position) throws IOException {
    int start = target.position();
    while (target.hasRemaining()) {
      buffer.clear().limit(Math.min(CAPACITY_BYTES, target.remaining()));
      if (channel.read(buffer, position + target.position() - start) < 0) {
        break;
      }
      target.put(buffer.flip());
    }
    return target.position() - start;
  }

  /** Reads a range for nothing but the system's keeping it, to its end or that of the file. */
  void load(FileChannel channel, long position, int sizeBytes) throws IOException {
    long end = position + sizeBytes;
    long at = position;
    int readBytes = 0;
    while (at < end && readBytes >= 0) {
      buffer.clear().limit((int) Math.min(CAPACITY_BYTES, end - at));
      readBytes = channel.read(buffer, at);
      at += readBytes;
    }
  }

  void write(FileChannel channel, long position, ByteBuffer... sources) throws IOException {
    clearFor(position);
    long at = position;
    for (int next = 0; next < sources.length; ) {
      int end = next;
      long directBytes = 0;
      while (end < sources.length && sources[end].isDirect()) {
        directBytes += sources[end++].remaining();
      }
      if (directBytes >= Math.max(CAPACITY_BYTES, (long) LARGE_BYTES * (end - next))) {
        at = writeDirect(channel, flush(channel, at), Arrays.copyOfRange(sources, next, end));
        clearFor(at);
        next = end;
      } else {
        do {
          at = gather(channel, at, sources[next++]);
        } while (next < end);
      }
    }
    flush(channel, at);
  }

  private long gather(FileChannel channel, long position, ByteBuffer source) throws IOException {
    long at = position;
    while (source.hasRemaining()) {
      if (!buffer.hasRemaining()) {
        at = flush(channel, at);
      }
      int sizeBytes = Math.min(buffer.remaining(), source.remaining());
      buffer.put(buffer.position(), source, source.position(), sizeBytes);
      buffer.position(buffer.position() + sizeBytes);
      source.position(source.position() + sizeBytes);
    }
    return at;
  }

  /** Writes what was gathered; returns the position behind it. */
  private long flush(FileChannel channel, long position) throws IOException {
    long end = position;
    for (buffer.flip(); buffer.hasRemaining(); ) {
      end += channel.write(buffer, end);
    }
    clearFor(end);
    return end;
  }

  private void clearFor(long position) {
    buffer.clear().limit(toMultiple(position, CAPACITY_BYTES));
  }

  private static int toMultiple(long position, int stepBytes) {
    return (int) (stepBytes - position % stepBytes);
  }

  /** A gathering write needs the channel's own position, which no other call uses. */
  private static long writeDirect(FileChannel channel, long position, ByteBuffer[] sources)
      throws IOException {
    synchronized (channel) {
      channel.position(position);
      long at = position;
      for (int first = 0; first < sources.length; ) {
        int last = first;
        int roomBytes = toMultiple(at, MAX_CALL_BYTES);
        while (last < sources.length - 1 && sources[last].remaining() < roomBytes) {
          roomBytes -= sources[last++].remaining();
        }
        int limit = sources[last].limit();
        sources[last].limit(Math.min(limit, sources[last].position() + roomBytes));
        at += channel.write(sources, first, last - first + 1);
        sources[last].limit(limit);
        while (first < sources.length && !sources[first].hasRemaining()) {
          first++;
        }
      }
      return at;
    }
  }
}
