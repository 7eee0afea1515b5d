package io.barnabas.benchmarks.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A temporary cgroup (v1) below this process's own, which limits a broker as a container does. */
public final class ChildCgroup implements AutoCloseable {
  private static final String PROCESSES = "cgroup.procs";

  private final Path group;
  private final Thread endWithJvm = new Thread(this::remove);

  private ChildCgroup() throws IOException {
    Path parent =
        parent()
            .orElseThrow(
                () ->
                    new IOException("This row needs root, and the memory controller of cgroup v1"));
    group = Files.createDirectory(parent.resolve("benchmark-" + ProcessHandle.current().pid()));
    Runtime.getRuntime().addShutdownHook(endWithJvm);
  }

  /** The kernel kills a process that needs more than this memory. */
  public static ChildCgroup withMemory(long limitBytes) throws IOException {
    ChildCgroup container = new ChildCgroup();
    Files.writeString(container.file("memory.limit_in_bytes"), Long.toString(limitBytes));
    Files.writeString(container.file("memory.swappiness"), "0");
    return container;
  }

  private static Optional<Path> parent() throws IOException {
    String field = ":memory:";
    return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
        .filter(line -> line.contains(field))
        .map(line -> Path.of("/sys/fs/cgroup/memory", line.split(field, 2)[1]))
        .filter(Files::isWritable)
        .findFirst();
  }

  private Path file(String name) {
    return group.resolve(name);
  }

  /** The words that start the command after them in this cgroup. */
  public List<String> launcher() {
    return List.of("sh", "-c", "echo $$ > \"$0\" && exec \"$@\"", file(PROCESSES).toString());
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(endWithJvm);
    remove();
  }

  /**
   * Deletes the cgroup, with retries: a dying broker cannot be moved out, and keeps the cgroup busy
   * until it exits.
   */
  private void remove() {
    for (int triesLeft = 100; Files.exists(group); triesLeft--) {
      try {
        for (String pid : Files.readAllLines(group.resolve(PROCESSES))) {
          Files.writeString(group.resolveSibling(PROCESSES), pid);
        }
        Files.delete(group);
      } catch (IOException e) {
        if (triesLeft == 0) {
          throw new UncheckedIOException(e);
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      }
    }
  }
}
