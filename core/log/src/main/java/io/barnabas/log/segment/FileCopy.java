package io.barnabas.log.segment;

import io.barnabas.environment.VolumeFile;
import io.barnabas.log.MalformedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Copies between files with little memory. Blocking. */
public final class FileCopy {
  private static final int PIECE_BYTES = 256 << 10;

  private FileCopy() {}

  /** Copies the source bytes from {@code start} to {@code end} into the target at a position. */
  public static void copy(VolumeFile source, long start, long end, VolumeFile target, long position)
      throws IOException {
    ByteBuffer piece = ByteBuffer.allocate((int) Math.min(end - start, PIECE_BYTES));
    for (long at = start; at < end; at += piece.limit()) {
      source.read(piece.clear().limit((int) Math.min(piece.capacity(), end - at)), at);
      if (piece.hasRemaining()) {
        throw new MalformedFileException(source.path(), "truncated while it was being copied");
      }
      target.write(position + at - start, piece.flip());
    }
  }
}
