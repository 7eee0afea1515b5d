package io.barnabas.benchmarks.server;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * A folder in memory, and a preloaded library that adds 2 ms to each sync. Nodes that use them
 * behave as if each had a slow disk of its own.
 */
public final class SlowSyncs implements AutoCloseable {
  private static final String SOURCE =
      """
      #define _GNU_SOURCE
      #include <dlfcn.h>
      #include <fcntl.h>
      #include <sys/uio.h>
      #include <unistd.h>
      #define DELAYED(type, name, syncs, parameters, ...) type name parameters { \\
        static type (*real) parameters; \\
        if (!real) real = dlsym(RTLD_NEXT, #name); \\
        if ((syncs) && access(SWITCH, F_OK) == 0) usleep(2000); \\
        return real(__VA_ARGS__); }
      #define DSYNC (fcntl(f, F_GETFL) & O_DSYNC)
      DELAYED(int, fsync, 1, (int f), f)
      DELAYED(int, fdatasync, 1, (int f), f)
      DELAYED(ssize_t, write, DSYNC, (int f, const void *b, size_t n), f, b, n)
      DELAYED(ssize_t, writev, DSYNC, (int f, const struct iovec *v, int n), f, v, n)
      DELAYED(ssize_t, pwrite, DSYNC, (int f, const void *b, size_t n, off_t o), f, b, n, o)
      DELAYED(ssize_t, pwrite64, DSYNC, (int f, const void *b, size_t n, off64_t o), f, b, n, o)
      """;
  private static final int PROBES = 200;

  private final Path folder;
  private final Path library;

  private SlowSyncs(Path folder, Path library) {
    this.folder = folder;
    this.library = library;
  }

  /** Needs {@code cc}. The library goes to {@code work}, as /dev/shm is often mounted noexec. */
  public static SlowSyncs compile(Path work) throws IOException {
    Path folder = Path.of("/dev/shm", "benchmark-" + ProcessHandle.current().pid());
    Path source = Files.writeString(work.resolve("slow-syncs.c"), SOURCE);
    Path library = work.resolve("slow-syncs.so").toAbsolutePath();
    String switchFile = "-DSWITCH=\"%s\"".formatted(folder.resolve("on"));
    BrokerProcess.runToEnd(
        List.of("cc", "-shared", "-fPIC", switchFile, "-o" + library, source.toString(), "-ldl"),
        work.resolve("cc.out"));
    return new SlowSyncs(Files.createDirectory(folder), library);
  }

  public Path folder() {
    return folder;
  }

  /** Returns the command prefix that preloads the library. */
  public List<String> launcher() {
    return List.of("env", "LD_PRELOAD=" + library);
  }

  /**
   * Enables the delay. Syncs are fast until this call, so that a short warm-up makes many commits.
   */
  public void switchOn() throws IOException {
    Files.createFile(folder.resolve("on"));
  }

  /** Times writes of 4 KB and their syncs, in a JVM that has the library. */
  public Histogram syncNanos(Duration interval) throws IOException {
    List<String> command = new ArrayList<>(launcher());
    command.addAll(ChildJvm.command(SlowSyncs.class, folder.toString(), interval.toString()));
    BrokerProcess.runToEnd(command, folder.resolve("probe.out"));
    Histogram nanos = new Histogram(3);
    Files.readAllLines(folder.resolve("nanos"))
        .forEach(it -> nanos.recordValue(Long.parseLong(it)));
    return nanos;
  }

  /** The entry point of the child JVM that {@link #syncNanos} starts. */
  public static void main(String[] arguments) throws IOException {
    Path folder = Path.of(arguments[0]);
    List<String> nanos = new ArrayList<>();
    ByteBuffer block = ByteBuffer.allocateDirect(4096);
    try (FileChannel file =
        FileChannel.open(Files.createFile(folder.resolve("probe")), StandardOpenOption.WRITE)) {
      while (nanos.size() < PROBES) {
        LockSupport.parkNanos(Duration.parse(arguments[1]).toNanos());
        long startNanos = System.nanoTime();
        file.write(block.clear(), 0);
        file.force(false);
        nanos.add(Long.toString(System.nanoTime() - startNanos));
      }
    }
    Files.write(folder.resolve("nanos"), nanos);
  }

  @Override
  public void close() throws IOException {
    BrokerProcess.removeFolder(folder);
  }
}
