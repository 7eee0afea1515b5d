package io.barnabas.network;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Closes slow readers to keep a shard's connections within the {@link ResponseMemory}. Confined to
 * one shard.
 */
final class SlowReaders {
  private static final int LARGE_RESPONSE_BYTES = 64 * 1024;

  private final ResponseMemory memory;

  /**
   * The unsent bytes of each connection. The connection that has been behind the longest comes
   * first.
   */
  private final Map<NettyConnection, Long> backlogs = new LinkedHashMap<>();

  private long shardBytes;

  SlowReaders(ResponseMemory memory) {
    this.memory = memory;
  }

  boolean isMemoryShort() {
    return memory.isShort();
  }

  /**
   * Records a connection's backlog, and closes other connections while the memory limit is
   * exceeded.
   */
  void holds(NettyConnection connection, long bytes) {
    long growth = record(connection, bytes);
    // A single response may exceed the whole limit, but pipelined responses must not pile up behind
    // it.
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

  /**
   * Chooses a connection to close, skipping those with small backlogs. Never chooses {@code
   * newest}, so that a response of any size can be sent.
   */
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
