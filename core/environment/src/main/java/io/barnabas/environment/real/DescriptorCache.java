package io.barnabas.environment.real;

import java.io.File;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the descriptors that a volume's open files use, by closing idle descriptors and reopening
 * them on demand. Thread-safe. Leasing an open descriptor takes only that file's lock, and only on
 * Windows is a system call made under the cache's lock.
 */
final class DescriptorCache {
  private static final Logger LOG = LoggerFactory.getLogger(DescriptorCache.class);

  private final long capacity;
  private final SecondChance<Handle> open = new SecondChance<>();
  private final LongAdder leasedCount = new LongAdder();
  private final TreeMap<String, List<Handle>> byName = new TreeMap<>();

  /** Names that are being renamed, replaced or deleted. */
  private final List<Path> changing = new ArrayList<>();

  private volatile long openCount;

  DescriptorCache(long capacity) {
    this.capacity = capacity;
  }

  /** A system call. */
  interface Call<T> {
    T run() throws IOException;
  }

  /**
   * An open file, whose descriptor stays open while it is leased. The handle's lock guards the
   * lease count. Changing the descriptor takes the cache's lock and then the handle's. The cache's
   * lock guards the other fields.
   */
  final class Handle extends SecondChance.Entry {
    private final OpenOption[] reopenOptions;
    private Path path;
    private @Nullable FileChannel channel;
    private int leases = 1;
    private boolean opening = true;
    private boolean closed;
    private volatile boolean wasDetached;

    /** Whether the path may refer to another file by now. */
    private boolean isNameless;

    private Handle(Path path, OpenOption[] reopenOptions) {
      this.path = path;
      this.reopenOptions = reopenOptions;
    }

    /** Returns the descriptor, or null if the file has none now. */
    private synchronized @Nullable FileChannel addLeases(int count) {
      set(channel, leases + count);
      return channel;
    }

    private synchronized @Nullable FileChannel leaseIfOpen() {
      return channel == null ? null : addLeases(1);
    }

    private synchronized @Nullable FileChannel channel() {
      return channel;
    }

    private synchronized boolean isLeased() {
      return leases > 0;
    }

    private synchronized void set(@Nullable FileChannel newChannel, int newLeases) {
      boolean wasHeld = channel != null && leases > 0;
      channel = newChannel;
      leases = newLeases;
      if (wasHeld != (channel != null && leases > 0)) {
        leasedCount.add(wasHeld ? -1 : 1);
      }
    }

    /** Returns the previous descriptor. */
    private synchronized @Nullable FileChannel replace(@Nullable FileChannel newChannel) {
      FileChannel before = channel;
      set(newChannel, leases);
      return before;
    }
  }

  /** Opens a file; the caller has a lease on it. */
  Handle open(Path file, Call<FileChannel> opening, OpenOption... reopenOptions)
      throws IOException {
    Handle handle = new Handle(file.toAbsolutePath(), reopenOptions);
    synchronized (this) {
      register(handle);
      if (isChanging(handle)) {
        keepForGood(handle);
      }
    }
    try {
      attach(handle, patiently(opening));
      return handle;
    } catch (IOException | RuntimeException e) {
      close(handle);
      throw e;
    }
  }

  private boolean isChanging(Handle handle) {
    return !changing.isEmpty() && changing.stream().anyMatch(handle.path::startsWith);
  }

  /** Pins the descriptor permanently, because reopening the path might open another file. */
  private static void keepForGood(Handle handle) {
    handle.addLeases(1);
    handle.isNameless = true;
  }

  /**
   * Opens a handle's file a second time, with other options. The caller holds a lease on the
   * result.
   *
   * @throws NoSuchFileException if the path may no longer refer to the same file
   */
  Handle openAgain(Handle first, OpenOption... options) throws IOException {
    Path path = nameOf(first);
    Handle second = open(path, () -> FileChannel.open(path, options), options);
    try {
      if (!nameOf(first).equals(path)) {
        throw new NoSuchFileException(path.toString());
      }
      return second;
    } catch (IOException e) {
      close(second);
      throw e;
    }
  }

  private synchronized Path nameOf(Handle handle) throws NoSuchFileException {
    if (handle.isNameless
        || !byName.getOrDefault(handle.path.toString(), List.of()).contains(handle)
        || isChanging(handle)) {
      throw new NoSuchFileException(handle.path.toString());
    }
    return handle.path;
  }

  /** Makes a call that needs a descriptor, and waits while the process has none left. */
  <T> T patiently(Call<T> call) throws IOException {
    return DescriptorShortage.retry(call, () -> evict(0), true);
  }

  /** Leases the descriptor, which stays valid until {@link #release}. */
  FileChannel lease(Handle handle, boolean mayWait) throws IOException {
    handle.markUsed();
    FileChannel channel = handle.leaseIfOpen();
    return channel != null ? channel : reopen(handle, mayWait);
  }

  private FileChannel reopen(Handle handle, boolean mayWait) throws IOException {
    Path path;
    synchronized (this) {
      if (handle.closed) {
        throw new ClosedChannelException();
      }
      FileChannel channel = handle.addLeases(1);
      if (channel != null) {
        return channel;
      }
      path = handle.path;
    }
    try {
      return attach(
          handle,
          DescriptorShortage.retry(
              () -> FileChannel.open(path, handle.reopenOptions), () -> evict(0), mayWait));
    } catch (IOException e) {
      return afterFailedReopen(handle, e);
    }
  }

  /** Returns the descriptor if a concurrent rename or deletion reopened the file; else rethrows. */
  private synchronized FileChannel afterFailedReopen(Handle handle, IOException failure)
      throws IOException {
    if (handle.channel != null) {
      return handle.channel;
    }
    release(handle);
    throw failure;
  }

  /** Attaches a descriptor to the handle. If two threads open the file at once, the first wins. */
  private FileChannel attach(Handle handle, FileChannel opened) throws IOException {
    FileChannel winner;
    synchronized (this) {
      if (handle.channel == null && !handle.closed) {
        handle.replace(opened);
        handle.opening = false;
        open.add(handle);
        openCount = open.size();
      }
      winner = handle.channel;
    }
    if (!opened.equals(winner)) {
      opened.close();
    }
    if (winner == null) {
      throw new ClosedChannelException();
    }
    evict(capacity);
    return winner;
  }

  void release(Handle handle) {
    handle.addLeases(-1);
  }

  /** Whether the handle still has its original descriptor. */
  boolean hasStayedOpen(Handle handle) {
    FileChannel channel = handle.channel();
    return channel != null && channel.isOpen() && !handle.wasDetached;
  }

  /** Open-ended leases, such as for a send to a slow socket, may use half of the capacity. */
  boolean allowsLongLease() {
    return openCount < capacity / 2 || leasedCount.sum() < capacity / 2;
  }

  /** Closes one idle descriptor if more than {@code allowed} are open. Returns whether it did. */
  private boolean evict(long allowed) {
    List<FileChannel> evicted = new ArrayList<>(1);
    synchronized (this) {
      if (openCount <= allowed || open.evict(it -> detachIfIdle(it, evicted)) == null) {
        return false;
      }
    }
    try {
      evicted.getFirst().close();
    } catch (IOException e) {
      LOG.warn("Closing an idle file failed", e);
    }
    return true;
  }

  /**
   * Moves the handle's descriptor to {@code detached}, for the caller to close. Returns false if
   * the handle is leased.
   */
  private boolean detachIfIdle(Handle handle, List<FileChannel> detached) {
    synchronized (handle) {
      if (handle.isLeased()) {
        return false;
      }
      FileChannel channel = detach(handle);
      if (channel != null) {
        detached.add(channel);
      }
      return true;
    }
  }

  private @Nullable FileChannel detach(Handle handle) {
    handle.wasDetached = true;
    open.remove(handle);
    openCount = open.size();
    return handle.replace(null);
  }

  void close(Handle handle) throws IOException {
    FileChannel channel;
    synchronized (this) {
      handle.closed = true;
      unregister(handle);
      channel = detach(handle);
    }
    if (channel != null) {
      channel.close();
    }
  }

  /** Deletes or replaces a path. Open handles of the file keep their descriptors from now on. */
  <T> T unlink(Path path, Call<T> change) throws IOException {
    return changeName(path.toAbsolutePath(), change, this::unregister);
  }

  /** Renames a file or folder, and updates the paths of the affected handles. */
  <T> T rename(Path from, Path to, Call<T> change) throws IOException {
    Path source = from.toAbsolutePath();
    Path target = to.toAbsolutePath();
    return unlink(
        target,
        () ->
            changeName(
                source,
                change,
                handle -> {
                  follow(handle, source, target);
                  release(handle);
                }));
  }

  /**
   * Renames a folder on a system that forbids open files inside it. Unlike other changes, this runs
   * under the cache's lock, which keeps the files closed.
   *
   * @throws AccessDeniedException if a file in the folder is leased
   */
  synchronized <T> T renameClosed(Path from, Path to, Call<T> change) throws IOException {
    Path source = from.toAbsolutePath();
    List<Handle> inside = within(source);
    List<FileChannel> detached = new ArrayList<>();
    boolean areIdle =
        inside.stream().noneMatch(Handle::isLeased)
            && inside.stream().allMatch(handle -> detachIfIdle(handle, detached));
    for (FileChannel channel : detached) {
      channel.close();
    }
    if (!areIdle) {
      throw new AccessDeniedException(from.toString(), to.toString(), "a file in it is in use");
    }
    T result = change.run();
    inside.forEach(handle -> follow(handle, source, to.toAbsolutePath()));
    return result;
  }

  private void follow(Handle handle, Path source, Path target) {
    unregister(handle);
    handle.path = target.resolve(source.relativize(handle.path));
    register(handle);
  }

  synchronized boolean isOpen(Path file) {
    return byName.containsKey(file.toAbsolutePath().toString());
  }

  private List<Handle> within(Path name) {
    List<Handle> found = new ArrayList<>(byName.getOrDefault(name.toString(), List.of()));
    String inside = name + File.separator;
    byName.subMap(inside, inside + Character.MAX_VALUE).values().forEach(found::addAll);
    return found;
  }

  private <T> T changeName(Path name, Call<T> change, Consumer<Handle> afterwards)
      throws IOException {
    List<Handle> leased = new ArrayList<>();
    Consumer<Handle> outcome = this::release;
    try {
      for (Handle handle : beginChange(name)) {
        leaseIfThere(handle, leased);
      }
      T result = change.run();
      outcome = afterwards;
      return result;
    } finally {
      synchronized (this) {
        leased.forEach(outcome);
        changing.remove(name);
      }
    }
  }

  private synchronized List<Handle> beginChange(Path name) {
    changing.add(name);
    List<Handle> affected = within(name);
    // A concurrent open may get the old or the new file, so its handle must never be reopened.
    affected.stream().filter(handle -> handle.opening).forEach(DescriptorCache::keepForGood);
    affected.removeIf(handle -> handle.opening);
    return affected;
  }

  private void leaseIfThere(Handle handle, List<Handle> leased) throws IOException {
    try {
      lease(handle, true);
      leased.add(handle);
    } catch (ClosedChannelException | NoSuchFileException gone) {
      close(handle);
    }
  }

  private void register(Handle handle) {
    if (!handle.closed) {
      List<Handle> handles = byName.getOrDefault(handle.path.toString(), new ArrayList<>(1));
      handles.add(handle);
      byName.put(handle.path.toString(), handles);
    }
  }

  private void unregister(Handle handle) {
    List<Handle> handles = byName.get(handle.path.toString());
    if (handles != null && handles.remove(handle) && handles.isEmpty()) {
      byName.remove(handle.path.toString());
    }
  }
}
