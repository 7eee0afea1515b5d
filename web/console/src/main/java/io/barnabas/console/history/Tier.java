package io.barnabas.console.history;

import java.time.Duration;

/** The resolution of the lag history at each age. */
enum Tier {
  SAMPLE(Duration.ofMillis(1), Duration.ZERO, Duration.ofMillis(1)),
  RECENT(Duration.ofMinutes(5), Duration.ZERO, Duration.ofMillis(1)),
  DAY(Duration.ofHours(1), Duration.ofHours(1), Duration.ofMinutes(5)),
  WEEK(Duration.ofHours(6), Duration.ofDays(1), Duration.ofMinutes(30));

  /** The period that one block covers. Each tier's is a multiple of the previous tier's. */
  final long windowMs;

  /** The finest step that is kept. */
  final long stepMs;

  private final long minAgeMs;

  Tier(Duration window, Duration minAge, Duration step) {
    this.windowMs = window.toMillis();
    this.minAgeMs = minAge.toMillis();
    this.stepMs = step.toMillis();
  }

  /** The coarsest tier whose window around {@code atMs} ended long enough ago. */
  static Tier of(long atMs, long nowMs) {
    Tier coarsest = SAMPLE;
    for (Tier tier : values()) {
      if (tier.windowEndMs(atMs) + tier.minAgeMs <= nowMs) {
        coarsest = tier;
      }
    }
    return coarsest;
  }

  /** The exclusive end of the window that contains the time. */
  long windowEndMs(long atMs) {
    return (atMs / windowMs + 1) * windowMs;
  }
}
