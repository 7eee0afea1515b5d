package io.barnabas.benchmarks.server;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Many small files, read as a backup or search tool would read them. They are deleted with their
 * parent folder.
 */
public record SmallFiles(Path folder) {
  private static final int FILES = 5_000;
  private static final int FILE_BYTES = 16 << 10;

  public static SmallFiles in(Path parent) throws IOException {
    Path folder = Files.createDirectories(parent.resolve("small-files"));
    for (int i = 0; i < FILES; i++) {
      Files.write(folder.resolve(Integer.toString(i)), new byte[FILE_BYTES]);
    }
    return new SmallFiles(folder);
  }

  /** Reads the files from the device in a loop. */
  public Beside reading() {
    ByteBuffer target = RawFile.piece().limit(FILE_BYTES);
    AtomicInteger next = new AtomicInteger();
    return Beside.repeating(
        () -> RawFile.readOnce(folder.resolve("" + next.getAndIncrement() % FILES), target));
  }
}
