package io.barnabas.benchmarks.server;

import io.barnabas.benchmarks.wire.AdminConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A broker that runs. Closing ends its process and removes its folder. */
public final class BrokerProcess implements AutoCloseable {
  /** The first start of a checkout builds it. */
  private static final long START_SECONDS = 300;

  private static final long STOP_SECONDS = 30;
  private static final long RETRY_MS = 2;

  /** From here on a client that retries can connect to itself, and take the broker's port. */
  private static final int CLIENT_PORTS = 32_768;

  /** Runs that began at the same port would take each other's starting brokers for their own. */
  private static final AtomicInteger LAST_PORT =
      new AtomicInteger(20_000 + 100 * (int) (ProcessHandle.current().pid() % 100));

  private final List<String> command;
  private final Process process;
  private final ProcessFigures figures;
  private final Path folder;
  private final InetSocketAddress address;
  private final Thread endWithJvm;
  private double startSeconds;

  private BrokerProcess(
      List<String> command, Process process, Path folder, InetSocketAddress address) {
    this.command = command;
    this.process = process;
    this.figures = new ProcessFigures(process.pid());
    this.folder = folder;
    this.address = address;
    this.endWithJvm = new Thread(process::destroyForcibly);
    Runtime.getRuntime().addShutdownHook(endWithJvm);
  }

  /** Starts a broker on an empty folder under {@code parent} and waits for its first answer. */
  public static BrokerProcess start(Contestant contestant, Path parent) throws IOException {
    return start(contestant, parent, List.of());
  }

  /** Starts it with the words of {@code launcher} before its command. */
  public static BrokerProcess start(Contestant contestant, Path parent, List<String> launcher)
      throws IOException {
    Files.createDirectories(parent);
    Path folder = Files.createTempDirectory(parent, "broker");
    int port = freePort();
    return start(
        Stream.concat(launcher.stream(), contestant.prepare(folder, port).stream()).toList(),
        folder,
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
  }

  /** Shuts the broker down and starts it again on what it has left, as a process of its own. */
  public BrokerProcess restart() throws IOException {
    stop();
    return start(command, folder, address);
  }

  /** A clean shutdown, then a start with other settings. */
  public BrokerProcess restartAs(Contestant contestant) throws IOException {
    stop();
    return start(contestant.prepare(folder, address.getPort()), folder, address);
  }

  /** SIGKILL, then a start on what is left. */
  public BrokerProcess crash() throws IOException {
    process.destroyForcibly();
    stop();
    return start(command, folder, address);
  }

  /** Sends SIGKILL, and does not wait. */
  public void kill() {
    process.destroyForcibly();
  }

  /** Sends SIGTERM, and does not wait. */
  public void askToStop() {
    process.destroy();
  }

  /** Where it keeps its data, configuration and output. */
  public Path folder() {
    return folder;
  }

  static BrokerProcess start(List<String> command, Path folder, InetSocketAddress address)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("console.out").toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
    long start = System.nanoTime();
    BrokerProcess broker = new BrokerProcess(command, builder.start(), folder, address);
    try {
      broker.awaitFirstAnswer(start);
    } catch (IOException | RuntimeException e) {
      broker.close();
      throw e;
    }
    broker.startSeconds = (System.nanoTime() - start) / 1e9;
    return broker;
  }

  public InetSocketAddress address() {
    return address;
  }

  public long pid() {
    return process.pid();
  }

  public ProcessFigures figures() {
    return figures;
  }

  /** After a full collection. */
  public long liveHeapBytes() throws IOException {
    Path histogram = folder.resolve("histogram");
    runToEnd(
        List.of(System.getProperty("java.home") + "/bin/jcmd", "" + pid(), "GC.class_histogram"),
        histogram);
    return Long.parseLong(
        Files.readString(histogram).strip().lines().toList().getLast().replaceAll(".* ", ""));
  }

  /** Seconds from the start of the process to its first answer, to ApiVersions. */
  public double startSeconds() {
    return startSeconds;
  }

  @Override
  public void close() throws IOException {
    stop();
    removeFolder(folder);
  }

  /** Shuts it down cleanly, and keeps its folder. */
  public void stop() {
    process.destroy();
    try {
      if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
    Runtime.getRuntime().removeShutdownHook(endWithJvm);
  }

  /** Gives each port once, and leaves the one after it for TLS. */
  public static int freePort() throws IOException {
    for (int port = LAST_PORT.addAndGet(2); port < CLIENT_PORTS; port = LAST_PORT.addAndGet(2)) {
      try (ServerSocket _ = new ServerSocket(port)) {
        return port;
      } catch (BindException taken) {
        // The next one may be free.
      }
    }
    throw new IOException("No port below " + CLIENT_PORTS + " is free");
  }

  /** Runs a command that ends by itself; throws with what it printed if it fails. */
  public static void runToEnd(List<String> command, Path output) throws IOException {
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      if (process.waitFor() != 0) {
        throw new IOException(command.getFirst() + " failed: " + Files.readString(output));
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while running " + command.getFirst(), e);
    }
  }

  /**
   * Has the system write back what the page cache holds unwritten, so that one measurement does not
   * pay for the writes of the one before.
   */
  public static void writeBackDirtyPages(Path onFileSystem) throws IOException {
    runToEnd(List.of("sync", "-f", onFileSystem.toString()), onFileSystem.resolve("sync.out"));
  }

  private void awaitFirstAnswer(long start) throws IOException {
    while (!answers()) {
      if (!process.isAlive()
          || System.nanoTime() - start > TimeUnit.SECONDS.toNanos(START_SECONDS)) {
        throw new IOException(
            "The broker did not start: " + Files.readString(folder.resolve("console.out")));
      }
      pause();
    }
  }

  private boolean answers() {
    try (AdminConnection connection = AdminConnection.open(address)) {
      connection.apiVersions();
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }

  private static void pause() throws IOException {
    try {
      Thread.sleep(RETRY_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while the broker starts", e);
    }
  }

  public static void removeFolder(Path folder) throws IOException {
    try (Stream<Path> paths = Files.walk(folder)) {
      paths
          .sorted(Comparator.reverseOrder())
          .forEach(
              path -> {
                try {
                  Files.deleteIfExists(path);
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              });
    }
  }
}
