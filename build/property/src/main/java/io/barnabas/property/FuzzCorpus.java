package io.barnabas.property;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes the inputs from a fuzz target's static {@code seeds()} method to a folder for Jazzer. */
public final class FuzzCorpus {
  private FuzzCorpus() {}

  /** Takes the name of the target's class and the folder. */
  public static void main(String[] arguments) throws ReflectiveOperationException, IOException {
    int number = 0;
    for (Object seed : (List<?>) Class.forName(arguments[0]).getMethod("seeds").invoke(null)) {
      ByteBuffer buffer = (ByteBuffer) seed;
      byte[] bytes = new byte[buffer.remaining()];
      buffer.get(bytes);
      Files.write(Path.of(arguments[1], "seed-" + number++), bytes);
    }
  }
}
