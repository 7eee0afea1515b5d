package io.barnabas.benchmarks.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A mounted stand-in for a cloud volume, made by {@code proof/volume/volume}. */
public final class CloudVolume implements AutoCloseable {
  private final Kind kind;
  private final Path folder;
  private final Thread endWithJvm = new Thread(this::unmount);

  /**
   * How to make a volume.
   *
   * @param root the repository's folder
   * @param fileSystem xfs or ext4
   * @param slowdown divides the caps, and multiplies the latency
   */
  public record Kind(Path root, String fileSystem, int slowdown) {
    public Kind {
      if (slowdown < 1) {
        throw new IllegalArgumentException("--slowdown must be 1 or more, not " + slowdown);
      }
    }
  }

  /** The limits that reads and writes share, and the time that each request takes. */
  public record Caps(int megabytesPerSecond, int requestsPerSecond, int latencyMicros) {
    public static final Caps GP3 = new Caps(125, 3_000, 1_000);
    public static final Caps FEW_REQUESTS = new Caps(125, 500, 3_000);
    static final Caps NONE = new Caps(1_000_000, 1_000_000, 0);

    public static Caps fast(int latencyMicros) {
      return new Caps(1_000, 50_000, latencyMicros);
    }
  }

  /** The volume starts without caps, so that a row can fill it quickly. */
  public CloudVolume(Kind kind, Path parent, long gigabytes) throws IOException {
    this.kind = kind;
    folder = Files.createTempDirectory(parent, "volume");
    run("up", Caps.NONE, "GB=" + gigabytes, "FS=" + kind.fileSystem());
    Runtime.getRuntime().addShutdownHook(endWithJvm);
  }

  public Path folder() {
    return folder;
  }

  public void cap(Caps caps) throws IOException {
    run("cap", caps);
  }

  public void uncap() throws IOException {
    cap(Caps.NONE);
  }

  private void run(String action, Caps caps, String... variables) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "MBPS=" + Math.ceilDiv(caps.megabytesPerSecond(), kind.slowdown()),
                "IOPS=" + caps.requestsPerSecond() / kind.slowdown(),
                "LATENCY_US=" + caps.latencyMicros() * kind.slowdown()));
    command.addAll(List.of(variables));
    command.addAll(
        List.of(kind.root().resolve("proof/volume/volume").toString(), action, folder.toString()));
    BrokerProcess.runToEnd(command, folder.resolveSibling("volume.out"));
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(endWithJvm);
    unmount();
  }

  /** Retries, because a killed broker keeps the volume busy until it has exited. */
  private void unmount() {
    for (int triesLeft = 30; Files.exists(folder); triesLeft--) {
      try {
        uncap();
        run("down", Caps.NONE);
        Files.delete(folder);
      } catch (IOException e) {
        if (triesLeft == 0) {
          throw new UncheckedIOException(e);
        }
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
      }
    }
  }
}
