package io.barnabas.environment.task;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Logs and counts unexpected failures. Like the log, it serves the whole JVM, so that any callback
 * can reach it. Any thread.
 */
public final class Defects {
  /** Starts each log line. */
  public static final String LOG_PREFIX = "Unexpected failure in ";

  /** Beyond so many of one place, only the 32nd, 64th and so on are logged. */
  private static final int ALWAYS_LOGGED = 16;

  /** By task name or method, of which the code has a fixed number. */
  private static final Map<String, Long> COUNTS = new ConcurrentHashMap<>();

  /** A failure passes many handlers, and counts once. */
  private static final Set<Throwable> REPORTED =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private static final Queue<Throwable> UNDRAINED = new ArrayBlockingQueue<>(ALWAYS_LOGGED);

  private Defects() {}

  /**
   * Whether a failure is a bug. Those that code expects are checked exceptions, or have a type of
   * ours or of a library. The JDK's other unchecked exceptions and all errors are not expected.
   */
  public static boolean isDefect(Throwable cause) {
    return cause instanceof Error
        || (cause instanceof RuntimeException
            && cause.getClass().getName().startsWith("java.")
            && !(cause instanceof UncheckedIOException)
            && !isShutdown(cause));
  }

  private static boolean isShutdown(Throwable cause) {
    return cause instanceof RejectedExecutionException || cause instanceof CancellationException;
  }

  /** Reports a failure of any type, under the name of the method that threw it. */
  public static void report(Throwable failure) {
    report(originOf(Stages.causeOf(failure)), failure);
  }

  /**
   * Reports a failure of any type, unless it only says that a shard or an owner has ended.
   *
   * @param task a constant, never users' text
   */
  public static void report(String task, Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    // The JIT compiler throws one shared instance without a stack from code that often fails.
    if (isShutdown(cause) || (!REPORTED.add(cause) && cause.getStackTrace().length > 0)) {
      return;
    }
    long count = COUNTS.merge(task, 1L, Long::sum);
    UNDRAINED.offer(cause);
    if (count <= ALWAYS_LOGGED || Long.bitCount(count) == 1) {
      LoggerFactory.getLogger(Defects.class).error(LOG_PREFIX + "{} (#{})", task, count, cause);
    }
  }

  private static String originOf(Throwable cause) {
    for (StackTraceElement frame : cause.getStackTrace()) {
      String type = frame.getClassName();
      if (type.startsWith("io.barnabas.")) {
        return type.substring(type.lastIndexOf('.') + 1)
            + "."
            + frame.getMethodName().replaceAll("^lambda\\$|\\$\\d+$", "");
      }
    }
    return "a callback";
  }

  /** Reports the failure if it {@link #isDefect is a defect}, and returns its cause. */
  public static Throwable check(Throwable failure) {
    return check(null, failure);
  }

  /** Counts the defect under a task's name; with null, under the method that threw it. */
  static Throwable check(@Nullable String task, Throwable failure) {
    // A callback of whenComplete that throws on a failed stage is only added to that failure.
    Throwable cause = Stages.causeOf(failure);
    for (Throwable seen : List.of(failure, cause)) {
      Arrays.stream(seen.getSuppressed()).filter(Defects::isDefect).forEach(Defects::report);
    }
    if (isDefect(cause)) {
      report(task == null ? originOf(cause) : task, cause);
    }
    return cause;
  }

  /** Runs the work, and reports whatever it throws. */
  public static void guard(Runnable work) {
    try {
      work.run();
    } catch (Throwable e) {
      report(e);
    }
  }

  /** Visits all items, so that one which always fails does not starve those after it. */
  public static <T> void guardEach(Iterable<? extends T> items, Consumer<? super T> work) {
    for (T item : items) {
      try {
        work.accept(item);
      } catch (Throwable e) {
        report(e);
      }
    }
  }

  /** Since the start of the JVM, by task or method. */
  public static Map<String, Long> counts() {
    return new TreeMap<>(COUNTS);
  }

  /** The first few since the last call. Every test ends with this, and fails unless it is empty. */
  public static List<Throwable> drain() {
    List<Throwable> drained = new ArrayList<>();
    for (Throwable next = UNDRAINED.poll(); next != null; next = UNDRAINED.poll()) {
      drained.add(next);
    }
    return drained;
  }
}
