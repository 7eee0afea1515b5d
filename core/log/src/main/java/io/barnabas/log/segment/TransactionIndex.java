package io.barnabas.log.segment;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.FileChange;
import io.barnabas.log.SegmentPaths;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Lists the aborted transactions whose markers are in a segment, ordered by marker. The latest are
 * in memory; of the others only an {@link AbortedBlock} for each thousand. The file, {@code
 * .txnindex}, is there only if there are any; an entry in it has 34 bytes, which begin with a
 * version.
 */
public final class TransactionIndex {
  public static final int ENTRY_BYTES = 34;
  private static final short VERSION = 0;
  private static final int MAX_IN_MEMORY = 64;

  private final List<AbortedTransaction> entries = new ArrayList<>(0);
  private List<AbortedBlock> blocks = List.of();
  private CRC32C fileCrc = new CRC32C();
  private CRC32C lastBlockCrc = new CRC32C();
  private int entriesInFile;
  private int entriesInBlocks;
  private int entriesSpilled;

  /** Takes the place of an index that recovery has loaded; there must be nothing yet. */
  public void takeOver(TransactionIndex loaded) {
    entries.addAll(loaded.entries);
    blocks = loaded.blocks;
    fileCrc = loaded.fileCrc;
    lastBlockCrc = loaded.lastBlockCrc;
    entriesInFile = loaded.entriesInFile;
    entriesInBlocks = loaded.entriesInBlocks;
    entriesSpilled = loaded.entriesSpilled;
  }

  /** The latest transactions, which follow those of the {@link #blocks}. */
  public List<AbortedTransaction> entries() {
    return entries;
  }

  /** The earlier transactions; the list does not change. */
  public List<AbortedBlock> blocks() {
    return blocks;
  }

  /** How many transactions there are in all. */
  public int size() {
    return entriesInBlocks + entries.size();
  }

  /** Whether it is time to {@link #spill}. */
  public boolean isFull() {
    return size() - entriesSpilled >= MAX_IN_MEMORY;
  }

  /** Returns what drops the present entries from memory, to be run once they are in the file. */
  public Runnable spill(SegmentPaths paths) {
    int end = size();
    entriesSpilled = end;
    return () -> {
      while (entriesInBlocks < end) {
        moveToBlock(paths, end);
      }
    };
  }

  private void moveToBlock(SegmentPaths paths, int end) {
    List<AbortedBlock> changed = new ArrayList<>(blocks);
    int begun = entriesInBlocks % AbortedBlock.MAX_ENTRIES;
    long firstOffset = Long.MAX_VALUE;
    if (begun == 0) {
      lastBlockCrc.reset();
    } else {
      firstOffset = changed.removeLast().firstOffset();
    }
    List<AbortedTransaction> moved =
        entries.subList(0, Math.min(end - entriesInBlocks, AbortedBlock.MAX_ENTRIES - begun));
    for (AbortedTransaction transaction : moved) {
      firstOffset = Math.min(firstOffset, transaction.firstOffset());
    }
    lastBlockCrc.update(encode(moved));
    changed.add(
        new AbortedBlock(
            paths,
            entriesInBlocks - begun,
            begun + moved.size(),
            firstOffset,
            moved.getLast(),
            (int) lastBlockCrc.getValue()));
    blocks = List.copyOf(changed);
    entriesInBlocks += moved.size();
    moved.clear();
  }

  /** Of what counts as written. */
  public TransactionIndexChecksum checksum() {
    return new TransactionIndexChecksum(entriesInFile, (int) fileCrc.getValue());
  }

  /** Writes {@link #takeTail} and the checksum. */
  public FileChange takeWrite(SegmentPaths paths) {
    Tail tail = takeTail();
    TransactionIndexChecksum checksum = checksum();
    return volume -> {
      if (tail.entries().hasRemaining()) {
        tail.write(volume, paths);
        checksum.write(volume, paths);
      }
    };
  }

  /** Those in memory whose markers are at an offset or beyond. */
  List<AbortedTransaction> endedFrom(long offset) {
    int low = 0;
    int high = entries.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (entries.get(middle).lastOffset() < offset) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return entries.subList(low, entries.size());
  }

  /** Adds a transaction whose marker follows all before. */
  public void add(AbortedTransaction transaction) {
    entries.add(transaction);
  }

  /** What the file lacks. It counts as written from now on: the log fails with the write. */
  public Tail takeTail() {
    Tail tail =
        new Tail(
            (long) entriesInFile * ENTRY_BYTES,
            encode(entries.subList(entriesInFile - entriesInBlocks, entries.size())));
    entriesInFile = size();
    fileCrc.update(tail.entries().duplicate());
    return tail;
  }

  /**
   * Entries on their way into the file.
   *
   * @param position where they go
   */
  public record Tail(long position, ByteBuffer entries) {
    public void write(Volume volume, SegmentPaths paths) throws IOException {
      if (entries.hasRemaining()) {
        try (VolumeFile file = volume.open(paths.transactionIndex(), OpenMode.WRITE)) {
          file.write(position, entries.duplicate());
        }
        if (position == 0) {
          volume.open(paths.abortMark(), OpenMode.WRITE).close();
        }
      }
    }
  }

  public static ByteBuffer encode(List<AbortedTransaction> transactions) {
    ByteBuffer bytes = ByteBuffer.allocate(transactions.size() * ENTRY_BYTES);
    for (AbortedTransaction transaction : transactions) {
      bytes.putShort(VERSION).putLong(transaction.producerId());
      bytes.putLong(transaction.firstOffset()).putLong(transaction.lastOffset());
      bytes.putLong(transaction.lastStableOffset());
    }
    return bytes.flip();
  }

  /** What a segment's file says; nothing if it is not there. Blocking. */
  public static List<AbortedTransaction> read(Volume volume, SegmentPaths paths)
      throws IOException {
    try {
      return decode(volume.readFully(paths.transactionIndex()));
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  /** The entries up to the first that can't be one: a crash may have left the end unwritten. */
  public static List<AbortedTransaction> decode(ByteBuffer bytes) {
    List<AbortedTransaction> transactions = new ArrayList<>();
    long lastOffset = -1;
    while (bytes.remaining() >= ENTRY_BYTES) {
      short version = bytes.getShort();
      AbortedTransaction next =
          new AbortedTransaction(
              bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
      if (version != VERSION || next.lastOffset() <= lastOffset || !isPossible(next)) {
        break;
      }
      transactions.add(next);
      lastOffset = next.lastOffset();
    }
    return transactions;
  }

  private static boolean isPossible(AbortedTransaction transaction) {
    return transaction.firstOffset() >= 0 && transaction.firstOffset() < transaction.lastOffset();
  }
}
