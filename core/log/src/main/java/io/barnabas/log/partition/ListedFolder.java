package io.barnabas.log.partition;

import io.barnabas.environment.DiskMeter;
import io.barnabas.environment.FileCache;
import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A caching view of the volume, used while one log is opened. The opening checks read the same few
 * files, so names and sizes come from a single listing, and the last segment stays open with its
 * first block in memory.
 *
 * <p>Writes and syncs pass straight through. Creating, renaming or deleting a file turns the cache
 * off. No other code may change the folder meanwhile. Blocking.
 */
final class ListedFolder implements Volume, Closeable {
  private final Volume volume;
  private final Path folder;
  private final Map<String, ListedFile> files = new LinkedHashMap<>();
  private @Nullable ListedFile lastSegment;
  private boolean knowsNames = true;
  private OpenMode lastSegmentMode = OpenMode.READ;

  ListedFolder(Volume volume, Path folder) throws IOException {
    this.volume = volume;
    this.folder = folder;
    try {
      for (Entry entry : volume.list(folder)) {
        ListedFile file = new ListedFile(entry);
        files.put(entry.name(), file);
        lastSegment = entry.name().endsWith(SegmentPaths.LOG) ? file : lastSegment;
        knowsNames &= !entry.isFolder(); // a folder entry may be a broken link
      }
    } catch (NoSuchFileException e) {
      knowsNames = false;
    }
  }

  /** Makes the first open of the last segment writable, which saves reopening it for the write. */
  void expectWrite() {
    lastSegmentMode = OpenMode.WRITE;
  }

  /** The file name of a path, or null if the cached listing does not cover the path. */
  private @Nullable String nameOf(Path path) {
    String whole = path.toString();
    String prefix = folder.toString();
    int end = whole.lastIndexOf(path.getFileSystem().getSeparator());
    return knowsNames && end == prefix.length() && whole.startsWith(prefix)
        ? whole.substring(end + 1)
        : null;
  }

  @Override
  public VolumeFile open(Path path, OpenMode mode) throws IOException {
    ListedFile file = files.get(nameOf(path));
    if (mode == OpenMode.READ) {
      return file == null ? volume.open(path, mode) : file.retain();
    }
    if (file == null || mode != OpenMode.WRITE || file.owners > 0) {
      return changing().open(path, mode);
    }
    if (file.opened == null || file.mode != mode) {
      file.release();
      file.open(mode);
    }
    return file.retain();
  }

  @Override
  public ByteBuffer readFully(Path file) throws IOException {
    return volume.readFully(file);
  }

  @Override
  public boolean exists(Path path) throws IOException {
    String name = nameOf(path);
    return name == null ? volume.exists(path) : files.containsKey(name);
  }

  @Override
  public List<Entry> list(Path path) throws IOException {
    if (!knowsNames || !path.equals(folder)) {
      return volume.list(path);
    }
    List<Entry> entries = new ArrayList<>(files.size());
    for (ListedFile file : files.values()) {
      try (VolumeFile held = file.retain()) {
        entries.add(new Entry(file.name, false, held.size()));
      }
    }
    return entries;
  }

  @Override
  public List<Entry> list(Path path, String suffix) throws IOException {
    return volume.list(path, suffix);
  }

  /** Drops the cache before a change, because an open segment keeps its space after deletion. */
  private Volume changing() throws IOException {
    close();
    return volume;
  }

  @Override
  public void close() throws IOException {
    knowsNames = false;
    if (lastSegment != null) {
      lastSegment.release();
      lastSegment = null;
    }
  }

  @Override
  public void createDirectories(Path path) throws IOException {
    changing().createDirectories(path);
  }

  @Override
  public void move(Path from, Path to) throws IOException {
    changing().move(from, to);
  }

  @Override
  public boolean delete(Path path) throws IOException {
    return changing().delete(path);
  }

  @Override
  public Closeable lock(Path file) throws IOException {
    return changing().lock(file);
  }

  @Override
  public long lastModifiedMs(Path file) throws IOException {
    return volume.lastModifiedMs(file);
  }

  @Override
  public void syncDirectory(Path path) throws IOException {
    volume.syncDirectory(path);
  }

  @Override
  public long usableBytes(Path path) throws IOException {
    return volume.usableBytes(path);
  }

  @Override
  public long totalBytes(Path path) throws IOException {
    return volume.totalBytes(path);
  }

  @Override
  public DiskMeter meter() {
    return volume.meter();
  }

  /** A file of the listing, opened lazily when its content is needed. */
  private final class ListedFile implements VolumeFile {
    private final String name;
    private @Nullable VolumeFile opened;
    private @Nullable ByteBuffer firstBlock;
    private OpenMode mode = OpenMode.READ;
    private int owners;

    /** The cached size, or -1 if it must be read from the file. */
    private long sizeBytes;

    ListedFile(Entry entry) {
      name = entry.name();
      sizeBytes = entry.sizeBytes();
    }

    private VolumeFile file() throws IOException {
      return opened != null ? opened : open(equals(lastSegment) ? lastSegmentMode : OpenMode.READ);
    }

    private VolumeFile open(OpenMode wanted) throws IOException {
      mode = wanted;
      opened = volume.open(path(), wanted);
      return opened;
    }

    private VolumeFile resizing() throws IOException {
      sizeBytes = -1;
      firstBlock = null;
      return file();
    }

    @Override
    public Path path() {
      return folder.resolve(name);
    }

    @Override
    public long size() throws IOException {
      sizeBytes = knowsNames && sizeBytes >= 0 ? sizeBytes : file().size();
      return sizeBytes;
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
      if (!target.hasRemaining()) {
        return 0;
      }
      if (!equals(lastSegment) || position + target.remaining() > Math.min(size(), BLOCK_BYTES)) {
        return file().read(target, position);
      }
      if (firstBlock == null) {
        ByteBuffer block = ByteBuffer.allocate((int) Math.min(size(), BLOCK_BYTES));
        file().read(block, 0);
        firstBlock = block.flip();
      }
      int count = Math.clamp(firstBlock.limit() - position, 0, target.remaining());
      target.put(firstBlock.slice((int) Math.min(position, firstBlock.limit()), count));
      return count;
    }

    @Override
    public void write(long position, ByteBuffer... sources) throws IOException {
      ByteBuffer block = firstBlock;
      long knownBytes = sizeBytes;
      boolean isRewrite =
          position == 0 && sources.length == 1 && block != null && block.equals(sources[0]);
      resizing().write(position, sources);
      if (isRewrite) {
        firstBlock = block;
        sizeBytes = knownBytes;
      }
    }

    /** Asking about small files would slow a start with many partitions. */
    @Override
    public boolean isInMemory(long position, int rangeBytes) {
      try {
        return size() < DiskMeter.REQUEST_BYTES || file().isInMemory(position, rangeBytes);
      } catch (IOException e) {
        return true; // the read will report it
      }
    }

    @Override
    public void load(long position, int rangeBytes) throws IOException {
      file().load(position, rangeBytes);
    }

    @Override
    public FileCache cache() {
      return opened == null ? FileCache.UNKNOWN : opened.cache();
    }

    @Override
    public void truncate(long newBytes) throws IOException {
      resizing().truncate(newBytes);
    }

    @Override
    public void sync() throws IOException {
      firstBlock = null; // a failed write-back may have lost this block
      file().sync();
    }

    @Override
    public VolumeFile retain() {
      owners++;
      return this;
    }

    @Override
    public void close() throws IOException {
      owners--;
      if (!equals(lastSegment)) {
        release();
      }
    }

    private void release() throws IOException {
      VolumeFile closing = opened;
      if (owners == 0 && closing != null) {
        opened = null;
        closing.close();
      }
    }
  }
}
