package io.barnabas.console.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.zip.Deflater;

/** Encodes a {@link LagBlock}, and downsamples each group until it fits its share of the block. */
final class LagBlockWriter {
  /** What a block's times and lags may take, unless the groups' extremes alone take more. */
  private static final int VALUE_BYTES = 16 * 1024;

  /** If a group has no room for this many points, its partitions are summed by topic. */
  private static final int MIN_DETAILED_POINTS = 12;

  private static final int TIME_BYTES = 4;
  private static final int MAX_NUMBER_BYTES = 10;

  private ByteBuffer out = ByteBuffer.allocate(1024);

  /**
   * @param pointsOf returns at least one point, sorted by time; called once per group, in order
   */
  byte[] write(
      Tier tier, long endMs, SortedSet<String> groups, Function<String, List<LagPoint>> pointsOf) {
    out.clear();
    for (String group : groups) {
      text(group);
      reserve(Integer.BYTES);
      int start = out.putInt(0).position();
      points(fit(pointsOf.apply(group), tier, VALUE_BYTES / groups.size()), endMs);
      out.putInt(start - Integer.BYTES, out.position() - start);
    }
    return compress();
  }

  private static List<LagPoint> fit(List<LagPoint> all, Tier tier, int maxBytes) {
    List<LagPoint> points = all.size() == 1 ? all : Downsampling.toStep(all, tier.stepMs);
    if (bytesOf(points) * Math.min(points.size(), MIN_DETAILED_POINTS) / points.size() > maxBytes) {
      points = points.stream().map(LagPoint::summedByTopic).toList();
    }
    List<LagPoint> kept = points;
    for (int steps = points.size() / 2; bytesOf(kept) > maxBytes; steps = steps * 2 / 3) {
      if (steps == 0) {
        return Downsampling.extremes(points);
      }
      kept = Downsampling.toStep(points, Math.ceilDiv(tier.windowMs, steps));
    }
    return kept;
  }

  private static long bytesOf(List<LagPoint> points) {
    long bytes = 0;
    for (LagPoint point : points) {
      bytes += TIME_BYTES;
      for (LagPoint.Topic topic : point.topics()) {
        bytes += sizeOf(topic.lagMs());
        for (long messages : topic.messages()) {
          bytes += sizeOf(messages);
        }
      }
    }
    return bytes;
  }

  private static int sizeOf(long number) {
    return Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(number | 1), 7);
  }

  private void points(List<LagPoint> points, long endMs) {
    for (int i = 0; i < points.size(); i++) {
      LagPoint point = points.get(i);
      boolean hasLayout = i == 0 || !point.hasPartitionsOf(points.get(i - 1));
      number(2 * (endMs - point.atMs()) + (hasLayout ? 1 : 0));
      if (hasLayout) {
        layout(point);
      }
      for (LagPoint.Topic topic : point.topics()) {
        number(topic.lagMs());
        for (long messages : topic.messages()) {
          number(messages);
        }
      }
    }
  }

  private void layout(LagPoint point) {
    number(point.topics().size());
    for (LagPoint.Topic topic : point.topics()) {
      text(topic.name());
      number(topic.partitions().length);
      for (int partition : topic.partitions()) {
        number(partition + 1L);
      }
    }
  }

  private void text(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    number(bytes.length);
    reserve(bytes.length);
    out.put(bytes);
  }

  private void number(long value) {
    reserve(MAX_NUMBER_BYTES);
    long rest = value;
    for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
      out.put((byte) (rest | 0x80));
    }
    out.put((byte) rest);
  }

  private void reserve(int bytes) {
    if (out.remaining() < bytes) {
      out = ByteBuffer.allocate(2 * out.capacity() + bytes).put(out.flip());
    }
  }

  /** Compresses into the space behind the content, so that one buffer serves all blocks. */
  private byte[] compress() {
    int size = out.position();
    reserve(Integer.BYTES);
    out.putInt(size);
    try (Deflater deflater = new Deflater(Deflater.BEST_SPEED)) {
      deflater.setInput(out.array(), 0, size);
      deflater.finish();
      while (!deflater.finished()) {
        reserve(1);
        int _ = deflater.deflate(out);
      }
    }
    return Arrays.copyOfRange(out.array(), size, out.position());
  }
}
