package io.barnabas.benchmarks.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Reads what Linux tells about a process under {@code /proc}. */
public final class ProcessFigures {
  private static final double TICKS_PER_SECOND = 100;
  private static final int USER_TIME_AFTER_NAME = 11;
  private static final String COMPILER = " CompilerThre";

  private final Path folder;

  /** As last seen. A JVM ends idle compiler threads, whose time stays in that of the process. */
  private final Map<Path, Double> compilers = new HashMap<>();

  /** Figures of the process with {@code pid}, for as long as it lives. */
  public ProcessFigures(long pid) {
    this.folder = Path.of("/proc", Long.toString(pid));
  }

  /** CPU time of all its threads so far, user and system, to a hundredth of a second. */
  public double cpuSeconds() throws IOException {
    return cpuSeconds(Files.readString(folder.resolve("stat")));
  }

  /** The part of {@link #cpuSeconds()} that a JVM's compiler threads have used. */
  public double compilerSeconds() throws IOException {
    try (Stream<Path> threads = Files.list(folder.resolve("task"))) {
      for (Path thread : threads.toList()) {
        String stat = statOf(thread);
        if (stat.contains(COMPILER)) {
          compilers.put(thread, cpuSeconds(stat));
        }
      }
    }
    return compilers.values().stream().mapToDouble(Double::doubleValue).sum();
  }

  /** CPU time without that of the JIT compilers. */
  public double workSeconds() throws IOException {
    return cpuSeconds() - compilerSeconds();
  }

  /** CPU time of each living thread. Linux cuts names to 15 characters; equal ones get a prime. */
  public Map<String, Double> threadSeconds() throws IOException {
    Map<String, Double> seconds = new HashMap<>();
    try (Stream<Path> threads = Files.list(folder.resolve("task"))) {
      for (String stat : threads.map(ProcessFigures::statOf).filter(it -> !it.isEmpty()).toList()) {
        String name = stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')'));
        while (seconds.putIfAbsent(name, cpuSeconds(stat)) != null) {
          name += "'";
        }
      }
    }
    return seconds;
  }

  /** How often its threads have gone to sleep so far, without the JIT compilers. */
  public double wakeUps() throws IOException {
    return sumOverWorkers("status", ProcessFigures::voluntarySwitches);
  }

  /** As {@link #workSeconds()}, to the nanosecond, but without threads that have ended. */
  public double exactWorkSeconds() throws IOException {
    return sumOverWorkers("schedstat", text -> Long.parseLong(text.split(" ", 2)[0])) / 1e9;
  }

  private long sumOverWorkers(String file, ToLongFunction<String> figure) throws IOException {
    try (Stream<Path> threads = Files.list(folder.resolve("task"))) {
      return threads
          .filter(thread -> !statOf(thread).contains(COMPILER))
          .map(thread -> textOf(thread, file))
          .filter(text -> !text.isEmpty())
          .mapToLong(figure)
          .sum();
    }
  }

  static long voluntarySwitches(String status) {
    return numberOf(status, "voluntary_ctxt_switches:");
  }

  private static String statOf(Path thread) {
    return textOf(thread, "stat");
  }

  private static String textOf(Path thread, String file) {
    try {
      return Files.readString(thread.resolve(file));
    } catch (IOException e) {
      return ""; // it has ended
    }
  }

  /** Resident memory in bytes. */
  public long residentBytes() throws IOException {
    return residentBytes(Files.readString(folder.resolve("status")));
  }

  /** What it has made the device read so far, read-ahead included. */
  public long deviceBytesRead() throws IOException {
    try (Stream<String> lines = Files.lines(folder.resolve("io"))) {
      String line = lines.filter(it -> it.startsWith("read_bytes:")).findFirst().orElseThrow();
      return Long.parseLong(line.replaceAll("\\D", ""));
    }
  }

  public long threads() throws IOException {
    return numberOf(Files.readString(folder.resolve("status")), "Threads:");
  }

  /** How many files and sockets it has open. */
  public long openFiles() throws IOException {
    try (Stream<Path> descriptors = Files.list(folder.resolve("fd"))) {
      return descriptors.count();
    }
  }

  /** The name in parentheses may itself have spaces and parentheses: count from the last one. */
  static double cpuSeconds(String stat) {
    List<String> fields = List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
    long ticks =
        Long.parseLong(fields.get(USER_TIME_AFTER_NAME))
            + Long.parseLong(fields.get(USER_TIME_AFTER_NAME + 1));
    return ticks / TICKS_PER_SECOND;
  }

  static long residentBytes(String status) {
    return numberOf(status, "VmRSS:") * 1024;
  }

  private static long numberOf(String status, String name) {
    String line =
        status
            .lines()
            .filter(candidate -> candidate.startsWith(name))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("No " + name + " in the status"));
    return Long.parseLong(line.replaceAll("\\D", ""));
  }
}
