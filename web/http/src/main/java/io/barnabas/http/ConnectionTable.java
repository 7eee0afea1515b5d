package io.barnabas.http;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Limits a server's connections, in total and per address. Confined to the event loop.
 *
 * <p>A connection over the limits enters a reserve, where it gets one response. Ordinary requests
 * may use a quarter of the reserve, and each probe path a sixteenth. The other reserve connections
 * wait for headers, and are closed to make room for new ones. This way no client can lock out a
 * probe, and no keep-alive connection is dropped.
 */
final class ConnectionTable {
  private static final String ORDINARY = "";

  private final ServerLimits limits;
  private final Site site;
  private final Set<String> probes;

  private final Set<Connection> kept = new HashSet<>();
  private final Map<InetAddress, Integer> keptByAddress = new HashMap<>();

  /** The reserve connections that are not running a request, oldest first. */
  private final SequencedSet<Connection> waiting = new LinkedHashSet<>();

  /**
   * The reserve connections that are running a request, each with its probe path or {@link
   * #ORDINARY}.
   */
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

  /** Decides whether to admit a request whose headers have arrived. */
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

  /** Called when the connection's handler has returned. */
  void served(Connection connection) {
    if (running.remove(connection) != null) {
      waiting.add(connection);
    }
  }

  /**
   * Limits how many connections may send large headers, because each decoder keeps a buffer as
   * large as its longest line.
   */
  boolean admitLargeHeaders(Connection connection) {
    if (withLargeHeaders.size() <= limits.connections() / 8) {
      withLargeHeaders.add(connection);
    }
    return withLargeHeaders.contains(connection);
  }

  /**
   * Called once the connection is closed and its handler has returned, so abandoned requests count
   * until they finish.
   */
  void remove(Connection connection) {
    if (kept.remove(connection)) {
      keptByAddress.computeIfPresent(connection.peer(), (_, count) -> count > 1 ? count - 1 : null);
    }
    waiting.remove(connection);
    running.remove(connection);
    withLargeHeaders.remove(connection);
  }
}
