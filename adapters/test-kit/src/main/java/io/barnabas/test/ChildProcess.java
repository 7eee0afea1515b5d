package io.barnabas.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs nodes with the start script of an installed Barnabas. */
record ChildProcess(Path home) implements Launcher {
  ChildProcess {
    if (!Files.isExecutable(home.resolve("bin/barnabas"))) {
      throw new IllegalStateException(
          home + " is no installation of Barnabas: it has no bin/barnabas");
    }
  }

  static Path onPath() {
    for (String folder :
        Objects.toString(System.getenv("PATH"), "").split(File.pathSeparator, -1)) {
      try {
        return Path.of(folder, "barnabas").toRealPath().resolveSibling("..").normalize();
      } catch (IOException absent) {
        // The next folder may have it.
      }
    }
    throw new IllegalStateException(
        "below Java 25 the test kit starts an installed Barnabas: set BARNABAS_HOME or -Dbarnabas.home, or put barnabas on the PATH");
  }

  /** A checkout builds itself at its first use, which takes longer than a node may to start. */
  ChildProcess built() {
    if (!Files.exists(home.resolve("pom.xml"))) {
      return this;
    }
    try {
      Process tool = builder("bin/barnabas", "--version").start();
      String output = new String(tool.getInputStream().readAllBytes(), UTF_8);
      if (tool.onExit().join().exitValue() != 0) {
        throw new IllegalStateException(home + " can't be built: " + output);
      }
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ProcessBuilder builder(String script, String argument) {
    ProcessBuilder builder =
        new ProcessBuilder(home.resolve(script).toString(), argument).redirectErrorStream(true);
    // These are meant for the tests' JVM or for a real broker.
    builder.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JMX_PORT"));
    return builder;
  }

  @Override
  public Launch launch(NodeSettings node) {
    Path settings = node.folder().resolve("server.properties");
    try {
      try (OutputStream out = Files.newOutputStream(settings)) {
        Properties values = new Properties();
        values.putAll(node.values());
        values.store(out, null);
      }
      ProcessBuilder builder = builder("bin/kafka-server-start.sh", settings.toString());
      builder.environment().put("LOG_DIR", node.folder().resolve("logs").toString());
      Process process = builder.start();
      CompletableFuture<Void> ready = new CompletableFuture<>();
      TestNode.inBackground(() -> follow(process, node.log(), ready));
      return new Launch(ready, () -> stop(process));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void follow(Process process, Path log, CompletableFuture<Void> ready) {
    String last = "it ended without a message";
    try (BufferedReader lines = process.inputReader(UTF_8);
        Writer out =
            Files.newBufferedWriter(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        out.append(line).append('\n').flush();
        last = line;
        if (line.startsWith("Barnabas is ready")) {
          ready.complete(null);
        }
      }
      ready.completeExceptionally(new IOException(last));
    } catch (IOException e) {
      ready.completeExceptionally(e);
    }
  }

  private static void stop(Process process) {
    process.toHandle().destroy(); // Process.destroy would close the pipe that it still logs to
    process
        .onExit()
        .completeOnTimeout(process, TestNode.PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
    process.destroyForcibly().onExit().join();
  }
}
