package io.barnabas.http;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Bounds the connections of a server, in all and by address. Event loop only.
 *
 * <p>A connection beyond the bounds enters a reserve, where it gets one response. A quarter of the
 * reserve runs ordinary requests, and a sixteenth each probe. The rest waits for headers, and makes
 * room for newcomers. So no client keeps a probe out, and no kept-alive connection is dropped.
 */
final class ConnectionTable {
  private static final String ORDINARY = "";

  private final ServerLimits limits;
  private final Site site;
  private final Set<String> probes;

  private final Set<Connection> kept = new HashSet<>();
  private final Map<InetAddress, Integer> keptByAddress = new HashMap<>();

  /** Those of the reserve that run no request, the oldest first. */
  private final SequencedSet<Connection> waiting = new LinkedHashSet<>();

  /** The others of the reserve, each with its probe's path or {@link #ORDINARY}. */
  private final Map<Connection, String> running = new HashMap<>();

  private final Set<Connection> withLargeHeaders = new HashSet<>();

  enum Admission {
    KEPT_ALIVE,
    ONCE,
    REFUSED
  }

  ConnectionTable(ServerLimits limits, Site site, Set<String> probes) {
    this.limits = limits;
    this.site = site;
    this.probes = probes;
  }

  void add(Connection connection) {
    if (!keep(connection)) {
      waiting.add(connection);
      if (waiting.size() + running.size() > limits.reserve()) {
        Connection oldest =
            waiting.stream()
                .filter(it -> it != connection && it.peer().equals(connection.peer()))
                .findFirst()
                .orElseGet(waiting::getFirst);
        waiting.remove(oldest);
        oldest.abort();
      }
    }
  }

  private boolean keep(Connection connection) {
    InetAddress peer = connection.peer();
    if (kept.size() >= limits.connections()
        || (keptByAddress.getOrDefault(peer, 0) >= limits.connectionsPerAddress()
            && !site.trusts(peer))) {
      return false;
    }
    kept.add(connection);
    keptByAddress.merge(peer, 1, Integer::sum);
    return true;
  }

  /** Decides on a request whose headers have come. */
  Admission admit(Connection connection, String path) {
    if (kept.contains(connection) || keep(connection)) {
      waiting.remove(connection);
      return Admission.KEPT_ALIVE;
    }
    String kind = probes.contains(path) ? path : ORDINARY;
    int most = limits.reserve() / (kind.equals(ORDINARY) ? 4 : 16);
    if (running.values().stream().filter(kind::equals).count() >= most) {
      return Admission.REFUSED;
    }
    waiting.remove(connection);
    running.put(connection, kind);
    return Admission.ONCE;
  }

  /** Its handler has returned. */
  void served(Connection connection) {
    if (running.remove(connection) != null) {
      waiting.add(connection);
    }
  }

  /** The decoder keeps a buffer as large as the longest line, so only some may send long ones. */
  boolean admitLargeHeaders(Connection connection) {
    if (withLargeHeaders.size() <= limits.connections() / 8) {
      withLargeHeaders.add(connection);
    }
    return withLargeHeaders.contains(connection);
  }

  /** Once it is closed and its handler has returned: abandoned requests count until then. */
  void remove(Connection connection) {
    if (kept.remove(connection)) {
      keptByAddress.computeIfPresent(connection.peer(), (_, count) -> count > 1 ? count - 1 : null);
    }
    waiting.remove(connection);
    running.remove(connection);
    withLargeHeaders.remove(connection);
  }
}
