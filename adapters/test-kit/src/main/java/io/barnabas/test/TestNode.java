package io.barnabas.test;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A node of a test cluster, which can be stopped and restarted. */
final class TestNode {
  static final Duration PATIENCE = Duration.ofSeconds(60);

  private final NodeSettings settings;
  private final Launcher launcher;
  private @Nullable Launch launch;

  TestNode(NodeSettings settings, Launcher launcher) {
    this.settings = settings;
    this.launcher = launcher;
  }

  NodeSettings settings() {
    return settings;
  }

  AdminRequests admin() {
    return new AdminRequests(settings.port());
  }

  boolean isLaunched() {
    return launch != null && !launch.hasDied();
  }

  boolean isServing() {
    return launch != null && launch.wasReady() && !launch.hasDied();
  }

  void launch() {
    if (!isLaunched()) {
      stop();
      launch = launcher.launch(settings);
    }
  }

  /**
   * Waits for all nodes to start. Throws as soon as any node fails, because the others may be
   * waiting for that node.
   */
  static void awaitStart(List<TestNode> nodes) {
    List<TestNode> waiting = new ArrayList<>(nodes);
    try {
      while (!waiting.isEmpty()) {
        CompletableFuture.anyOf(
                waiting.stream().map(TestNode::ready).toArray(CompletableFuture[]::new))
            .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        waiting.removeIf(node -> Objects.requireNonNull(node.launch).wasReady());
      }
    } catch (ExecutionException | TimeoutException e) {
      TestNode failed =
          waiting.stream()
              .filter(node -> node.ready().isCompletedExceptionally())
              .findFirst()
              .orElse(waiting.get(0));
      throw failed.giveUp(Objects.requireNonNullElse(e.getCause(), e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a node starts", e);
    }
  }

  private CompletableFuture<Void> ready() {
    return Objects.requireNonNull(launch).ready();
  }

  private IllegalStateException giveUp(Throwable cause) {
    stop();
    return new IllegalStateException(
        "node " + settings.id() + " did not start: " + cause + endOfLog(), cause);
  }

  /**
   * Returns the tail of a child process's log for the error message, because a failed start deletes
   * the log.
   */
  private String endOfLog() {
    try {
      List<String> lines = Files.readAllLines(settings.log());
      return "\n" + String.join("\n", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
    } catch (IOException absent) {
      return "";
    }
  }

  void stop() {
    if (launch != null) {
      Launch ending = launch;
      launch = null;
      ending.askToStop();
      if (!endsInTime(ending)) {
        ending.kill();
        if (!endsInTime(ending)) {
          throw new IllegalStateException("node " + settings.id() + " does not stop");
        }
      }
    }
  }

  /** An interrupt does not end the wait: a test that has timed out must still clean up. */
  private static boolean endsInTime(Launch ending) {
    return ending
        .ended()
        .thenApply(none -> true)
        .completeOnTimeout(false, PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  /** Nodes wait for each other, so each needs a thread. */
  static void inBackground(Runnable task) {
    Thread thread = new Thread(task, "barnabas-test");
    thread.setDaemon(true);
    thread.start();
  }
}
