package io.barnabas.environment.real;

import io.barnabas.environment.DiskMeter;
import io.barnabas.environment.FileCache;
import io.barnabas.environment.MemoryFile;
import io.barnabas.environment.Owners;
import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A file of the machine's file system. */
public final class NioVolumeFile implements VolumeFile {
  /** As much of the device as others, who want a sync, may have to wait for. */
  private static final int LOAD_BYTES = DiskMeter.REQUEST_BYTES;

  /** Less is read as quickly through the page cache. */
  private static final int MIN_COLD_BYTES = 64 << 10;

  private final Path path;
  private final DescriptorCache descriptors;
  private final DescriptorCache.Handle handle;
  private final boolean isDirect;
  private final boolean syncs;
  private final AlignedBuffer aligned;
  private final HotChunks hot = new HotChunks();
  private final Owners owners;

  private final CachedFile.Memory verified;
  private volatile @Nullable CachedFile cache;

  /** The step that {@link #announceRead} was last called in. */
  private volatile long announcedStep = -1;

  /**
   * @param isDirect whether writes must be of whole blocks from aligned memory
   */
  NioVolumeFile(
      Path path,
      DescriptorCache descriptors,
      DescriptorCache.Handle handle,
      boolean isDirect,
      boolean syncs,
      AlignedBuffer aligned,
      CachedFile.Memory verified) {
    this.path = path;
    owners = new Owners(path);
    this.descriptors = descriptors;
    this.handle = handle;
    this.aligned = aligned;
    this.isDirect = isDirect;
    this.syncs = syncs;
    this.verified = verified;
  }

  /** Keeps the file's descriptor open. Only positional calls may be made on it. Close it once. */
  public final class Lease implements AutoCloseable {
    private final FileChannel channel;

    private Lease(boolean mayWait) throws IOException {
      if (mayWait) {
        CallClock.onNextCall();
      }
      channel = descriptors.lease(handle, mayWait);
    }

    public FileChannel channel() {
      return channel;
    }

    /**
     * As {@link FileChannel#transferTo}. On Windows that would map the file, and so make a
     * concurrent truncation or deletion fail.
     */
    public long transferTo(long position, long sizeBytes, WritableByteChannel target)
        throws IOException {
      if (FileRules.ARE_POSIX) {
        return channel.transferTo(position, sizeBytes, target);
      }
      ByteBuffer bytes = TransferBuffer.get().memory();
      readDirect(channel, bytes.limit((int) Math.min(sizeBytes, bytes.capacity())), position);
      return target.write(bytes.flip());
    }

    @Override
    public void close() {
      descriptors.release(handle);
    }
  }

  /** A lease for a moment. May open the file again, but never waits for a descriptor. */
  public Lease lease() throws IOException {
    return new Lease(false);
  }

  @Override
  public Closeable pin() throws IOException {
    return lease()::close;
  }

  /**
   * A lease for as long as a socket takes. Empty if descriptors are short, and on Windows, where it
   * would keep the folder from being renamed.
   */
  public Optional<Lease> longLease() {
    try {
      return FileRules.ARE_POSIX && descriptors.allowsLongLease()
          ? Optional.of(lease())
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // reading it will tell
    }
  }

  /**
   * The channel, for sending a range without copying it. Good as long as the caller owns the file;
   * its position is nobody's, so only positional calls may be made. Unlike a lease, this holds a
   * descriptor until the file is closed.
   */
  public FileChannel channel() {
    try {
      return lease().channel();
    } catch (ClosedChannelException e) {
      return closedChannel();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Keeping the file's own would take 400 bytes for each file whose descriptor was evicted. */
  private static FileChannel closedChannel() {
    Path anyFile = Path.of(System.getProperty("java.home"), "lib", "modules");
    try (FileChannel channel = FileChannel.open(anyFile)) {
      return channel;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Path path() {
    return path;
  }

  @Override
  public long size() throws IOException {
    try (Lease lease = new Lease(true)) {
      return lease.channel.size();
    }
  }

  @Override
  public int read(ByteBuffer target, long position) throws IOException {
    announceRead(position);
    try (Lease lease = new Lease(true)) {
      return target.isDirect()
          ? readDirect(lease.channel, target, position)
          : TransferBuffer.get().read(lease.channel, target, position);
    }
  }

  /**
   * Who uses the {@link #cache} calls {@link FileCache#beforeRead}. This does it for all others.
   */
  private void announceRead(long position) {
    long step = position / FileCache.MAX_READ_BYTES;
    if (cache == null && step != announcedStep && !verified.isEmpty()) {
      announcedStep = step;
      new CachedFile(this, verified).beforeRead(step * FileCache.MAX_READ_BYTES);
    }
  }

  private static int readDirect(FileChannel channel, ByteBuffer target, long position)
      throws IOException {
    int start = target.position();
    while (target.hasRemaining()) {
      if (channel.read(target, position + target.position() - start) < 0) {
        break;
      }
    }
    return target.position() - start;
  }

  @Override
  public ByteBuffer peek(long position, int maxBytes) throws IOException {
    announceRead(position);
    ByteBuffer bytes = TransferBuffer.get().memory();
    try (Lease lease = new Lease(true)) {
      readDirect(lease.channel, bytes.limit(Math.min(maxBytes, bytes.capacity())), position);
    }
    return bytes.flip();
  }

  @Override
  public Optional<MemoryFile> readCold(long position, int sizeBytes, long stableBytes) {
    if (sizeBytes < MIN_COLD_BYTES || !DirectOption.isUsable() || isInMemory(position, sizeBytes)) {
      return Optional.empty();
    }
    try {
      DescriptorCache.Handle direct = descriptors.openAgain(handle, DirectOption.forReading());
      try {
        descriptors.release(direct);
        FileChannel channel = descriptors.lease(direct, true);
        try {
          return aligned.read(path, channel, position, sizeBytes);
        } finally {
          descriptors.release(direct);
        }
      } finally {
        descriptors.close(direct);
      }
    } catch (IOException | UnsupportedOperationException e) {
      return Optional.empty(); // what is wrong with the file shows when the page cache tries
    }
  }

  @Override
  public boolean isInMemory(long position, int sizeBytes) {
    long end = position + sizeBytes;
    long nowNs = System.nanoTime();
    try {
      for (int chunk = HotChunks.chunkOf(position); HotChunks.startOf(chunk) < end; chunk++) {
        if (!hot.isHot(chunk, nowNs) && !isInMemory(chunk, position, end, nowNs)) {
          return false;
        }
      }
      return true;
    } catch (IOException | UnsupportedOperationException e) {
      // A file system without mappings, or a range that is not there: reading it will tell.
      return true;
    }
  }

  /** Of a chunk that is not all there, what is between the positions may be. */
  private boolean isInMemory(int chunk, long start, long end, long nowNs) throws IOException {
    try (Lease lease = lease()) {
      FileChannel channel = lease.channel;
      long chunkStart = HotChunks.startOf(chunk);
      long chunkEnd = Math.min(chunkStart + HotChunks.CHUNK_BYTES, channel.size());
      if (isLoaded(channel, chunkStart, chunkEnd)) {
        hot.noteHot(chunk, nowNs);
        return true;
      }
      return isLoaded(channel, Math.max(start, chunkStart), Math.min(end, chunkEnd));
    }
  }

  /** Asks the system whatever it said a moment ago; false where it does not tell. */
  boolean isInMemoryNow(long start, long end) {
    try (Lease lease = lease()) {
      boolean isLoaded = end <= lease.channel.size() && isLoaded(lease.channel, start, end);
      if (isLoaded) {
        hot.noteHot(start, end, System.nanoTime());
      }
      return isLoaded;
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /**
   * Asks mincore(2), by a mapping that is never touched. The range must be in the file: the JDK
   * extends a writable file to any mapping's end.
   */
  private static boolean isLoaded(FileChannel channel, long start, long end) throws IOException {
    if (start >= end) {
      return true;
    }
    if (!FileRules.ARE_POSIX) {
      return false; // Windows does not tell, and can't truncate a file while it is mapped
    }
    try (Arena arena = Arena.ofConfined()) {
      return channel.map(MapMode.READ_ONLY, start, end - start, arena).isLoaded();
    }
  }

  @Override
  public void load(long position, int sizeBytes) throws IOException {
    Objects.requireNonNullElseGet(cache, () -> new CachedFile(this, verified)).beforeRead(position);
    try (Lease lease = new Lease(true)) {
      load(lease.channel, position, sizeBytes);
    }
  }

  private static void load(FileChannel channel, long position, int sizeBytes) throws IOException {
    long end = Math.min(position + sizeBytes, channel.size());
    long at = position & -Volume.BLOCK_BYTES;
    while (at < end) {
      // A part of a block that is left over goes with the last piece.
      long restBytes = end - at;
      int pieceBytes = (int) (restBytes < LOAD_BYTES + Volume.BLOCK_BYTES ? restBytes : LOAD_BYTES);
      advise(channel, at, pieceBytes);
      TransferBuffer.get().load(channel, at, pieceBytes);
      at += pieceBytes;
    }
  }

  /** What fails here shows when the range is read. */
  void advise(long position, int sizeBytes) {
    try (Lease lease = new Lease(true)) {
      long inFileBytes = Math.min(sizeBytes, lease.channel.size() - position);
      if (inFileBytes > 0) {
        advise(lease.channel, position, (int) inFileBytes);
      }
    } catch (IOException e) {
      return;
    }
  }

  private static void advise(FileChannel channel, long position, int sizeBytes) throws IOException {
    ThreadMeter.get().count(sizeBytes);
    if (!FileRules.ARE_POSIX) {
      return;
    }
    try (Arena arena = Arena.ofConfined()) {
      ReadAdvice.willNeed(channel.map(MapMode.READ_ONLY, position, sizeBytes, arena));
    } catch (UnsupportedOperationException e) {
      return; // a file system without mappings
    }
  }

  @Override
  public void write(long position, ByteBuffer... sources) throws IOException {
    try (Lease lease = new Lease(true)) {
      write(lease.channel, position, sources);
    }
  }

  private void write(FileChannel channel, long position, ByteBuffer[] sources) throws IOException {
    if (isDirect) {
      ThreadMeter.get().count(sizeOf(sources));
      aligned.write(channel, position, sources);
      return;
    }
    long end = position + sizeOf(sources);
    TransferBuffer.get().write(channel, position, sources);
    hot.onWrite(position, end, System.nanoTime());
  }

  @Override
  public void writeVerified(long position, ByteBuffer... sources) throws IOException {
    cachedFile().write(position, sizeOf(sources), sources);
  }

  private static long sizeOf(ByteBuffer[] sources) {
    long sizeBytes = 0;
    for (ByteBuffer source : sources) {
      sizeBytes += source.remaining();
    }
    return sizeBytes;
  }

  @Override
  public FileCache cache() {
    return cachedFile();
  }

  private CachedFile cachedFile() {
    CachedFile known = cache;
    if (known == null) {
      known = new CachedFile(this, verified);
      cache = known;
    }
    return known;
  }

  @Override
  public boolean allocate(long position, long sizeBytes) {
    return LinuxCalls.allocate(path, position, sizeBytes);
  }

  /** The size is made durable too: fdatasync omits only what is not needed to read the data. */
  @Override
  public void sync() throws IOException {
    try (Lease lease = new Lease(true)) {
      if (syncs) {
        long startNs = System.nanoTime();
        lease.channel.force(false);
        ThreadMeter.countSync(startNs);
      }
    }
  }

  @Override
  public boolean hasStayedOpen() {
    return descriptors.hasStayedOpen(handle);
  }

  @Override
  public void truncate(long sizeBytes) throws IOException {
    if (sizeBytes < 0 || sizeBytes > size()) {
      throw new IllegalArgumentException(
          "Can't truncate " + path + " of " + size() + " bytes to " + sizeBytes);
    }
    try (Lease lease = new Lease(true)) {
      lease.channel.truncate(sizeBytes);
    }
  }

  @Override
  public VolumeFile retain() {
    owners.add();
    return this;
  }

  @Override
  public void close() throws IOException {
    if (owners.remove()) {
      descriptors.close(handle);
    }
  }
}
