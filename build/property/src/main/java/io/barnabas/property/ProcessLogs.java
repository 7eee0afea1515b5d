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
  /** As {@code Defects.LOG_PREFIX}, whose module needs this one for its tests. */
  public static final String PREFIX = "Unexpected failure in ";

  /** Segments end in .log too, and start with a digit. */
  private static final Pattern LOG_NAME =
      Pattern.compile("(std)?(out|err)(\\.\\d+)?|output|.*\\.out(\\.\\d+)?|\\D.*\\.log(\\..*)?");

  private static final int STACK_CHARS = 1_500;

  /** A line has its time and its count, and may stand in several files. */
  private static final Set<String> SEEN = ConcurrentHashMap.newKeySet();

  private static final Set<Path> SHARED = ConcurrentHashMap.newKeySet();
  private static final Queue<String> COLLECTED = new ConcurrentLinkedQueue<>();

  private ProcessLogs() {}

  /** Has every test search this file or folder, for what is logged from now on. */
  public static void watch(Path path) {
    if (!SHARED.contains(path)) {
      drain(path);
      SHARED.add(path);
    }
  }

  /** Searches logs that are about to be deleted. What they have fails the next test that ends. */
  public static void collect(Path path) {
    COLLECTED.addAll(drain(path));
  }

  /**
   * The defects in this file or folder that nobody has taken yet, each with the top of its stack. A
   * test that provokes one takes it with this.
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

          // Running brokers delete files, and some tests make folders unreadable.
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

  /** Those of the processes that belong to no one test. */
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
      // As a file that the walk missed.
    }
  }
}
