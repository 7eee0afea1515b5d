package io.barnabas.benchmarks.row;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Puts JVMs under load until their JIT compilers are almost idle. */
final class WarmUp {
  /** The JVMs are warm once all JIT compilers together use at most this fraction of a core. */
  private static final double WARM_SHARE = 0.05;

  private WarmUp() {}

  /** Loads the JVMs for a few seconds. */
  interface Load {
    void run() throws IOException;
  }

  /** The CPU seconds of the compilers so far. */
  interface Compilers {
    double seconds() throws IOException;
  }

  /** Returns a warning if the time limit is reached before the JVMs are warm. */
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
