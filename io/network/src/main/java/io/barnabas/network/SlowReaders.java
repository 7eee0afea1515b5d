package io.barnabas.network;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps the connections of one shard within the {@link ResponseMemory}. One shard. */
final class SlowReaders {
  private static final int LARGE_RESPONSE_BYTES = 64 * 1024;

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
    long growth = record(connection, bytes);
    // One response may exceed all the memory, but those of pipelined requests must not follow it.
    if (growth > LARGE_RESPONSE_BYTES && bytes - growth > memory.maxBytes()) {
      evict(connection);
    }
    while (growth > 0 && memory.isExceeded()) {
      NettyConnection slowest = slowestBeside(connection);
      if (slowest == null) {
        return;
      }
      evict(slowest);
    }
  }

  private void evict(NettyConnection connection) {
    record(connection, 0);
    connection.evict("it is slow to read its responses, and others need the memory");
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
