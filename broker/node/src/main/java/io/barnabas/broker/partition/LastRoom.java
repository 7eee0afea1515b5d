package io.barnabas.broker.partition;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Divides the last room of a log directory: a topic may grow until it has taken as much as is left.
 * So a topic that floods the disk stops halfway, and the others go on. One instance lasts while the
 * directory is short of space. Any thread.
 */
final class LastRoom {
  private final Map<String, AtomicLong> growthBytes = new ConcurrentHashMap<>();
  private final Set<String> refused = ConcurrentHashMap.newKeySet();

  /** One partition's part of its topic's growth. Confined to the partition's shard. */
  final class Claim {
    private final String topic;
    private final AtomicLong ofTopic;
    private final long firstBytes;
    private long countedBytes;

    Claim(String topic, long sizeBytes) {
      this.topic = topic;
      ofTopic = growthBytes.computeIfAbsent(topic, _ -> new AtomicLong());
      firstBytes = sizeBytes;
      countedBytes = sizeBytes;
    }

    boolean isOf(LastRoom room) {
      return room == LastRoom.this;
    }

    /** What the topic may still take, given the partition's size and the directory's room. */
    long roomBytes(long sizeBytes, long leftBytes) {
      long growth = ofTopic.addAndGet(sizeBytes - countedBytes);
      countedBytes = sizeBytes;
      return Math.max(0, leftBytes - Math.max(0, growth));
    }

    /** Notes whether an append of the topic was refused for its own growth. */
    void noteRefused(boolean isRefused) {
      if (isRefused) {
        refused.add(topic);
      } else if (!refused.isEmpty()) {
        refused.remove(topic);
      }
    }

    /** The partition has left the directory. */
    void end() {
      ofTopic.addAndGet(firstBytes - countedBytes);
      refused.remove(topic);
    }
  }

  boolean isUnused() {
    return growthBytes.isEmpty();
  }

  List<String> refusedTopics() {
    return refused.stream().sorted().toList();
  }
}
