package io.barnabas.log.journal;

import io.barnabas.protocol.primitive.Varint;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A log's journaled appends, packed into about 12 bytes each because a journal may hold millions.
 * They are delta-encoded in blocks, which are unpacked one at a time.
 */
final class PackedAppends extends AbstractList<RecoveredAppend> {
  private static final int BLOCK_APPENDS = 128;
  private static final int FIELDS = 8;
  private static final int MAX_FIELD_BYTES = 10;

  private final List<Path> files = new ArrayList<>(1);
  private final List<byte[]> blocks = new ArrayList<>(1);
  private @Nullable RecoveredAppend last;
  private int size;

  @Override
  public int size() {
    return size;
  }

  @Override
  public RecoveredAppend get(int index) {
    Objects.checkIndex(index, size);
    return last != null && index == size - 1
        ? last
        : unpack(blocks.get(index / BLOCK_APPENDS)).get(index % BLOCK_APPENDS);
  }

  @Override
  public Iterator<RecoveredAppend> iterator() {
    return size <= 1
        ? super.iterator()
        : blocks.stream().flatMap(block -> unpack(block).stream()).iterator();
  }

  @Override
  public boolean add(RecoveredAppend append) {
    boolean beginsBlock = size % BLOCK_APPENDS == 0;
    long[] before = beginsBlock ? new long[FIELDS] : fields(getLast());
    byte[] block = beginsBlock ? new byte[0] : blocks.removeLast();
    ByteBuffer grown = ByteBuffer.allocate(block.length + FIELDS * MAX_FIELD_BYTES).put(block);
    long[] fields = fields(append);
    for (int i = 0; i < FIELDS; i++) {
      Varint.writeSignedLong(grown, fields[i] - before[i]);
    }
    blocks.add(Arrays.copyOf(grown.array(), grown.position()));
    last = append;
    size++;
    return true;
  }

  /** Removes everything at or after the offset. */
  void truncateTo(long offset) {
    while (size > 0 && getLast().span().nextOffset() > offset) {
      List<RecoveredAppend> block = unpack(blocks.removeLast());
      size -= block.size();
      last = null;
      block.stream()
          .filter(it -> it.span().baseOffset() < offset)
          .forEach(it -> add(it.upTo(offset)));
    }
  }

  private long[] fields(RecoveredAppend append) {
    if (!files.contains(append.file())) {
      files.add(append.file());
    }
    JournalSpan span = append.span();
    return new long[] {
      files.indexOf(append.file()),
      append.position(),
      append.sizeBytes(),
      span.segmentBaseOffset(),
      span.baseOffset(),
      span.nextOffset(),
      span.durableOffset(),
      span.recoveryPoint()
    };
  }

  private List<RecoveredAppend> unpack(byte[] block) {
    List<RecoveredAppend> appends = new ArrayList<>();
    long[] fields = new long[FIELDS];
    for (ByteBuffer bytes = ByteBuffer.wrap(block); bytes.hasRemaining(); ) {
      for (int i = 0; i < FIELDS; i++) {
        fields[i] += Varint.readSignedLong(bytes);
      }
      JournalSpan span = new JournalSpan(fields[3], fields[4], fields[5], fields[6], fields[7]);
      appends.add(
          new RecoveredAppend(files.get((int) fields[0]), fields[1], (int) fields[2], span));
    }
    return appends;
  }
}
