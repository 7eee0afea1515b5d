package io.barnabas.observability.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;

import io.barnabas.observability.status.AuditEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the audit log's latest changes in two files, with a line of tab-separated fields for each.
 * A change stays in memory until it is written, so no caller waits for the disk. Thread-safe.
 */
final class StoredChanges {
  private static final Logger log = LoggerFactory.getLogger(StoredChanges.class);
  private static final String FILE = "audit.changes";
  private static final String OLDER_FILE = FILE + ".1";
  private static final int MAX_FILE_BYTES = 2 << 20;
  private static final int MAX_UNWRITTEN = 10_000;
  private static final int FIELDS = 5;

  /** The oldest first. Has its own lock, which is never held during I/O. */
  private final Deque<AuditEvent> unwritten = new ArrayDeque<>();

  private final AtomicBoolean isDue = new AtomicBoolean();
  private volatile @Nullable Path directory;
  private boolean isFailing;

  void storeIn(Path chosen) {
    directory = chosen;
    storeSoon();
  }

  void add(AuditEvent change) {
    synchronized (unwritten) {
      unwritten.add(change);
      if (unwritten.size() > MAX_UNWRITTEN) {
        unwritten.removeFirst();
      }
    }
    storeSoon();
  }

  private List<AuditEvent> unwritten() {
    synchronized (unwritten) {
      return List.copyOf(unwritten);
    }
  }

  private void storeSoon() {
    if (directory != null && !isDue.getAndSet(true)) {
      Thread.ofVirtual().name("audit-changes").start(this::store);
    }
  }

  /** After a failure, the next change brings another attempt. Blocks. */
  @SuppressWarnings("ReferenceEquality") // two changes may be equal
  synchronized void store() {
    isDue.set(false);
    Path folder = directory;
    List<AuditEvent> batch = unwritten();
    if (folder == null || batch.isEmpty()) {
      return;
    }
    try {
      append(folder.resolve(FILE), batch);
      isFailing = false;
    } catch (IOException e) {
      if (!isFailing) {
        log.warn("The console's audit log will lack changes after a restart: {}", e.toString());
      }
      isFailing = true;
      return;
    }
    synchronized (unwritten) {
      for (AuditEvent written : batch) {
        if (unwritten.peekFirst() == written) {
          unwritten.removeFirst();
        }
      }
    }
  }

  /** The line break comes first, so that a line that a crash has torn spoils no other. */
  private static void append(Path file, List<AuditEvent> batch) throws IOException {
    if (Files.exists(file) && Files.size(file) >= MAX_FILE_BYTES) {
      Files.move(file, file.resolveSibling(OLDER_FILE), StandardCopyOption.ATOMIC_MOVE);
    }
    String lines = batch.stream().map(it -> "\n" + line(it)).collect(Collectors.joining());
    Files.write(file, lines.getBytes(UTF_8), CREATE, APPEND, DSYNC);
  }

  private static String line(AuditEvent it) {
    return String.join(
        "\t", Long.toString(it.timeMs()), it.principal(), it.host(), it.cluster(), it.what());
  }

  /** The oldest first. Blocks. */
  synchronized List<AuditEvent> all() {
    List<AuditEvent> all = new ArrayList<>();
    Path folder = directory;
    if (folder != null) {
      Stream.of(OLDER_FILE, FILE)
          .map(folder::resolve)
          .filter(Files::exists)
          .forEach(file -> all.addAll(read(file)));
    }
    all.addAll(unwritten());
    return all;
  }

  private static List<AuditEvent> read(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8)
          .lines()
          .map(line -> line.split("\t", FIELDS))
          .filter(it -> it.length == FIELDS && it[0].matches("\\d{1,18}"))
          .map(
              it ->
                  new AuditEvent(
                      Long.parseLong(it[0]),
                      AuditEvent.Kind.CHANGED,
                      it[1],
                      it[2],
                      it[4],
                      1,
                      it[3]))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
