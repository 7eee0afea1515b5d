package io.barnabas.network;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the log lines that peers can cause by connecting. Each host and each of its reasons has a
 * limit too, so that one client's retries do not hide another client's failure. Thread-safe.
 */
public final class PeerLogLimit {
  private static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(1);
  private static final int PER_REASON = 3;
  private static final int PER_HOST = 20;
  private static final int IN_TOTAL = 100;

  private record Cause(String host, String reason) {}

  // Only logged lines are counted here, which bounds both maps.
  private final Map<Cause, Integer> byCause = new HashMap<>();
  private final Map<String, Integer> byHost = new HashMap<>();
  private int logged;
  private long windowStartNs;
  private long suppressed;

  /** Returns the reason to log, with a note about suppressed lines; empty to log nothing. */
  public synchronized Optional<String> admit(
      @Nullable SocketAddress peer, String reason, long nowNs) {
    if (logged == 0 || nowNs - windowStartNs >= WINDOW_NS) {
      byCause.clear();
      byHost.clear();
      logged = 0;
      windowStartNs = nowNs;
    }
    Cause cause =
        new Cause(
            peer instanceof InetSocketAddress it ? String.valueOf(it.getAddress()) : "", reason);
    if (isExhausted(cause)) {
      suppressed++;
      return Optional.empty();
    }
    byCause.merge(cause, 1, Integer::sum);
    byHost.merge(cause.host(), 1, Integer::sum);
    logged++;
    String notes =
        (suppressed == 0 ? "" : " (earlier lines about connections suppressed: " + suppressed + ")")
            + (isExhausted(cause) ? " (more such lines are suppressed for up to a minute)" : "");
    suppressed = 0;
    return Optional.of(reason + notes);
  }

  private boolean isExhausted(Cause cause) {
    return logged >= IN_TOTAL
        || byHost.getOrDefault(cause.host(), 0) >= PER_HOST
        || byCause.getOrDefault(cause, 0) >= PER_REASON;
  }
}
