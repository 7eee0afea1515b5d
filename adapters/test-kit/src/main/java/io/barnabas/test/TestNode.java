package io.barnabas.test;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** One node, through its starts and stops. */
final class TestNode {
  static final Duration PATIENCE = Duration.ofSeconds(60);

  private final NodeSettings settings;
  private final Launcher launcher;
  private Launcher.@Nullable Launch launch;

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
    return launch != null;
  }

  void launch() {
    if (launch == null) {
      launch = launcher.launch(settings);
    }
  }

  void awaitStart() {
    try {
      Objects.requireNonNull(launch).ready().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      stop();
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new IllegalStateException(
          "node " + settings.id() + " did not start: " + cause + endOfLog(), cause);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a node starts", e);
    }
  }

  /** Of a child process. Its folder is deleted when a start fails. */
  private String endOfLog() {
    try {
      List<String> lines = Files.readAllLines(settings.log());
      return "\n" + String.join("\n", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
    } catch (IOException absent) {
      return "";
    }
  }

  void stop() {
    Launcher.Launch ending = launch;
    launch = null;
    if (ending != null) {
      ending.stop().run();
    }
  }

  /** Nodes wait for each other, so each needs a thread. */
  static void inBackground(Runnable task) {
    Thread thread = new Thread(task, "barnabas-test");
    thread.setDaemon(true);
    thread.start();
  }
}
