package io.barnabas.broker.space;

import io.barnabas.log.TopicPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.ToLongFunction;

/**
 * Chooses the segments that a node gives up to stay within its size: those that lose least, and of
 * these the oldest in the largest partition of the largest topic.
 */
final class DeletionPlan {
  /** What is lost with a segment, the least first. */
  enum Loss {
    /** The bucket has it. */
    NONE,
    READ,
    UNREAD
  }

  /** A committed segment. */
  record Piece(long endOffset, long bytes) {}

  /**
   * A log that may be shortened.
   *
   * @param pieces the oldest first
   * @param offloadableOffset below it the bucket has the records
   * @param isTiered whether the records above that offset must stay
   */
  record Log(
      TopicPartition partition, List<Piece> pieces, long offloadableOffset, boolean isTiered) {}

  /** What goes from one log, with the worst loss. */
  record Cut(long endOffset, long bytes, Loss loss) {}

  private static final class Rest {
    private final Log log;
    private final long readOffset;
    private int taken;
    private long bytes;

    Rest(Log log, long readOffset) {
      this.log = log;
      this.readOffset = readOffset;
      bytes = log.pieces().stream().mapToLong(Piece::bytes).sum();
    }

    boolean offers(Loss loss) {
      if (taken == log.pieces().size()) {
        return false;
      }
      Piece next = log.pieces().get(taken);
      return switch (loss) {
        case NONE -> next.endOffset() <= log.offloadableOffset();
        case READ -> !log.isTiered() && next.endOffset() <= readOffset;
        case UNREAD -> !log.isTiered();
      };
    }
  }

  private static final class Topic {
    private final List<Rest> logs = new ArrayList<>();
    private final Queue<Rest> offering =
        new PriorityQueue<>(Comparator.comparingLong(it -> -it.bytes));
    private long bytes;
  }

  private DeletionPlan() {}

  /**
   * @param readOffsets below which every group has read a partition
   * @param keptBytes what the logs without a bucket keep together, however much the others hold
   */
  static Map<TopicPartition, Cut> of(
      List<Log> logs,
      ToLongFunction<TopicPartition> readOffsets,
      long excessBytes,
      long keptBytes) {
    long spareBytes = -keptBytes;
    Map<String, Topic> topics = new LinkedHashMap<>();
    for (Log log : logs) {
      Rest rest = new Rest(log, readOffsets.applyAsLong(log.partition()));
      Topic topic = topics.computeIfAbsent(log.partition().topic(), _ -> new Topic());
      topic.logs.add(rest);
      topic.bytes += rest.bytes;
      spareBytes += log.isTiered() ? 0 : rest.bytes;
    }
    Map<TopicPartition, Cut> cuts = new LinkedHashMap<>();
    long leftBytes = excessBytes;
    for (Loss loss : Loss.values()) {
      leftBytes = loss == Loss.NONE ? leftBytes : Math.min(leftBytes, spareBytes);
      Queue<Topic> largest = new PriorityQueue<>(Comparator.comparingLong(it -> -it.bytes));
      for (Topic topic : topics.values()) {
        topic.offering.clear();
        topic.logs.stream().filter(it -> it.offers(loss)).forEach(topic.offering::add);
        largest.add(topic);
      }
      while (leftBytes > 0 && !largest.isEmpty()) {
        Topic topic = largest.remove();
        if (!topic.offering.isEmpty()) {
          leftBytes -= takeFrom(topic, loss, cuts);
          largest.add(topic);
        }
      }
    }
    return cuts;
  }

  private static long takeFrom(Topic topic, Loss loss, Map<TopicPartition, Cut> cuts) {
    Rest rest = topic.offering.remove();
    Piece piece = rest.log.pieces().get(rest.taken++);
    rest.bytes -= piece.bytes();
    topic.bytes -= piece.bytes();
    if (rest.offers(loss)) {
      topic.offering.add(rest);
    }
    cuts.merge(
        rest.log.partition(),
        new Cut(piece.endOffset(), piece.bytes(), loss),
        (before, now) -> new Cut(now.endOffset(), before.bytes() + now.bytes(), loss));
    return piece.bytes();
  }
}
