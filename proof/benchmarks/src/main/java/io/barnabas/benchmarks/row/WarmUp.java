package io.barnabas.benchmarks.row;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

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

  /** Returns a remark on how far it got, if the limit came first. */
  static Optional<String> run(Load load, Compilers compilers, Duration limit) throws IOException {
    long startNanos = System.nanoTime();
    double share;
    do {
      double before = compilers.seconds();
      long beforeNanos = System.nanoTime();
      load.run();
      share = (compilers.seconds() - before) / secondsSince(beforeNanos);
    } while (share > WARM_SHARE && secondsSince(startNanos) < limit.toSeconds());
    String progress =
        String.format(
            Locale.ROOT,
            "warmed up for %.0f s; compilers take %.0f %% of a core",
            secondsSince(startNanos),
            100 * share);
    System.err.println("  " + progress);
    return share > WARM_SHARE
        ? Optional.of("the warm-up hit its bound: " + progress)
        : Optional.empty();
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }
}
