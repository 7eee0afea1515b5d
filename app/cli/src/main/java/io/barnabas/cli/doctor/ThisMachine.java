package io.barnabas.cli.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Looks at the clock of this machine, and at the limits of the brokers that run on it. */
final class ThisMachine {
  /** A connection is a file. Fewer than these are soon used up by a crowd of clients. */
  private static final long ENOUGH_FILES = 4_096;

  private static final Pattern OPEN_FILES = Pattern.compile("Max open files +(\\d+)");

  private ThisMachine() {}

  static List<Finding> findings() {
    return Stream.concat(openFiles(), clock().stream()).toList();
  }

  private static Stream<Finding> openFiles() {
    return ProcessHandle.allProcesses()
        .filter(process -> process.info().commandLine().orElse("").contains(" kafka.Kafka "))
        .flatMap(
            process -> limit(process.pid()).map(limit -> check(process.pid(), limit)).stream());
  }

  private static Finding check(long pid, long limit) {
    String has = "The broker with process id " + pid + " may open " + limit + " files";
    return limit < ENOUGH_FILES
        ? Finding.warning(
            has + ", connections among them. Raise it with ulimit -n, or LimitNOFILE in systemd.")
        : Finding.good(has + ".");
  }

  private static Optional<Long> limit(long pid) {
    try {
      Matcher limit =
          OPEN_FILES.matcher(Files.readString(Path.of("/proc", String.valueOf(pid), "limits")));
      return limit.find() ? Optional.of(Long.parseLong(limit.group(1))) : Optional.empty();
    } catch (IOException e) {
      // Another system, or another user's process.
      return Optional.empty();
    }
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
