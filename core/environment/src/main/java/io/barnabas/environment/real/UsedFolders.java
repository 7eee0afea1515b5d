package io.barnabas.environment.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Remembers the log directories that have been used on this machine. It is kept apart from them,
 * because it matters when they are absent. Blocking.
 *
 * @param files the places for the list, in order of preference; all are read
 */
public record UsedFolders(List<Path> files) {
  /** The user's home outlasts an upgrade, but a service user may have none, or one on the disk. */
  public static final UsedFolders OF_USER =
      new UsedFolders(
          Stream.of(
                  System.getenv().getOrDefault("HOME", System.getProperty("user.home", "")),
                  System.getProperty("barnabas.home", ""),
                  System.getProperty("barnabas.logs.dir", ""))
              .flatMap(UsedFolders::fileIn)
              .toList());

  private static final int MAX_LINES = 1_000;

  /**
   * One line, whose fields are separated by tabs. Up to 0.7.0 a line had only the folder.
   *
   * @param disk the mount point of the folder's own disk; empty for the root file system
   * @param address where the broker listened, as {@code HOST:PORT}
   */
  public record Use(String folder, String disk, String address) {
    private static Use parse(String line) {
      String[] fields = (line + "\t\t").split("\t", -1);
      return new Use(fields[0], fields[1], fields[2]);
    }

    private String line() {
      return String.join("\t", folder, disk, address);
    }
  }

  private static Stream<Path> fileIn(String folder) {
    try {
      return Stream.of(Path.of(folder, ".barnabas-disks")).filter(Path::isAbsolute);
    } catch (InvalidPathException notInThisLocale) {
      return Stream.empty();
    }
  }

  public List<Use> all() {
    return files.stream().flatMap(it -> read(it).stream()).distinct().toList();
  }

  /** Replaces what is known of the folder. Returns whether the note would outlast its disk. */
  boolean note(Use use) {
    boolean isSafe = false;
    for (Path file : files) {
      List<Use> uses = read(file);
      if (!isSafe || uses.stream().anyMatch(it -> it.folder().equals(use.folder()))) {
        boolean isWritten = uses.contains(use) || write(file, uses, use);
        isSafe |= isWritten && (use.disk().isEmpty() || !file.startsWith(use.disk()));
      }
    }
    return isSafe;
  }

  private static List<Use> read(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8).lines().map(Use::parse).toList();
    } catch (IOException absent) {
      return List.of();
    }
  }

  /** Brokers that start at the same moment may undo each other's note, until their next start. */
  private static boolean write(Path file, List<Use> known, Use use) {
    List<Use> uses = new ArrayList<>(known);
    uses.removeIf(it -> it.folder().equals(use.folder()));
    if (uses.size() >= MAX_LINES) {
      uses.remove(uses.stream().filter(UsedFolders::isDeleted).findFirst().orElse(uses.getFirst()));
    }
    uses.add(use);
    try {
      Path draft = Files.createTempFile(file.getParent(), ".barnabas-disks", null);
      try {
        Files.write(draft, uses.stream().map(Use::line).toList(), WRITE, SYNC);
        Files.move(draft, file, ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(draft);
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Looks only at the root file system, because another disk may hang or be unmounted. */
  private static boolean isDeleted(Use use) {
    return use.disk().isEmpty() && !new File(use.folder()).exists();
  }
}
