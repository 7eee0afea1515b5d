package io.barnabas.environment.real;

import io.barnabas.environment.Defects;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Unlinks a large file at once, but frees its blocks in steps. On a file system mounted with {@code
 * discard}, every sync waits while the device discards freed blocks. Thread-safe.
 *
 * <p>If pacing is not possible or the process exits, the remaining blocks are freed at once.
 */
final class PacedDeletion {
  /**
   * Files are truncated at multiples of this size, so never within a page cache folio (at most 2
   * MiB with 4 KiB pages). Linux would zero the rest of the folio, which a socket may still be
   * sending.
   */
  static final long STEP_BYTES = 4 << 20;

  /** Limits the pending deletions, because each holds a descriptor. */
  static final int MAX_FILES = 128;

  private static final int PAGE_BYTES = 4096;
  private static final long MIN_PAUSE_NS = 5_000_000;
  private static final long MAX_PAUSE_NS = 100_000_000;
  private static final Logger LOG = LoggerFactory.getLogger(PacedDeletion.class);

  private final LongPredicate discards;
  private final Predicate<Path> hasRoom;
  private final Supplier<Executor> newWorker;
  private final Semaphore places = new Semaphore(MAX_FILES);

  /** One worker per device, so that a hung device does not delay freeing space on the others. */
  private final Map<Long, Executor> workers = new ConcurrentHashMap<>();

  PacedDeletion(LongPredicate discards, Predicate<Path> hasRoom, Supplier<Executor> newWorker) {
    this.discards = discards;
    this.hasRoom = hasRoom;
    this.newWorker = newWorker;
  }

  static PacedDeletion ofMachine() {
    return new PacedDeletion(
        device -> isMountedWithDiscard(Path.of("/proc/self/mountinfo"), device),
        file -> file.toFile().getUsableSpace() > file.toFile().getTotalSpace() / 10,
        () ->
            new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform()
                    .name("deletion")
                    .daemon()
                    .uncaughtExceptionHandler((ended, e) -> Defects.report(e))
                    .factory()));
  }

  static boolean isMountedWithDiscard(Path mountInfo, long device) {
    String number = ((device >> 8) & 0xfff) + ":" + ((device & 0xff) | ((device >> 12) & 0xfff00));
    try {
      return Files.readAllLines(mountInfo, StandardCharsets.ISO_8859_1).stream()
          .map(line -> List.of(line.split(" ", -1)))
          .filter(fields -> fields.indexOf(number) == 2)
          .anyMatch(fields -> List.of(fields.getLast().split(",", -1)).contains("discard"));
    } catch (IOException notLinux) {
      return false;
    }
  }

  /** Behaves like {@link Files#deleteIfExists}. */
  boolean delete(Path path) throws IOException {
    Optional<Executor> worker = workerFor(path);
    Optional<HeldFile> held = worker.flatMap(found -> HeldFile.open(path));
    boolean isHandedOver = false;
    try {
      boolean existed = Files.deleteIfExists(path);
      if (held.isPresent() && places.tryAcquire()) {
        worker.orElseThrow().execute(() -> free(held.orElseThrow()));
        isHandedOver = true;
      }
      return existed;
    } finally {
      if (!isHandedOver) {
        held.ifPresent(HeldFile::close);
      }
    }
  }

  private Optional<Executor> workerFor(Path path) {
    try {
      if (path.toFile().length() <= STEP_BYTES
          || !Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
        return Optional.empty();
      }
      long device = (Long) Files.getAttribute(path, "unix:dev");
      return discards.test(device) && hasRoom.test(path) && HeldFile.pageBytes() == PAGE_BYTES
          ? Optional.of(workers.computeIfAbsent(device, unknown -> newWorker.get()))
          : Optional.empty();
    } catch (IOException | UnsupportedOperationException e) {
      return Optional.empty(); // the deletion itself will report any real problem
    }
  }

  /** Pauses after each step for as long as the step took, leaving commits half the device time. */
  private void free(HeldFile file) {
    try (file) {
      long sizeBytes = file.isUnreachable() ? Files.size(file.path()) : 0;
      while (sizeBytes > 0 && hasRoom.test(file.path())) {
        sizeBytes = (sizeBytes - 1) / STEP_BYTES * STEP_BYTES;
        long startNs = System.nanoTime();
        if (!file.cutTo(sizeBytes)) {
          return;
        }
        LockSupport.parkNanos(Math.clamp(System.nanoTime() - startNs, MIN_PAUSE_NS, MAX_PAUSE_NS));
      }
    } catch (IOException e) {
      LOG.debug("Paced deletion failed; freeing the file's space at once", e);
    } finally {
      places.release();
    }
  }
}
