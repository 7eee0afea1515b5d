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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the descriptors behind the open files of a volume: the least recently used idle one is
 * closed, and opened again when it is needed. Any thread; only on Windows is a system call made
 * under the lock.
 */
final class DescriptorCache {
  private static final Logger LOG = LoggerFactory.getLogger(DescriptorCache.class);

  private final long capacity;
  private final Set<Handle> idle = new LinkedHashSet<>();
  private final TreeMap<String, List<Handle>> byName = new TreeMap<>();

  /** Names that are being renamed, replaced or deleted. */
  private final List<Path> changing = new ArrayList<>();

  private long openCount;

  DescriptorCache(long capacity) {
    this.capacity = capacity;
  }

  /** A system call. */
  interface Call<T> {
    T run() throws IOException;
  }

  /** One open file, whose descriptor stays open while it has a lease. Guarded by the cache. */
  static final class Handle {
    private final OpenOption[] reopenOptions;
    private Path path;
    private @Nullable FileChannel channel;
    private int leases = 1;
    private boolean opening = true;
    private boolean closed;
    private boolean wasDetached;

    /** Whether its name may mean another file by now. */
    private boolean isNameless;

    private Handle(Path path, OpenOption[] reopenOptions) {
      this.path = path;
      this.reopenOptions = reopenOptions;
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

  /** Its name may come to mean another file. */
  private static void keepForGood(Handle handle) {
    handle.leases++;
    handle.isNameless = true;
  }

  /**
   * Opens the file of a handle once more, in another way; the caller has a lease on the result.
   *
   * @throws NoSuchFileException if its name is not sure to mean that file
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

  /** The descriptor, good until {@link #release}. */
  FileChannel lease(Handle handle, boolean mayWait) throws IOException {
    Path path;
    synchronized (this) {
      if (handle.closed) {
        throw new ClosedChannelException();
      }
      handle.leases++;
      idle.remove(handle);
      if (handle.channel != null) {
        return handle.channel;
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

  /** A rename or deletion that came in between has opened it first. */
  private synchronized FileChannel afterFailedReopen(Handle handle, IOException failure)
      throws IOException {
    if (handle.channel != null) {
      return handle.channel;
    }
    handle.leases--;
    throw failure;
  }

  /** Of two threads that open a file at once, the first wins. */
  private FileChannel attach(Handle handle, FileChannel opened) throws IOException {
    FileChannel winner;
    synchronized (this) {
      if (handle.channel == null && !handle.closed) {
        handle.channel = opened;
        handle.opening = false;
        openCount++;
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

  synchronized void release(Handle handle) {
    handle.leases--;
    if (handle.leases == 0 && handle.channel != null) {
      idle.add(handle);
    }
  }

  /** Whether it still has its first descriptor. */
  synchronized boolean hasStayedOpen(Handle handle) {
    return !handle.wasDetached && handle.channel != null && handle.channel.isOpen();
  }

  /** Leases of unknown length, as a slow socket's, get half of the capacity. */
  synchronized boolean allowsLongLease() {
    return openCount - idle.size() < capacity / 2;
  }

  /** Closes one idle descriptor if more than so many are open, and says whether it did. */
  private boolean evict(long allowed) {
    FileChannel evicted;
    synchronized (this) {
      if (openCount <= allowed || idle.isEmpty()) {
        return false;
      }
      evicted = detach(idle.iterator().next());
    }
    try {
      Objects.requireNonNull(evicted).close();
    } catch (IOException e) {
      LOG.warn("Closing an idle file failed", e);
    }
    return true;
  }

  private @Nullable FileChannel detach(Handle handle) {
    FileChannel channel = handle.channel;
    handle.channel = null;
    handle.wasDetached = true;
    idle.remove(handle);
    openCount -= channel == null ? 0 : 1;
    return channel;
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

  /** Deletes or replaces a name. Who has the file open keeps its descriptor from now on. */
  <T> T unlink(Path path, Call<T> change) throws IOException {
    return changeName(path.toAbsolutePath(), change, this::unregister);
  }

  /** Renames a file or folder; open files follow it. */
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
   * Renames a folder where no file in it may be open. The one change under the lock, which keeps
   * its files closed.
   *
   * @throws AccessDeniedException while one of them has a lease
   */
  synchronized <T> T renameClosed(Path from, Path to, Call<T> change) throws IOException {
    Path source = from.toAbsolutePath();
    List<Handle> inside = within(source);
    if (inside.stream().anyMatch(handle -> handle.leases > 0)) {
      throw new AccessDeniedException(from.toString(), to.toString(), "a file in it is in use");
    }
    for (Handle handle : inside) {
      FileChannel channel = detach(handle);
      if (channel != null) {
        channel.close();
      }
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
    // Nobody knows which file an open call under way will get, so that one is never reopened.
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
