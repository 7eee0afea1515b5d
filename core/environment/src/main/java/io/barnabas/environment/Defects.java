package io.barnabas.environment;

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

/** Logs and counts unexpected failures. JVM-wide, so that any callback can use it. Thread-safe. */
public final class Defects {
  public static final String LOG_PREFIX = "Unexpected failure in ";

  /** After this many defects in one place, only the 32nd, 64th and so on are logged. */
  private static final int ALWAYS_LOGGED = 16;

  /** Keyed by task or method name. The code has a fixed set of names, so the map is bounded. */
  private static final Map<String, Long> COUNTS = new ConcurrentHashMap<>();

  /** Ensures that a failure counts once, even if it passes through many handlers. */
  private static final Set<Throwable> REPORTED =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private static final Queue<Throwable> UNDRAINED = new ArrayBlockingQueue<>(ALWAYS_LOGGED);

  private Defects() {}

  /**
   * Whether a failure is a bug: an {@link Error}, or an unchecked JDK exception that signals
   * neither an I/O failure nor a shutdown. Checked exceptions and the exception types of Barnabas
   * or a library are expected failures.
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
   * Reports a failure of any type, unless it only signals that a shard or task owner has shut down.
   *
   * @param task a constant name, never user input
   */
  public static void report(String task, Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    // Stackless exceptions always count: the JIT reuses one instance in code that often throws.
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

  /** Counts a defect under the task's name, or under the throwing method if the name is null. */
  static Throwable check(@Nullable String task, Throwable failure) {
    // If a whenComplete callback throws on a failed stage, its exception is added as suppressed.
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

  /**
   * Runs the work on every item and reports exceptions, so that a failing item starves no other.
   */
  public static <T> void guardEach(Iterable<? extends T> items, Consumer<? super T> work) {
    for (T item : items) {
      try {
        work.accept(item);
      } catch (Throwable e) {
        report(e);
      }
    }
  }

  /** The defect counts since the JVM started, by task or method. */
  public static Map<String, Long> counts() {
    return new TreeMap<>(COUNTS);
  }

  /**
   * Returns the first few defects since the last call. Every test calls this at its end, and fails
   * if there are any.
   */
  public static List<Throwable> drain() {
    List<Throwable> drained = new ArrayList<>();
    for (Throwable next = UNDRAINED.poll(); next != null; next = UNDRAINED.poll()) {
      drained.add(next);
    }
    return drained;
  }
}
