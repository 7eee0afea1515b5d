package io.barnabas.environment.real;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A Linux file descriptor that keeps a file's blocks allocated after the file is unlinked. All
 * calls block. Must be closed only once.
 */
record HeldFile(int descriptor) implements AutoCloseable {
  private static final int WRITE_ONLY_CLOSE_ON_EXEC = 0x80001;
  private static final int F_SETSIG = 10;
  private static final int F_SETLEASE = 1024;
  private static final int F_WRLCK = 1;
  private static final int F_UNLCK = 2;
  private static final int SIGURG = 23;

  private static final @Nullable MethodHandle OPEN = LinuxCalls.find("open", ADDRESS, JAVA_INT);
  private static final @Nullable MethodHandle FCNTL =
      LinuxCalls.find("fcntl", JAVA_INT, JAVA_INT, JAVA_LONG);
  private static final @Nullable MethodHandle TRUNCATE =
      LinuxCalls.find("ftruncate", JAVA_INT, JAVA_LONG);
  private static final @Nullable MethodHandle SYNC = LinuxCalls.find("fsync", JAVA_INT);
  private static final @Nullable MethodHandle CLOSE = LinuxCalls.find("close", JAVA_INT);
  private static final @Nullable MethodHandle PAGE_SIZE = LinuxCalls.find("getpagesize");

  static Optional<HeldFile> open(Path file) {
    try (Arena arena = Arena.ofConfined()) {
      int descriptor = call(OPEN, arena.allocateFrom(file.toString()), WRITE_ONLY_CLOSE_ON_EXEC);
      return descriptor < 0 ? Optional.empty() : Optional.of(new HeldFile(descriptor));
    }
  }

  static int pageBytes() {
    return call(PAGE_SIZE);
  }

  /** A path that reaches the file even after it is unlinked. */
  Path path() {
    return Path.of("/proc/self/fd/" + descriptor);
  }

  /**
   * Whether the file is unlinked and no process has another descriptor or mapping of it. Linux
   * grants a write lease only without such users. The lease-break signal is changed from SIGIO,
   * which would kill the process, to SIGURG, which is ignored.
   */
  boolean isUnreachable() throws IOException {
    return Files.getAttribute(path(), "unix:nlink").equals(0)
        && call(FCNTL, descriptor, F_SETSIG, SIGURG) == 0
        && call(FCNTL, descriptor, F_SETLEASE, F_WRLCK) == 0
        && call(FCNTL, descriptor, F_SETLEASE, F_UNLCK) == 0;
  }

  /** Truncates and syncs, so that the file system does not merge many steps into one discard. */
  boolean cutTo(long sizeBytes) {
    return call(TRUNCATE, descriptor, sizeBytes) == 0 && call(SYNC, descriptor) == 0;
  }

  @Override
  public void close() {
    call(CLOSE, descriptor);
  }

  private static int call(@Nullable MethodHandle function, Object... arguments) {
    try {
      return function == null ? -1 : (int) function.invokeWithArguments(arguments);
    } catch (Throwable e) {
      throw new IllegalStateException("A system call can't be made", e);
    }
  }
}
