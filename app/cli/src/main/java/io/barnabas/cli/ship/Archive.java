package io.barnabas.cli.ship;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/** Unpacks a rotated file. Formats that the JDK lacks are left to the program that wrote them. */
final class Archive {
  private static final Map<String, String> PROGRAMS =
      Map.of(
          "xz", "xz", "lzma", "xz", "bz2", "bzip2", "zst", "zstd", "lz4", "lz4", "lzo", "lzop", "Z",
          "gzip");

  /** A pattern for the endings of archives. */
  static final String SUFFIX = "\\.(gz|zip|7z|" + String.join("|", PROGRAMS.keySet()) + ")";

  private Archive() {}

  /** Returns the content in a temporary file that has no name. */
  static FileChannel unpack(Path name, FileChannel packed) throws IOException {
    Path plain = Files.createTempFile("barnabas-ship", "");
    String format = name.toString().substring(name.toString().lastIndexOf('.') + 1);
    try (InputStream raw = Channels.newInputStream(packed)) {
      if (format.equals("gz") || format.equals("zip")) {
        try (InputStream in = format.equals("zip") ? firstEntry(raw) : new GZIPInputStream(raw);
            OutputStream out = Files.newOutputStream(plain)) {
          in.transferTo(out);
        }
      } else {
        run(name, PROGRAMS.get(format), raw, plain);
      }
      return FileChannel.open(plain);
    } catch (ZipException | EOFException e) {
      throw new IOException(name + " is not complete; if it stays so, move it away", e);
    } finally {
      Files.delete(plain);
    }
  }

  private static InputStream firstEntry(InputStream raw) throws IOException {
    ZipInputStream zip = new ZipInputStream(raw);
    if (zip.getNextEntry() == null) {
      throw new EOFException("no entry");
    }
    return zip;
  }

  private static void run(Path name, @Nullable String program, InputStream raw, Path plain)
      throws IOException {
    String remedy = name + " may have lines that were not shipped. Unpack it where it is";
    if (program == null) {
      throw new IOException(remedy);
    }
    Process process;
    try {
      process =
          new ProcessBuilder(program, "-dc")
              .redirectOutput(plain.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
    } catch (IOException e) {
      throw new IOException(remedy + ", or install " + program, e);
    }
    try (OutputStream in = process.getOutputStream()) {
      raw.transferTo(in);
    } catch (IOException e) {
      process.destroy();
      throw new EOFException(e.getMessage());
    }
    if (process.onExit().join().exitValue() != 0) {
      throw new EOFException();
    }
  }
}
