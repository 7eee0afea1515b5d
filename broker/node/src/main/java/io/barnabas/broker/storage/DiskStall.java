package io.barnabas.broker.storage;

import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.election.Remainder;
import java.util.Optional;

/**
 * Tracks how long a log directory's probe has hung, and how much of a partition's ISR that is
 * worth. Confined to the home shard.
 */
final class DiskStall {
  /** With the time to notice the late write, a follower leaves within a second. */
  private static final long SHORT_MS = 200;

  /** A disk that is only slow must not leave its partition with a single replica. */
  private static final long LONG_MS = 1_200;

  /** Producers wait out a shorter stall more safely than they survive a leader change. */
  private static final long LASTING_MS = 5_000;

  /** By then the followers have fetched all that can still be read. */
  private static final long FAILED_MS = 30_000;

  private final long diskTimeoutMs;
  private final long failedMs;

  /** A timeout that the operator has set holds for every verdict. */
  private final long leastMs;

  private long stalledMs;
  private long previousMs;

  DiskStall(BrokerConfig config) {
    diskTimeoutMs = config.storage().diskTimeoutMs();
    failedMs = Math.max(FAILED_MS, config.replication().lagTimeMaxMs());
    leastMs = config.sets("log.disk.timeout.ms") ? diskTimeoutMs : 0;
  }

  /**
   * @param isHung whether a write has outlasted {@code log.disk.timeout.ms}, whatever the probe
   *     does
   */
  void extend(long ms, boolean isHung) {
    stalledMs = Math.max(stalledMs + ms, isHung ? diskTimeoutMs : 0);
  }

  /** Called when a probe has completed. */
  void end() {
    previousMs = stalledMs;
    stalledMs = 0;
  }

  long ms() {
    return stalledMs;
  }

  boolean isHung() {
    return stalledMs >= diskTimeoutMs;
  }

  boolean hasLasted() {
    return isHung() || stalledMs >= Math.max(LASTING_MS, leastMs);
  }

  /** What must remain of an ISR that a replica leaves now. Empty if it is too early to leave. */
  Optional<Remainder> remainder() {
    if (stalledMs < Math.max(SHORT_MS, leastMs)) {
      return Optional.empty();
    }
    if (!hasLasted() && stalledMs < Math.max(LONG_MS, 2 * previousMs)) {
      return Optional.of(Remainder.TWO);
    }
    return Optional.of(hasLasted() && stalledMs >= failedMs ? Remainder.ONE : Remainder.MINIMUM);
  }
}
