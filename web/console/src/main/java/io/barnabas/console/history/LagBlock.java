package io.barnabas.console.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * A cursor over a stored block, which holds the points of some groups in one window of time.
 *
 * <pre>
 * block  = int32(uncompressed size) zlib(group*)      groups are sorted by name
 * group  = text(name) int32(size of the points) point*
 * point  = number(2 * ms before the block's end + (layout follows ? 1 : 0)) [layout] values
 * layout = number(topics) (text(topic) number(partitions) number(partition + 1)*)*
 * values = for each topic: number(time lag in ms) number(lag of a partition)*
 * </pre>
 *
 * A number is an unsigned varint, and a text is its size and its UTF-8 bytes. A point without a
 * layout has that of the previous point.
 */
final class LagBlock {
  /** Deflate never shrinks its input by more than this factor. */
  private static final long MAX_RATIO = 1_032;

  private final long endMs;
  private final ByteBuffer in;

  LagBlock(long endMs, byte[] stored) throws DataFormatException {
    int size = stored.length < Integer.BYTES ? -1 : ByteBuffer.wrap(stored).getInt();
    if (size < 0 || size > stored.length * MAX_RATIO) {
      throw new DataFormatException("invalid size " + size);
    }
    this.endMs = endMs;
    this.in = ByteBuffer.allocate(size);
    try (Inflater inflater = new Inflater()) {
      inflater.setInput(stored, Integer.BYTES, stored.length - Integer.BYTES);
      if (inflater.inflate(in.array()) != size || !inflater.finished()) {
        throw new DataFormatException("the content does not have the stated size");
      }
    }
  }

  /** Lists the groups. Must be called before {@link #read}. */
  List<String> groups() {
    List<String> groups = new ArrayList<>();
    while (in.hasRemaining()) {
      groups.add(text());
      in.position(endOfPoints());
    }
    in.rewind();
    return groups;
  }

  /** Adds a group's points to the list. Groups must be read in the order of their names. */
  void read(String group, List<LagPoint> points) {
    while (in.hasRemaining()) {
      int start = in.position();
      int order = text().compareTo(group);
      if (order > 0) {
        in.position(start);
        return;
      }
      int end = endOfPoints();
      if (order == 0) {
        readPoints(end, points);
        return;
      }
      in.position(end);
    }
  }

  private int endOfPoints() {
    int size = in.getInt();
    return in.position() + size;
  }

  private void readPoints(int end, List<LagPoint> points) {
    String[] names = {};
    int[][] partitions = {};
    while (in.position() < end) {
      long head = number();
      if ((head & 1) == 1) {
        names = new String[(int) number()];
        partitions = new int[names.length][];
        for (int topic = 0; topic < names.length; topic++) {
          names[topic] = text();
          partitions[topic] = partitions();
        }
      }
      List<LagPoint.Topic> topics = new ArrayList<>(names.length);
      for (int topic = 0; topic < names.length; topic++) {
        topics.add(values(names[topic], partitions[topic]));
      }
      points.add(new LagPoint(endMs - (head >> 1), topics));
    }
  }

  private int[] partitions() {
    int[] partitions = new int[(int) number()];
    for (int i = 0; i < partitions.length; i++) {
      partitions[i] = (int) number() - 1;
    }
    return partitions;
  }

  private LagPoint.Topic values(String topic, int[] partitions) {
    long lagMs = number();
    long[] messages = new long[partitions.length];
    for (int i = 0; i < messages.length; i++) {
      messages[i] = number();
    }
    return new LagPoint.Topic(topic, partitions, messages, lagMs);
  }

  private String text() {
    int size = (int) number();
    in.position(in.position() + size);
    return new String(in.array(), in.position() - size, size, UTF_8);
  }

  private long number() {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.get();
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }
}
