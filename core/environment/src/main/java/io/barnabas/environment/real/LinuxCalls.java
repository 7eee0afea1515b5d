package io.barnabas.environment.real;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Blocking Linux file calls that the JDK lacks. The JDK does not expose descriptors, so each call
 * opens the file by path. A call returns false if it fails or is unavailable.
 */
final class LinuxCalls {
  private static final int WRITE_ONLY_CLOSE_ON_EXEC = 0x80001;
  private static final int SYNC_FILE_RANGE_WRITE = 2;
  private static final int SYNC_FILE_RANGE_WAIT_AFTER = 4;

  /** The types of ZFS and overlayfs, on which {@code sync_file_range} succeeds and does nothing. */
  private static final Set<Integer> WITHOUT_WRITE_BACK = Set.of(0x2fc12fc1, 0x794c7630);

  /** More than {@code struct statfs} has. Its first field is the type. */
  private static final int STATFS_BYTES = 256;

  private static final @Nullable MethodHandle STATFS = find("statfs", ADDRESS, ADDRESS);
  private static final @Nullable MethodHandle OPEN = find("open", ADDRESS, JAVA_INT);
  private static final @Nullable MethodHandle CLOSE = find("close", JAVA_INT);
  private static final @Nullable MethodHandle SYNC_FILE_RANGE =
      find("sync_file_range", JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
  private static final @Nullable MethodHandle FALLOCATE =
      find("fallocate", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG);

  private LinuxCalls() {}

  static @Nullable MethodHandle find(String name, MemoryLayout... parameters) {
    return System.getProperty("os.name", "").equals("Linux")
        ? findPortable(name, parameters)
        : null;
  }

  /** For a function that has the same signature and constants wherever it exists. */
  @SuppressWarnings("restricted") // the signatures match the man pages
  static @Nullable MethodHandle findPortable(String name, MemoryLayout... parameters) {
    Linker linker = Linker.nativeLinker();
    return linker
        .defaultLookup()
        .find(name)
        .map(address -> linker.downcallHandle(address, FunctionDescriptor.of(JAVA_INT, parameters)))
        .orElse(null);
  }

  /** Starts write-back without waiting for the device. The next sync reports any write error. */
  static boolean startWriteBack(Path file, long position, long sizeBytes) {
    return call(
        SYNC_FILE_RANGE,
        file,
        (it, fd) -> (int) it.invokeExact(fd, position, sizeBytes, SYNC_FILE_RANGE_WRITE));
  }

  /** Returns at once where the call is unavailable. */
  static void awaitWriteBack(Path file, long position, long sizeBytes) throws IOException {
    boolean[] hasFailed = {false};
    call(
        SYNC_FILE_RANGE,
        file,
        (it, fd) -> {
          // Without flags the call does nothing, so it fails only where it is not supported.
          hasFailed[0] =
              (int) it.invokeExact(fd, position, sizeBytes, SYNC_FILE_RANGE_WAIT_AFTER) != 0
                  && (int) it.invokeExact(fd, position, sizeBytes, 0) == 0;
          return 0;
        });
    if (hasFailed[0]) {
      throw new IOException("The write-back of " + file + " has failed");
    }
  }

  /** Whether only a sync makes the file system write a file back. */
  static boolean ignoresWriteBack(Path file) {
    if (STATFS == null) {
      return false;
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment result = arena.allocate(STATFS_BYTES, Long.BYTES);
      return (int) STATFS.invokeExact(arena.allocateFrom(file.toString()), result) == 0
          && WITHOUT_WRITE_BACK.contains(result.get(JAVA_INT, 0));
    } catch (Throwable e) {
      throw new IllegalStateException("A system call for " + file + " can't be made", e);
    }
  }

  static boolean allocate(Path file, long position, long sizeBytes) {
    return call(FALLOCATE, file, (it, fd) -> (int) it.invokeExact(fd, 0, position, sizeBytes));
  }

  private interface Call {
    int make(MethodHandle function, int descriptor) throws Throwable;
  }

  private static boolean call(@Nullable MethodHandle function, Path file, Call call) {
    if (function == null || OPEN == null || CLOSE == null) {
      return false;
    }
    try (Arena arena = Arena.ofConfined()) {
      int descriptor =
          (int) OPEN.invokeExact(arena.allocateFrom(file.toString()), WRITE_ONLY_CLOSE_ON_EXEC);
      if (descriptor < 0) {
        return false;
      }
      int result = call.make(function, descriptor);
      int ignored = (int) CLOSE.invokeExact(descriptor);
      return result == 0;
    } catch (Throwable e) {
      throw new IllegalStateException("A system call for " + file + " can't be made", e);
    }
  }
}
