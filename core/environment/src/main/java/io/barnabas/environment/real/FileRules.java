package io.barnabas.environment.real;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.locks.LockSupport;

/** Handles the file semantics in which Windows differs from Linux and macOS. All calls block. */
public final class FileRules {
  /** False on Windows. */
  static final boolean ARE_POSIX =
      FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

  private static final long PAUSE_NS = 10_000_000;
  private static final int MAX_PAUSES = 500;

  private FileRules() {}

  /** Whether a file can't be named after a device, such as {@code aux}. */
  public static boolean reserveDeviceNames() {
    return !ARE_POSIX;
  }

  /** Makes a folder's entries durable, except on Windows, where Java cannot open a folder. */
  public static void syncFolder(Path folder) throws IOException {
    if (ARE_POSIX) {
      try (FileChannel channel = FileChannel.open(folder)) {
        channel.force(true);
      }
    } else {
      requireFolder(folder);
    }
  }

  /** Fails as the sync of a missing folder would. */
  static void requireFolder(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      throw new NoSuchFileException(folder.toString());
    }
  }

  /** Atomically renames a file over another, which others may be reading for a moment. */
  public static void replace(Path from, Path to) throws IOException {
    DescriptorCache.Call<Path> move = () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    if (ARE_POSIX) {
      move.run();
    } else {
      whileInUse(move);
    }
  }

  /** Repeats a change that Windows refuses while a reader or a virus scanner has a file open. */
  static <T> T whileInUse(DescriptorCache.Call<T> change) throws IOException {
    for (int pauses = 0; ; pauses++) {
      try {
        return change.run();
      } catch (FileSystemException e) {
        // A sharing violation has no dedicated exception type.
        boolean mayPass =
            e instanceof AccessDeniedException || e.getClass() == FileSystemException.class;
        if (!mayPass || pauses == MAX_PAUSES) {
          throw e;
        }
        LockSupport.parkNanos(PAUSE_NS);
      }
    }
  }
}
