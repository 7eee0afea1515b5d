package io.barnabas.broker.storage;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Clock;
import io.barnabas.environment.EarlyVerdict;
import io.barnabas.metadata.election.Remainder;
import java.util.Optional;

/**
 * Tracks how long a log directory's probe has hung, and how much of a partition's ISR that is
 * worth. Confined to the home shard.
 */
final class DiskStall {
  /** With the time to notice the late write, a replica leaves within a second. */
  private static final long SHORT_STALL_MS = 200;

  /** From here on, a replica leaves at once, whatever the last stalls were. */
  private static final long MAX_SHORT_STALL_MS = 600;

  /** A disk that is only slow must not leave its partition with a single replica. */
  private static final long LONG_STALL_MS = 1_200;

  private final EarlyVerdict shortStall;
  private final EarlyVerdict longStall;
  private final long diskTimeoutMs;
  private final long maxLagMs;
  private long stalledMs;

  DiskStall(Clock clock, BrokerConfig config) {
    diskTimeoutMs = config.storage().diskTimeoutMs();
    maxLagMs = config.replication().lagTimeMaxMs();
    long leastMs = config.sets("log.disk.timeout.ms") ? diskTimeoutMs : 0;
    shortStall =
        new EarlyVerdict(
            clock, Math.max(SHORT_STALL_MS, leastMs), Math.max(MAX_SHORT_STALL_MS, leastMs));
    longStall = new EarlyVerdict(clock, Math.max(LONG_STALL_MS, leastMs), diskTimeoutMs);
  }

  /**
   * @param isHung whether a write has outlasted {@code log.disk.timeout.ms}, whatever the probe
   *     does
   */
  void extend(long ms, boolean isHung) {
    stalledMs = Math.max(stalledMs + ms, isHung ? diskTimeoutMs : 0);
  }

  boolean isHung() {
    return stalledMs >= diskTimeoutMs;
  }

  void end() {
    shortStall.onRecovery(stalledMs);
    longStall.onRecovery(stalledMs);
    stalledMs = 0;
  }

  void onJudgeInDoubt() {
    shortStall.onJudgeInDoubt();
    longStall.onJudgeInDoubt();
  }

  long ms() {
    return stalledMs;
  }

  /** What must remain of an ISR that a replica leaves now. Empty if it is too early to leave. */
  Optional<Remainder> remainder() {
    if (stalledMs < shortStall.timeoutMs()) {
      return Optional.empty();
    }
    if (stalledMs < longStall.timeoutMs()) {
      return Optional.of(Remainder.TWO);
    }
    return Optional.of(stalledMs < maxLagMs ? Remainder.MINIMUM : Remainder.ONE);
  }
}
