package io.barnabas.cli.doctor;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Looks at the clock of this machine. */
final class ThisMachine {

  private ThisMachine() {}

  static List<Finding> findings() {
    return clock().stream().toList();
  }

  private static Optional<Finding> clock() {
    return isClockSet()
        .map(
            isSet ->
                isSet
                    ? Finding.good("This machine's clock is synchronized.")
                    : Finding.warning(
                        "Nothing sets this machine's clock. The times of records and their retention"
                            + " follow it: timedatectl set-ntp true"));
  }

  /** What systemd knows of it; empty on other systems. */
  private static Optional<Boolean> isClockSet() {
    try {
      Process process =
          new ProcessBuilder("timedatectl", "show", "--property=NTPSynchronized", "--value")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      return switch (String.valueOf(process.inputReader().readLine())) {
        case "yes" -> Optional.of(true);
        case "no" -> Optional.of(false);
        default -> Optional.empty();
      };
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
