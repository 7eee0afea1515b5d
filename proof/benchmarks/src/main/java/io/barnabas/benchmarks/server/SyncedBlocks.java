package io.barnabas.benchmarks.server;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.HdrHistogram.Histogram;

/** Writes and syncs 4 KB in a preallocated file for each input, whatever its content. */
public final class SyncedBlocks implements AnsweringServer.Taker, AutoCloseable {
  private static final int BLOCK_BYTES = 4096;
  private static final int PIECES = 16;

  private final ByteBuffer block = RawFile.piece().limit(BLOCK_BYTES);
  private final Histogram nanos = new Histogram(3);
  private final RawFile file;

  public SyncedBlocks(Path folder) throws IOException {
    file = RawFile.filled(folder, PIECES);
  }

  @Override
  public void take(ByteBuffer frames) throws IOException {
    long startNanos = System.nanoTime();
    file.write(block, nanos.getTotalCount() * BLOCK_BYTES % (PIECES * RawFile.PIECE_BYTES));
    file.sync();
    nanos.recordValue(System.nanoTime() - startNanos);
  }

  /** The duration of each write plus sync. Call only after the server is closed. */
  public Histogram nanos() {
    return nanos;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
