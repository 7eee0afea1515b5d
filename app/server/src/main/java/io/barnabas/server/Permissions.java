package io.barnabas.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes other users' access to what was written under a more open umask. Linux only. The changes
 * run in the background, because a disk may hang.
 */
final class Permissions {
  private static final Logger log = LoggerFactory.getLogger(Permissions.class);
  private static final int OTHERS = 7;
  private static final int STICKY = 1 << 9;
  private static final int SET_GROUP_ID = 1 << 10;

  private Permissions() {}

  private interface Change {
    void make(Path realFolder) throws IOException;
  }

  static boolean isUmaskClosed() {
    try {
      return new String(Files.readAllBytes(Path.of("/proc/self/status")), ISO_8859_1)
          .lines()
          .anyMatch(line -> line.matches("Umask:\\s*\\d*7"));
    } catch (IOException e) {
      return false;
    }
  }

  static void closeFolder(Path folder) {
    change(folder, Permissions::closeFolderOrItsFiles);
  }

  /** The folder stays as it is, because other programs may log there too. */
  static void closeLogFiles(Path folder) {
    change(
        folder,
        real -> {
          try (DirectoryStream<Path> files =
              Files.newDirectoryStream(real, "{server,audit}*.log*")) {
            for (Path file : files) {
              close(file);
            }
          }
        });
  }

  private static void change(Path folder, Change change) {
    Runnable work =
        () -> {
          try {
            change.make(folder.toRealPath());
          } catch (NoSuchFileException e) {
            // The umask applies when the folder is created.
          } catch (IOException e) {
            log.warn(
                "Other users may read files in {}; run chmod o-rwx on it: {}",
                folder,
                e.toString());
          }
        };
    Thread.ofPlatform().daemon().name("permissions").start(work);
  }

  private static void closeFolderOrItsFiles(Path folder) throws IOException {
    int mode = modeOf(folder);
    // A sticky folder, such as /tmp, is shared on purpose.
    if ((mode & OTHERS) == 0 || (mode & STICKY) != 0) {
      return;
    }
    // A chmod by someone outside the folder's group clears the setgid bit.
    if ((mode & SET_GROUP_ID) == 0
        && Files.getOwner(folder).getName().equals(System.getProperty("user.name"))) {
      close(folder);
      log.info("Removed the permissions of other users from {}", folder);
    } else {
      Files.walkFileTree(folder, new FileCloser());
    }
  }

  private static final class FileCloser extends SimpleFileVisitor<Path> {
    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      if (attributes.isRegularFile()) {
        close(file);
      }
      return FileVisitResult.CONTINUE;
    }

    /** Skips a deleted segment, or lost+found. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
      return FileVisitResult.CONTINUE;
    }
  }

  private static void close(Path path) throws IOException {
    try {
      int mode = modeOf(path);
      if ((mode & OTHERS) != 0) {
        Files.setAttribute(path, "unix:mode", mode & ~OTHERS);
      }
    } catch (NoSuchFileException e) {
      // The broker has deleted or rolled the file meanwhile.
    }
  }

  private static int modeOf(Path path) throws IOException {
    return (Integer) Files.getAttribute(path, "unix:mode");
  }
}
