package io.barnabas.cli.windows;

import io.barnabas.cli.windows.RunningServers.Server;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.PropertiesText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs a server's main class, and exits through its shutdown hooks when it is asked to stop, or
 * when its launcher is killed. Both are java.exe, so a user may well kill the wrong one.
 */
final class StoppableServer {
  private static final long POLL_NS = 200_000_000;

  private StoppableServer() {}

  /** Takes the server's main class, and then its arguments. */
  public static void main(String[] words) throws ReflectiveOperationException {
    List<String> arguments = List.of(words).subList(1, words.length);
    try {
      Path home = Path.of(System.getProperty("barnabas.home", "."));
      Path request =
          RunningServers.ofUser().add(ProcessHandle.current(), describe(home, words[0], arguments));
      Thread.ofPlatform().daemon().name("stop-request").start(() -> exitAt(request));
    } catch (IOException e) {
      System.err.println("Warning: only Ctrl-C will stop this server, as it can't register: " + e);
    }
    Class.forName(words[0])
        .getMethod("main", String[].class)
        .invoke(null, (Object) arguments.toArray(String[]::new));
  }

  /** Without settings, a node is broker 1. */
  static Server describe(Path home, String mainClass, List<String> arguments) throws IOException {
    Map<String, String> settings = settingsIn(arguments);
    return new Server(
        home.toRealPath().toString(),
        mainClass,
        settings.getOrDefault("node.id", settings.getOrDefault("broker.id", "1")).strip(),
        settings.getOrDefault("process.roles", "broker").strip());
  }

  private static Map<String, String> settingsIn(List<String> arguments) {
    List<String> overrides =
        arguments.stream()
            .skip(1)
            .filter(it -> !it.equals("--override"))
            .map(it -> it.replaceFirst("^--override=", ""))
            .toList();
    try {
      return PropertiesText.read(Path.of(arguments.getFirst()), overrides);
    } catch (InvalidConfigException reportedByTheServer) {
      return Map.of();
    }
  }

  private static void exitAt(Path request) {
    Optional<ProcessHandle> launcher = ProcessHandle.current().parent();
    while (!Files.exists(request) && launcher.map(ProcessHandle::isAlive).orElse(true)) {
      LockSupport.parkNanos(POLL_NS);
    }
    Runtime.getRuntime().exit(0);
  }
}
