package io.barnabas.log.producer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The producer states of a log, sorted by id and packed into about 20 bytes each. A page is a
 * sequence of entries, each starting with its size and producer id. Pages are immutable, so copying
 * the table for another thread costs one reference per page.
 */
public final class ProducerTable implements Iterable<ProducerState> {
  private static final int MAX_PAGE_BYTES = 512;

  /** An array's header and padding, and the reference to it. */
  private static final int PAGE_OVERHEAD_BYTES = 28;

  private final List<byte[]> pages;
  private long heapBytes;
  private int size;

  ProducerTable() {
    pages = new ArrayList<>(0);
  }

  ProducerTable(ProducerTable other) {
    pages = new ArrayList<>(other.pages);
    heapBytes = other.heapBytes;
    size = other.size;
  }

  int size() {
    return size;
  }

  long heapBytes() {
    return heapBytes;
  }

  /** A copy of the producer's state, null if it is unknown. */
  public @Nullable ProducerState get(long producerId) {
    if (pages.isEmpty()) {
      return null;
    }
    byte[] page = pages.get(pageOf(producerId));
    int at = placeOf(page, producerId);
    return at < page.length && idAt(page, at) == producerId ? unpack(page, at) : null;
  }

  void put(ProducerState state) {
    if (pages.isEmpty()) {
      pages.add(new byte[0]);
      heapBytes += PAGE_OVERHEAD_BYTES;
    }
    int index = pageOf(state.producerId());
    byte[] old = pages.get(index);
    int start = placeOf(old, state.producerId());
    int end =
        start < old.length && idAt(old, start) == state.producerId() ? after(old, start) : start;
    ByteBuffer entry = state.pack();
    byte[] page = new byte[old.length - (end - start) + 1 + entry.limit()];
    ByteBuffer.wrap(page)
        .put(old, 0, start)
        .put((byte) entry.limit())
        .put(entry)
        .put(old, end, old.length - end);
    pages.set(index, page);
    size += start == end ? 1 : 0;
    heapBytes += page.length - old.length;
    if (page.length > MAX_PAGE_BYTES) {
      split(index, page);
    }
  }

  private void split(int index, byte[] page) {
    int middle = 0;
    while (middle < page.length / 2) {
      middle = after(page, middle);
    }
    pages.set(index, Arrays.copyOf(page, middle));
    pages.add(index + 1, Arrays.copyOfRange(page, middle, page.length));
    heapBytes += PAGE_OVERHEAD_BYTES;
  }

  void removeIf(Predicate<ProducerState> isRemoved) {
    pages.replaceAll(page -> without(page, isRemoved));
    pages.removeIf(page -> page.length == 0);
    heapBytes = pages.stream().mapToLong(page -> page.length + PAGE_OVERHEAD_BYTES).sum();
  }

  private byte[] without(byte[] page, Predicate<ProducerState> isRemoved) {
    ByteBuffer kept = ByteBuffer.allocate(page.length);
    for (int at = 0; at < page.length; at = after(page, at)) {
      if (isRemoved.test(unpack(page, at))) {
        size--;
      } else {
        kept.put(page, at, after(page, at) - at);
      }
    }
    return kept.hasRemaining() ? Arrays.copyOf(kept.array(), kept.position()) : page;
  }

  Stream<ProducerState> stream() {
    return pages.stream()
        .flatMap(
            page ->
                IntStream.iterate(0, at -> at < page.length, at -> after(page, at))
                    .mapToObj(at -> unpack(page, at)));
  }

  @Override
  public Iterator<ProducerState> iterator() {
    return stream().iterator();
  }

  private int pageOf(long producerId) {
    int low = 0;
    int high = pages.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (idAt(pages.get(middle), 0) <= producerId) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** Where the producer's entry is or would go. */
  private static int placeOf(byte[] page, long producerId) {
    int at = 0;
    while (at < page.length && idAt(page, at) < producerId) {
      at = after(page, at);
    }
    return at;
  }

  private static int after(byte[] page, int at) {
    return at + 1 + Byte.toUnsignedInt(page[at]);
  }

  private static long idAt(byte[] page, int at) {
    long id = 0;
    for (int i = 0; ; i++) {
      byte group = page[at + 1 + i];
      id |= (group & 0x7fL) << (7 * i);
      if (group >= 0) {
        return id;
      }
    }
  }

  private static ProducerState unpack(byte[] page, int at) {
    return ProducerState.unpack(ByteBuffer.wrap(page, at + 1, Byte.toUnsignedInt(page[at])));
  }
}
