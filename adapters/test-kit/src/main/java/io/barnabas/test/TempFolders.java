package io.barnabas.test;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates and deletes the test kit's temporary directories, under one root per JVM. The next JVM
 * deletes leftovers, which remain after a kill, and on Windows, where open jars can't be deleted.
 */
final class TempFolders {
  private static final String PREFIX = "barnabas-kit-";
  private static final Pattern OWNER = Pattern.compile(PREFIX + "(\\d{1,18})-\\d+");
  private static final String LOCK = "in-use";

  /** Keeps the lock reachable, because garbage collection would release it. */
  private record Root(Path folder, FileLock lock) {}

  private static @Nullable Root root;

  private TempFolders() {}

  static synchronized Path create(String prefix) {
    try {
      if (root == null) {
        Path folder = Files.createTempDirectory(PREFIX + ProcessHandle.current().pid() + "-");
        folder.toFile().deleteOnExit();
        folder.resolve(LOCK).toFile().deleteOnExit();
        root = new Root(folder, FileChannel.open(folder.resolve(LOCK), CREATE, WRITE).lock());
        sweepBeside(folder);
      }
      return Files.createTempDirectory(root.folder(), prefix);
    } catch (IOException e) {
      throw new UncheckedIOException("the test kit can't make a folder in java.io.tmpdir", e);
    }
  }

  private static void sweepBeside(Path own) {
    try (DirectoryStream<Path> folders =
        Files.newDirectoryStream(own.resolveSibling("."), PREFIX + "*")) {
      folders.forEach(folder -> deleteIfAbandoned(folder, own));
    } catch (IOException | DirectoryIteratorException e) {
      // Leave the cleanup to the next JVM.
    }
  }

  /**
   * Also checks the file lock, because the owner may be a JVM in another container, whose process
   * id means nothing here.
   */
  private static void deleteIfAbandoned(Path folder, Path own) {
    Matcher owner = OWNER.matcher(String.valueOf(folder.getFileName()));
    try {
      if (owner.matches()
          && ProcessHandle.of(Long.parseLong(owner.group(1))).isEmpty()
          && Files.isDirectory(folder, NOFOLLOW_LINKS)
          && Files.getOwner(folder, NOFOLLOW_LINKS).equals(Files.getOwner(own))
          && isUnlocked(folder)) {
        delete(folder);
      }
    } catch (IOException | UncheckedIOException | OverlappingFileLockException e) {
      // Another JVM is deleting the directory.
    }
  }

  private static boolean isUnlocked(Path folder) throws IOException {
    try (FileChannel channel = FileChannel.open(folder.resolve(LOCK), CREATE, WRITE)) {
      return channel.tryLock() != null;
    }
  }

  static void delete(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
