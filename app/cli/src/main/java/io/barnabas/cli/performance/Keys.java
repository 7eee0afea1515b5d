package io.barnabas.cli.performance;

import static io.barnabas.cli.OptionChecks.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Makes the keys to send (KIP-1299). */
final class Keys {
  private enum Distribution {
    NONE,
    RANGE,
    RANDOM
  }

  @Option(
      names = "--key-distribution",
      paramLabel = "KIND",
      description = "none: no keys, the default; range: each key in turn; random: any of them.")
  private Distribution distribution = Distribution.NONE;

  @Option(
      names = "--record-key-range",
      paramLabel = "N",
      description = "The keys are the numbers from 0 to N-1.")
  private @Nullable Integer range;

  void check() {
    require(range == null || range > 0, "--record-key-range must be 1 or more");
    require(
        (range == null) == (distribution == Distribution.NONE),
        "--record-key-range goes together with --key-distribution range or random");
  }

  /** Returns the key for the given zero-based record number. */
  byte @Nullable [] next(long number, RandomGenerator random) {
    if (range == null) {
      return null;
    }
    long key = distribution == Distribution.RANGE ? number % range : random.nextInt(range);
    return Long.toString(key).getBytes(UTF_8);
  }
}
