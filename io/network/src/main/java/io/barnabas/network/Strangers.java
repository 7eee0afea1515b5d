package io.barnabas.network;

import io.barnabas.environment.Connection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits the memory that half frames of those hold who have not logged in. Else they could use up
 * all that requests may have, and nobody would be read any more. One shard.
 */
final class Strangers {
  private final long maxBytes;

  /** Who has held memory for longest comes first. An honest login holds it for a moment. */
  private final LinkedHashMap<Connection, Long> holders = new LinkedHashMap<>();

  private long heldBytes;

  Strangers(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Notes what one holds now, and closes connections until there is room for it. */
  void holds(Connection connection, long bytes) {
    Long before = bytes == 0 ? holders.remove(connection) : holders.put(connection, bytes);
    heldBytes += bytes - (before == null ? 0 : before);
    while (heldBytes > maxBytes) {
      Map.Entry<Connection, Long> longest = holders.pollFirstEntry();
      heldBytes -= longest.getValue();
      longest.getKey().close("it has not finished authentication, and others need the memory");
    }
  }
}
