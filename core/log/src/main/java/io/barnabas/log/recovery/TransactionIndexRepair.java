package io.barnabas.log.recovery;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.segment.AbortedBlock;
import io.barnabas.log.segment.TransactionIndex;
import io.barnabas.log.segment.TransactionIndexChecksum;
import io.barnabas.log.write.Flusher;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewrites a segment's transaction index, block by block, to hold exactly the given transactions.
 * Writes only where the file differs. Blocking.
 */
final class TransactionIndexRepair {
  private static final Logger LOG = LoggerFactory.getLogger(TransactionIndexRepair.class);
  private static final int BLOCK_BYTES = AbortedBlock.MAX_ENTRIES * TransactionIndex.ENTRY_BYTES;

  private final Volume volume;
  private final SegmentPaths paths;
  private final Optional<TransactionIndexChecksum> expected;
  private final boolean isListed;
  private final long fileBytes;
  private final TransactionIndex index = new TransactionIndex();
  private boolean changed;

  /** Receives aborted transactions in the order of their markers. */
  interface Sink {
    void accept(AbortedTransaction transaction) throws IOException;
  }

  TransactionIndexRepair(Volume volume, SegmentPaths paths, boolean isListed) throws IOException {
    this.volume = volume;
    this.paths = paths;
    this.isListed = isListed;
    expected = TransactionIndexChecksum.read(volume, paths);
    fileBytes = isListed ? sizeOf(volume, paths.transactionIndex()) : 0;
  }

  private static long sizeOf(Volume volume, Path path) throws IOException {
    try (VolumeFile file = volume.open(path, OpenMode.READ)) {
      return file.size();
    } catch (NoSuchFileException e) {
      return 0;
    }
  }

  /** False if the index file is lost or malformed, or contradicts its checksum file. */
  boolean isIntact() throws IOException {
    if (isListed && fileBytes == 0 && !volume.exists(paths.transactionIndex())) {
      return false;
    }
    long checkedBytes =
        (long) expected.map(TransactionIndexChecksum::entries).orElse(0)
            * TransactionIndex.ENTRY_BYTES;
    CRC32C crc = new CRC32C();
    long lastOffset = paths.baseOffset() - 1;
    for (long position = 0; position < fileBytes; position += BLOCK_BYTES) {
      ByteBuffer block = read(position, BLOCK_BYTES);
      crc.update(block.slice(0, Math.clamp(checkedBytes - position, 0, block.limit())));
      List<AbortedTransaction> entries = TransactionIndex.decode(block);
      if (entries.size() * TransactionIndex.ENTRY_BYTES != block.capacity()
          || entries.getFirst().lastOffset() <= lastOffset) {
        return false;
      }
      lastOffset = entries.getLast().lastOffset();
    }
    return expected.isEmpty()
        || (checkedBytes > 0
            && checkedBytes <= fileBytes
            && expected.get().crc() == (int) crc.getValue());
  }

  void readStored(Sink sink) throws IOException {
    for (long position = 0; position < fileBytes; position += BLOCK_BYTES) {
      for (AbortedTransaction transaction : TransactionIndex.decode(read(position, BLOCK_BYTES))) {
        sink.accept(transaction);
      }
    }
  }

  private ByteBuffer read(long position, int maxBytes) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Math.clamp(fileBytes - position, 0, maxBytes));
    if (bytes.hasRemaining()) {
      try (VolumeFile file = volume.open(paths.transactionIndex(), OpenMode.READ)) {
        file.read(bytes, position);
      }
    }
    return bytes.flip();
  }

  void add(AbortedTransaction transaction) throws IOException {
    index.add(transaction);
    if (index.entries().size() == AbortedBlock.MAX_ENTRIES) {
      store();
    }
  }

  private void store() throws IOException {
    TransactionIndex.Tail tail = index.takeTail();
    if (!tail.entries().equals(read(tail.position(), tail.entries().remaining()))) {
      beginChange();
      tail.write(volume, paths);
    }
    index.spill(paths).run();
  }

  /** Writes an invalid checksum first, so that a repair interrupted by a crash is repeated. */
  private void beginChange() throws IOException {
    if (!changed) {
      changed = true;
      writeDurably(new TransactionIndexChecksum(0, 0));
    }
  }

  private void writeDurably(TransactionIndexChecksum checksum) throws IOException {
    checksum.write(volume, paths);
    Flusher.sync(volume, paths.transactionChecksum());
    volume.syncDirectory(paths.folder());
  }

  /** Writes the remaining entries to the file, and returns the index. */
  TransactionIndex finish() throws IOException {
    store();
    long sizeBytes = (long) index.size() * TransactionIndex.ENTRY_BYTES;
    if (sizeBytes == 0) {
      deleteFiles();
    } else if (changed
        || sizeBytes != fileBytes
        || !expected.equals(Optional.of(index.checksum()))) {
      try (VolumeFile file = volume.open(paths.transactionIndex(), OpenMode.WRITE)) {
        file.truncateDurably(sizeBytes);
      }
      writeDurably(index.checksum());
    }
    if (sizeBytes > 0 && !volume.exists(paths.abortMark())) {
      mark();
    }
    return index;
  }

  /**
   * Creates the abort mark, which Kafka and earlier releases do not write. A failure only logs a
   * warning, because the log opens without the mark.
   */
  private void mark() {
    try {
      volume.open(paths.abortMark(), OpenMode.WRITE).close();
    } catch (IOException e) {
      LOG.warn("Can't create {}: {}", paths.abortMark(), e.toString());
    }
  }

  private void deleteFiles() throws IOException {
    if (isListed || expected.isPresent()) {
      volume.delete(paths.transactionIndex());
      volume.delete(paths.transactionChecksum());
      volume.delete(paths.abortMark());
      volume.syncDirectory(paths.folder());
    }
  }
}
