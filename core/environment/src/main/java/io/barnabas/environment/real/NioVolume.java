package io.barnabas.environment.real;

import io.barnabas.environment.DiskMeter;
import io.barnabas.environment.DiskWork;
import io.barnabas.environment.FileLockedException;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.Entry;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The machine's file system. Its calls may come from any thread that may block. */
public final class NioVolume implements Volume {
  private static final Logger LOG = LoggerFactory.getLogger(NioVolume.class);

  private final DescriptorCache descriptors;
  private final AlignedBuffer aligned;
  private final WindowsNames windows;
  private final boolean syncs;

  private final CachedFile.Memory verified = new CachedFile.Memory();
  private final AtomicBoolean toldOfFallback = new AtomicBoolean();
  private final PacedDeletion deletion = PacedDeletion.ofMachine();
  private final ParallelWork parallel = new ParallelWork();

  /** A volume whose open files keep their descriptors until the process runs out of them. */
  public NioVolume() {
    this(Long.MAX_VALUE);
  }

  /** A volume whose open files, however many, share about so many descriptors. */
  public NioVolume(long maxDescriptors) {
    this(maxDescriptors, 0);
  }

  /** The same with so much direct memory for I/O past the page cache. */
  public NioVolume(long maxDescriptors, long directIoBytes) {
    this(maxDescriptors, directIoBytes, true);
  }

  /**
   * @param syncs false if the files need not outlive the operating system, as in a test. They still
   *     outlive a killed process.
   */
  public NioVolume(long maxDescriptors, long directIoBytes, boolean syncs) {
    descriptors = new DescriptorCache(maxDescriptors);
    aligned = new AlignedBuffer(directIoBytes);
    windows = new WindowsNames(descriptors);
    this.syncs = syncs;
  }

  @Override
  public void runAll(List<? extends DiskWork<?>> parts) throws IOException {
    if (parts.size() > 1) {
      parallel.runAll(this, parts);
    } else {
      Volume.super.runAll(parts);
    }
  }

  @Override
  public VolumeFile open(Path file, OpenMode mode) throws IOException {
    if (mode == OpenMode.DIRECT) {
      return openDirect(file);
    }
    OpenOption access = mode == OpenMode.READ ? StandardOpenOption.READ : StandardOpenOption.WRITE;
    DescriptorCache.Handle handle =
        descriptors.open(file, () -> openChannel(file, mode), StandardOpenOption.READ, access);
    try {
      if (mode != OpenMode.READ) {
        SecretFiles.restrictIfMetadata(file);
      }
      return new NioVolumeFile(file, descriptors, handle, false, syncs, aligned, verified);
    } finally {
      descriptors.release(handle);
    }
  }

  /** Past the descriptor cache, whose bookkeeping costs more than the read of a small file. */
  @Override
  public ByteBuffer readFully(Path file) throws IOException {
    CallClock.onNextCall();
    try (FileChannel channel = descriptors.patiently(() -> FileChannel.open(file))) {
      ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(channel.size()));
      TransferBuffer.get().read(channel, content, 0);
      return content.flip();
    }
  }

  /** Such files are few, and keep their descriptors: the journal never waits for one. */
  private VolumeFile openDirect(Path file) throws IOException {
    DescriptorCache.Handle handle =
        syncs && DirectOption.isUsable()
            ? openPastPageCache(file)
            : descriptors.open(file, () -> openChannel(file, OpenMode.WRITE));
    return new NioVolumeFile(file, descriptors, handle, true, syncs, aligned, verified);
  }

  private DescriptorCache.Handle openPastPageCache(Path file) throws IOException {
    try {
      return descriptors.open(file, () -> openChannel(file, OpenMode.DIRECT));
    } catch (UnsupportedOperationException | IOException e) {
      // What else may be wrong shows in the second attempt too.
      DescriptorCache.Handle buffered =
          descriptors.open(file, () -> openChannel(file, OpenMode.WRITE));
      if (!toldOfFallback.getAndSet(true)) {
        LOG.info(
            "No direct I/O for {} ({}): using buffered writes with fsync", file, e.getMessage());
      }
      return buffered;
    }
  }

  private static FileChannel openChannel(Path file, OpenMode mode) throws IOException {
    return switch (mode) {
      case READ -> FileChannel.open(file, StandardOpenOption.READ);
      case WRITE ->
          FileChannel.open(
              file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
      case TRUNCATE -> emptied(openChannel(file, OpenMode.WRITE));
      case DIRECT -> DirectOption.open(file);
    };
  }

  /** TRUNCATE_EXISTING can't be had together with READ. */
  private static FileChannel emptied(FileChannel channel) throws IOException {
    return channel.truncate(0);
  }

  @Override
  public <T> T metered(DiskMeter meter, DiskWork<T> work) throws IOException {
    DiskMeter outer = ThreadMeter.get();
    ThreadMeter.set(meter);
    try {
      return work.run(this);
    } finally {
      ThreadMeter.set(outer);
    }
  }

  @Override
  public DiskMeter meter() {
    return ThreadMeter.get();
  }

  @Override
  public boolean exists(Path path) {
    return Files.exists(path);
  }

  @Override
  public List<Entry> list(Path folder) throws IOException {
    return list(folder, "");
  }

  @Override
  @SuppressWarnings("StreamResourceLeak") // the lambda's stream is the resource of the try
  public List<Entry> list(Path folder, String suffix) throws IOException {
    List<Entry> entries = new ArrayList<>();
    try (DirectoryStream<Path> paths =
        descriptors.patiently(() -> Files.newDirectoryStream(folder))) {
      for (Path path : paths) {
        String whole = path.toString();
        String name = whole.substring(whole.lastIndexOf(File.separatorChar) + 1);
        if (name.endsWith(suffix) && (FileRules.ARE_POSIX || !WindowsNames.isUnlinked(name))) {
          addEntry(path, name, entries);
        }
      }
    }
    entries.sort(Comparator.comparing(Entry::name));
    return entries;
  }

  private static void addEntry(Path path, String name, List<Entry> entries) throws IOException {
    try {
      BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
      boolean isFolder = attributes.isDirectory();
      long sizeBytes = isFolder ? 0 : attributes.size();
      entries.add(new Entry(name, isFolder, sizeBytes));
    } catch (NoSuchFileException gone) {
      // A link may lead to a partition on an unmounted disk. Anything else was deleted just now.
      if (Files.isSymbolicLink(path)) {
        entries.add(new Entry(name, true, 0));
      }
    }
  }

  @Override
  public long lastModifiedMs(Path file) throws IOException {
    return Files.getLastModifiedTime(file).toMillis();
  }

  @Override
  public void createDirectories(Path folder) throws IOException {
    Files.createDirectories(folder);
    SecretFiles.restrictIfMetadata(folder);
  }

  @Override
  public void move(Path from, Path to) throws IOException {
    if (FileRules.ARE_POSIX) {
      descriptors.rename(from, to, () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
    } else {
      windows.move(from, to);
    }
    SecretFiles.restrictIfMetadata(to);
  }

  @Override
  public boolean delete(Path path) throws IOException {
    return FileRules.ARE_POSIX
        ? descriptors.unlink(path, () -> deletion.delete(path))
        : windows.delete(path);
  }

  @Override
  public boolean deleteRecursively(Path folder) throws IOException {
    if (Files.isDirectory(folder)) {
      for (Entry entry : list(folder)) {
        Path child = folder.resolve(entry.name());
        if (entry.isFolder() && !Files.isSymbolicLink(child)) {
          deleteRecursively(child);
        } else {
          delete(child);
        }
      }
    }
    return delete(folder);
  }

  @Override
  public Closeable lock(Path file) throws IOException {
    FileChannel channel = descriptors.patiently(() -> openChannel(file, OpenMode.WRITE));
    try {
      if (channel.tryLock() != null) {
        return FileRules.ARE_POSIX ? channel : windows.whileLocked(file, channel);
      }
    } catch (OverlappingFileLockException heldInThisProcess) {
      // Closed below like a lock that another process holds.
    }
    channel.close();
    throw new FileLockedException(file);
  }

  @Override
  public void syncDirectory(Path folder) throws IOException {
    if (!syncs) {
      FileRules.requireFolder(folder);
      return;
    }
    descriptors.patiently(
        () -> {
          long startNs = System.nanoTime();
          FileRules.syncFolder(folder);
          ThreadMeter.countSync(startNs);
          return folder;
        });
  }

  @Override
  public long usableBytes(Path path) throws IOException {
    return totalBytes(path) == Long.MAX_VALUE ? Long.MAX_VALUE : path.toFile().getUsableSpace();
  }

  /**
   * A file system without a size, such as ramfs, counts as elastic. Only a {@link
   * java.nio.file.FileStore} tells it from a failure, and a chroot may not give one.
   */
  @Override
  public long totalBytes(Path path) throws IOException {
    long bytes = path.toFile().getTotalSpace();
    try {
      bytes = bytes > 0 ? bytes : Files.getFileStore(path).getTotalSpace();
    } catch (IOException e) {
      throw new IOException("The disk of " + path + " does not answer", e);
    }
    return bytes > 0 ? bytes : Long.MAX_VALUE;
  }

  @Override
  public Optional<Mount> mountOf(Path path) {
    return MountTable.OF_MACHINE.above(path);
  }
}
