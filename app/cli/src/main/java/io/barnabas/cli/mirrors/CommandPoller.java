package io.barnabas.cli.mirrors;

import io.barnabas.client.ClientException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Polls the cluster until the command's deadline, and prints what it is waiting for. */
final class CommandPoller {
  private static final long FIRST_PAUSE_MS = 50;
  private static final long MAX_PAUSE_MS = 500;
  private static final long QUIET_MS = 2_000;
  private static final int SHOWN_REASONS = 5;

  private final PrintStream out;
  private final long deadlineMs;

  CommandPoller(PrintStream out, int timeoutSeconds) {
    this.out = out;
    this.deadlineMs = nowMs() + timeoutSeconds * 1000L;
  }

  /**
   * Polls until {@code reasons} returns an empty list. Tolerates broker restarts.
   *
   * @param afterTimeout appended to the timeout error, to explain the resulting state
   */
  void until(Supplier<List<String>> reasons, String afterTimeout) {
    String said = "";
    long saidAtMs = nowMs();
    for (long pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(MAX_PAUSE_MS, 2 * pauseMs)) {
      out.flush();
      List<String> now = poll(reasons);
      if (now.isEmpty()) {
        return;
      }
      String text = MirrorText.some(now, "; ", SHOWN_REASONS);
      if (nowMs() >= deadlineMs) {
        throw new ClientException("timed out: %s%n%s".formatted(text, afterTimeout));
      }
      if (!text.equals(said) && nowMs() - saidAtMs >= QUIET_MS) {
        out.println("Waiting: " + text);
        said = text;
        saidAtMs = nowMs();
      }
      pause(pauseMs);
    }
  }

  /** Retries a request until it succeeds or the deadline passes. */
  <T> T get(Supplier<T> question, String afterTimeout) {
    List<T> answer = new ArrayList<>(1);
    until(
        () -> {
          answer.add(question.get());
          return List.of();
        },
        afterTimeout);
    return answer.getFirst();
  }

  private static List<String> poll(Supplier<List<String>> reasons) {
    try {
      return reasons.get();
    } catch (ClientException e) {
      if (!e.isRetriable()) {
        throw e;
      }
      return List.of(String.valueOf(e.getMessage()));
    }
  }

  static long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  static void pause(long ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClientException("interrupted", e);
    }
  }
}
