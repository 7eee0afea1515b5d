package io.barnabas.benchmarks.scale;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.benchmarks.server.ProcessFigures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A broker launched by the start script. Closing it kills the process and deletes the data. */
public final class Node implements AutoCloseable {
  private static final double MB = 1 << 20;
  private static final int STATUS_AFTER_SIGTERM = 143;

  private final String readyText;
  private final List<String> command;
  private final Path folder = Files.createTempDirectory("barnabas-scale");
  private final int port;
  private final Thread removeAtExit = new Thread(this::remove);
  private volatile Process process;

  /** The broker's resource usage. The heap is measured after a full GC. */
  record Usage(double heapMb, double residentMb, long descriptors) {}

  /** Formats a folder, and returns the command that starts a broker on it. */
  interface Setup {
    List<String> prepare(Path folder) throws IOException, InterruptedException;
  }

  /**
   * Starts a Barnabas broker without waiting for it to be ready. The console listens on {@code port
   * + 1}.
   */
  public Node(Path home, int port, List<String> settings) throws IOException, InterruptedException {
    this(home, port, "4L6g3nShT-eMCtK--X86sw", settings);
  }

  public Node(Path home, int port, String clusterId, List<String> settings)
      throws IOException, InterruptedException {
    this(port, "Barnabas is ready", folder -> prepare(home, folder, port, clusterId, settings));
  }

  Node(int port, String readyText, Setup setup) throws IOException, InterruptedException {
    this.port = port;
    this.readyText = readyText;
    command = setup.prepare(folder);
    process = launch();
    Runtime.getRuntime().addShutdownHook(removeAtExit);
  }

  private static List<String> prepare(
      Path home, Path folder, int port, String clusterId, List<String> settings)
      throws IOException, InterruptedException {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "listeners=PLAINTEXT://127.0.0.1:" + port,
                "console.port=" + (port + 1),
                "log.dirs=" + folder.resolve("data")));
    lines.addAll(settings);
    String file = Files.write(folder.resolve("server.properties"), lines).toString();
    run(home + "/bin/kafka-storage.sh", "format", "-t", clusterId, "-c", file);
    return List.of(home + "/bin/kafka-server-start.sh", file);
  }

  private Process launch() throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("LOG_DIR", folder.toString());
    return builder
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("output").toFile())
        .start();
  }

  /** Returns the output of a command, and throws if the command fails. */
  public static String run(String... command) throws IOException, InterruptedException {
    Process tool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(tool.getInputStream().readAllBytes(), UTF_8);
    if (tool.waitFor() != 0) {
      throw new IOException(command[0] + " failed: " + output);
    }
    return output;
  }

  public String address() {
    return "127.0.0.1:" + port;
  }

  int port() {
    return port;
  }

  private String output() throws IOException {
    return Files.readString(folder.resolve("output"));
  }

  public void awaitReady() throws IOException, InterruptedException {
    while (!output().contains(readyText)) {
      if (process.waitFor(100, TimeUnit.MILLISECONDS)) {
        throw new IOException("The broker did not start: " + output());
      }
    }
  }

  double cpuSeconds() throws IOException {
    return figures().cpuSeconds();
  }

  /** Waits up to a minute for background work to finish, then returns the CPU time used. */
  double cpuSecondsWhenQuiet() throws IOException, InterruptedException {
    double seconds = 0;
    double before = -1;
    for (int waited = 0; waited < 60 && seconds - before > 0.05; waited++) {
      Thread.sleep(1000);
      before = seconds;
      seconds = cpuSeconds();
    }
    return seconds;
  }

  /** Holds the log directory {@code data}, and {@code server.log}. */
  public Path folder() {
    return folder;
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  public ProcessFigures figures() throws IOException {
    if (!isAlive()) {
      throw new IOException("The broker at " + address() + " exited with " + process.exitValue());
    }
    return new ProcessFigures(process.pid());
  }

  Usage usage() throws IOException, InterruptedException {
    double residentMb = figures().residentBytes() / MB;
    return new Usage(heapMb(classHistogram()), residentMb, figures().openFiles());
  }

  /** Runs a full GC, and counts the live objects. */
  public String classHistogram() throws IOException, InterruptedException {
    String jcmd = System.getProperty("java.home") + "/bin/jcmd";
    return run(jcmd, Long.toString(process.pid()), "GC.class_histogram").strip();
  }

  public static double heapMb(String histogram) {
    return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1)) / MB;
  }

  /** Restarts after a clean shutdown. */
  public void restart() throws IOException, InterruptedException {
    process.destroy();
    if (process.waitFor() != STATUS_AFTER_SIGTERM) {
      throw new AssertionError("A clean shutdown ended with status " + process.exitValue());
    }
    process = launch();
    awaitReady();
  }

  public void crashAndRestart() throws IOException, InterruptedException {
    kill();
    process = launch();
    awaitReady();
  }

  private void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() throws IOException {
    kill();
    Runtime.getRuntime().removeShutdownHook(removeAtExit);
    output()
        .lines()
        .filter(line -> line.contains(" ERROR ") || line.contains("OutOfMemory"))
        .limit(10)
        .forEach(System.err::println);
    remove();
  }

  /**
   * Deletes the logs in parallel, because on a disk with discard enabled each deletion waits for
   * the device.
   */
  private void remove() {
    kill();
    try (ExecutorService threads = Executors.newFixedThreadPool(8);
        Stream<Path> logs = Files.list(folder.resolve("data"))) {
      logs.forEach(log -> threads.execute(() -> delete(log)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    delete(folder);
  }

  public static void delete(Path tree) {
    try (Stream<Path> files = Files.walk(tree)) {
      for (Path file : files.toList().reversed()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
