package io.barnabas.benchmarks.row;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;

/** Loads JVMs until their compilers have little left to do. */
final class WarmUp {
  /** Of one core, for all compilers together. */
  private static final double WARM_SHARE = 0.1;

  private WarmUp() {}

  /** Loads the JVMs for a few seconds. */
  interface Load {
    void run() throws IOException;
  }

  /** The CPU seconds of the compilers so far. */
  interface Compilers {
    double seconds() throws IOException;
  }

  /** Tells on standard error how far it got, as the limit may come first. */
  static void run(Load load, Compilers compilers, Duration limit) throws IOException {
    long startNanos = System.nanoTime();
    double share;
    do {
      double before = compilers.seconds();
      long beforeNanos = System.nanoTime();
      load.run();
      share = (compilers.seconds() - before) / secondsSince(beforeNanos);
    } while (share > WARM_SHARE && secondsSince(startNanos) < limit.toSeconds());
    System.err.printf(
        Locale.ROOT,
        "  warmed up for %.0f s; compilers take %.0f %% of a core%n",
        secondsSince(startNanos),
        100 * share);
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }
}
