package io.barnabas.property;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;

/**
 * Finds the defects that other processes have logged. {@link NoDefects} searches each test's
 * temporary folders, so a harness needs this only for logs that are elsewhere, or deleted early.
 */
public final class ProcessLogs {
  /**
   * A copy of {@code Defects.LOG_PREFIX}. Importing it would create a cycle between the modules.
   */
  public static final String PREFIX = "Unexpected failure in ";

  /**
   * Matches the names of process logs. Excludes segments, which also end in .log but start with a
   * digit.
   */
  private static final Pattern LOG_NAME =
      Pattern.compile("(std)?(out|err)(\\.\\d+)?|output|.*\\.out(\\.\\d+)?|\\D.*\\.log(\\..*)?");

  private static final int STACK_CHARS = 1_500;

  /**
   * The lines already reported, since a line may appear in several files. The timestamp and count
   * in a line make it unique.
   */
  private static final Set<String> SEEN = ConcurrentHashMap.newKeySet();

  private static final Set<Path> SHARED = ConcurrentHashMap.newKeySet();
  private static final Queue<String> COLLECTED = new ConcurrentLinkedQueue<>();

  private ProcessLogs() {}

  /** Registers a file or folder to be searched after every test, for defects logged from now on. */
  public static void watch(Path path) {
    if (!SHARED.contains(path)) {
      drain(path);
      SHARED.add(path);
    }
  }

  /** Searches logs that are about to be deleted. Any defect found fails the next test that ends. */
  public static void collect(Path path) {
    COLLECTED.addAll(drain(path));
  }

  /**
   * Returns the defects in this file or folder that have not been returned before, each with the
   * top of its stack trace. A test that provokes a defect calls this to clear it.
   */
  public static List<String> drain(Path path) {
    List<String> found = new ArrayList<>();
    var visitor =
        new SimpleFileVisitor<Path>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (attributes.isRegularFile()
                && LOG_NAME.matcher(String.valueOf(file.getFileName())).matches()) {
              search(file, found);
            }
            return FileVisitResult.CONTINUE;
          }

          // Skips the file: running brokers delete files, and some tests make folders unreadable.
          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path folder, IOException e) {
            return FileVisitResult.CONTINUE;
          }
        };
    try {
      Files.walkFileTree(path, visitor);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found;
  }

  /** Drains the defects logged by processes that do not belong to a single test. */
  static List<String> drainShared() {
    SHARED.forEach(ProcessLogs::collect);
    List<String> found = new ArrayList<>();
    for (String next = COLLECTED.poll(); next != null; next = COLLECTED.poll()) {
      found.add(next);
    }
    return found;
  }

  private static void search(Path file, List<String> found) {
    try (BufferedReader log = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
      for (String line = log.readLine(); line != null; line = log.readLine()) {
        if (line.contains(PREFIX) && SEEN.add(line)) {
          StringBuilder shown = new StringBuilder(file + ": " + line);
          log.mark(STACK_CHARS + 1);
          char[] stack = new char[STACK_CHARS];
          int length = Math.max(0, log.read(stack));
          found.add(shown.append('\n').append(stack, 0, length).toString());
          log.reset();
        }
      }
    } catch (IOException deleted) {
      // The file was deleted during the search; skip it.
    }
  }
}
