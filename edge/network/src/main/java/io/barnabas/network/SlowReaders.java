package io.barnabas.network;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps the connections of one shard within the {@link ResponseMemory}. One shard. */
final class SlowReaders {
  private final ResponseMemory memory;

  /** Who has been behind for longest comes first. */
  private final Map<NettyConnection, Long> backlogs = new LinkedHashMap<>();

  private long shardBytes;

  SlowReaders(ResponseMemory memory) {
    this.memory = memory;
  }

  boolean isMemoryShort() {
    return memory.isShort();
  }

  /** Notes a connection's backlog, and closes others while there is no room for it. */
  void holds(NettyConnection connection, long bytes) {
    boolean hasGrown = record(connection, bytes) > 0;
    while (hasGrown && memory.isExceeded()) {
      NettyConnection slowest = slowestBeside(connection);
      if (slowest == null) {
        return;
      }
      record(slowest, 0);
      slowest.evict("it is slow to read its responses, and others need the memory");
    }
  }

  private long record(NettyConnection connection, long bytes) {
    Long before = bytes == 0 ? backlogs.remove(connection) : backlogs.put(connection, bytes);
    long change = bytes - (before == null ? 0 : before);
    shardBytes += change;
    memory.add(change);
    return change;
  }

  /** Spares those who hold little. The newest stays, so that a response of any size can be sent. */
  private @Nullable NettyConnection slowestBeside(NettyConnection newest) {
    long leastBytes = shardBytes / Math.max(1, backlogs.size()) / 2;
    for (Map.Entry<NettyConnection, Long> backlog : backlogs.entrySet()) {
      if (backlog.getKey() != newest && backlog.getValue() >= leastBytes) {
        return backlog.getKey();
      }
    }
    return null;
  }
}
