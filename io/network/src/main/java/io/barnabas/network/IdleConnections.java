package io.barnabas.network;

import java.util.LinkedHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which connection to close to make room for a new one. Confined to the accepting shard.
 */
final class IdleConnections {
  /** Sampling keeps a choice cheap however many connections there are. */
  private static final int SAMPLE = 256;

  /**
   * Up to this many connections that have sent nothing yet are assumed to be clients that are
   * starting.
   */
  private static final int STARTING = 32;

  private final LinkedHashSet<ConnectionSlot> all = new LinkedHashSet<>();
  private final LinkedHashSet<ConnectionSlot> unused = new LinkedHashSet<>();

  void add(ConnectionSlot slot) {
    all.add(slot);
    unused.add(slot);
  }

  void remove(ConnectionSlot slot) {
    all.remove(slot);
    unused.remove(slot);
  }

  /**
   * Returns a connection that never sent a request, or else the least recently used one of a
   * sample. Returns null if none has been idle long enough.
   */
  @Nullable ConnectionSlot choose(long minIdleNs, long nowNs) {
    while (!unused.isEmpty() && unused.getFirst().wasUsed()) {
      unused.removeFirst();
    }
    if (!unused.isEmpty()
        && (unused.size() > STARTING || unused.getFirst().idleNs(nowNs) >= minIdleNs)) {
      return unused.getFirst();
    }
    ConnectionSlot idlest = null;
    for (int left = Math.min(SAMPLE, all.size()); left > 0; left--) {
      ConnectionSlot next = all.getFirst();
      all.addLast(next);
      if (idlest == null || next.idleNs(nowNs) > idlest.idleNs(nowNs)) {
        idlest = next;
      }
    }
    return idlest != null && idlest.idleNs(nowNs) >= minIdleNs ? idlest : null;
  }
}
