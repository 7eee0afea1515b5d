package io.barnabas.cli.performance;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.cli.UsageException;
import io.barnabas.environment.text.UserText;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Makes the values to send. */
@FunctionalInterface
interface Payloads {
  /** The value of the record of this number, from 0. */
  byte[] next(long number);

  /** Random capital letters; new ones for each record. */
  static Payloads random(int sizeBytes, RandomGenerator random) {
    return _ -> {
      byte[] value = new byte[sizeBytes];
      for (int i = 0; i < sizeBytes; i++) {
        value[i] = (byte) ('A' + random.nextInt(26));
      }
      return value;
    };
  }

  /** The number itself. */
  static Payloads counting() {
    return number -> Long.toString(number).getBytes(UTF_8);
  }

  /**
   * Pieces of a file, in any order.
   *
   * @throws UsageException if it can't be read, or has none
   */
  static Payloads ofFile(Path file, String delimiter, RandomGenerator random) {
    try {
      List<byte[]> pieces =
          delimiter.equals("\n") || delimiter.equals("\\n") ? lines(file) : split(file, delimiter);
      if (pieces.isEmpty()) {
        throw new UsageException(file + " is empty: there is nothing to send");
      }
      return _ -> pieces.get(random.nextInt(pieces.size()));
    } catch (PatternSyntaxException e) {
      throw new UsageException(
          "--payload-delimiter is a regular expression: %s. Put a backslash before a sign that stands for itself"
              .formatted(e.getDescription()));
    } catch (IOException e) {
      throw new UsageException("can't read the payload file " + e.getMessage());
    }
  }

  /** Streamed, so that the file may be nearly as large as the heap. */
  private static List<byte[]> lines(Path file) throws IOException {
    List<byte[]> lines = new ArrayList<>();
    try (InputStream in = new FileInputStream(file.toFile())) {
      BufferedReader text = UserText.lines(in, file.toString());
      for (String line = text.readLine(); line != null; line = text.readLine()) {
        if (!line.isEmpty()) {
          lines.add(line.getBytes(UTF_8));
        }
      }
    }
    return lines;
  }

  private static List<byte[]> split(Path file, String delimiter) throws IOException {
    return Pattern.compile(delimiter)
        .splitAsStream(UserText.readKeepingLineEnds(file))
        .filter(piece -> !piece.isEmpty())
        .map(piece -> piece.getBytes(UTF_8))
        .toList();
  }
}
