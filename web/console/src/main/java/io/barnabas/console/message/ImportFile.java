package io.barnabas.console.message;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Upload;
import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import io.barnabas.observability.status.ConsoleMemory;
import java.io.IOException;
import java.io.InputStream;
import java.io.LineNumberReader;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** An uploaded file of messages. It is kept on disk, because it is checked before it is sent. */
final class ImportFile implements AutoCloseable {
  private static final int PIECE_BYTES = 64 << 10;

  private final FileChannel file;

  private ImportFile(FileChannel file) {
    this.file = file;
  }

  /** Takes each message with the number of its line, and returns whether to go on. */
  interface Visitor {
    boolean visit(MessageLine message, int line) throws IOException;
  }

  /** Takes at most a third of the free space, since the topic may need as much on the same disk. */
  static ImportFile receive(Upload upload, Path folder, ImportProgress progress)
      throws IOException {
    long maxBytes = Files.getFileStore(folder).getUsableSpace() / 3;
    Path path = folder.resolve("console.import-" + UUID.randomUUID());
    FileChannel file = FileChannel.open(path, CREATE_NEW, READ, WRITE, DELETE_ON_CLOSE);
    try {
      copy(upload, file, maxBytes, progress);
      return new ImportFile(file);
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  private static void copy(Upload upload, FileChannel file, long maxBytes, ImportProgress progress)
      throws IOException {
    byte[] piece = new byte[PIECE_BYTES];
    long size = 0;
    long lineStart = 0;
    for (int count; (count = upload.body().readNBytes(piece, 0, piece.length)) > 0; ) {
      int afterLastEnding = count;
      while (afterLastEnding > 0
          && piece[afterLastEnding - 1] != '\n'
          && piece[afterLastEnding - 1] != '\r') {
        afterLastEnding--;
      }
      lineStart = afterLastEnding > 0 ? size + afterLastEnding : lineStart;
      size += count;
      // A line is in memory several times over while it is parsed.
      if (size - lineStart > ConsoleMemory.MESSAGE_BYTES) {
        throw new BadRequestException(
            "the line at byte %d is longer than %d bytes; each message needs a line of its own"
                .formatted(lineStart, ConsoleMemory.MESSAGE_BYTES));
      }
      if (size > maxBytes) {
        throw new BadRequestException(
            "nothing was sent: the file is larger than %d bytes, a third of the free space on the console's disk. Free space, or split the file"
                .formatted(maxBytes));
      }
      for (ByteBuffer bytes = ByteBuffer.wrap(piece, 0, count); bytes.hasRemaining(); ) {
        file.write(bytes);
      }
      progress.report(ImportProgress.Phase.UPLOADING, size, 0);
    }
  }

  long size() throws IOException {
    return file.size();
  }

  /** How many bytes {@link #read} has taken. */
  long position() throws IOException {
    return file.position();
  }

  void read(Visitor visitor) throws IOException {
    read(Channels.newInputStream(file.position(0)), visitor);
  }

  /**
   * @throws BadRequestException with the line's number, if the line is malformed or the visitor
   *     refuses it
   */
  static void read(InputStream in, Visitor visitor) throws IOException {
    try {
      LineNumberReader lines = UserText.lines(in, "the file");
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        String json = UserText.strip(line);
        if (!json.isEmpty() && !visit(json, lines.getLineNumber(), visitor)) {
          return;
        }
      }
    } catch (UserTextException e) {
      throw new BadRequestException(String.valueOf(e.getMessage()));
    }
  }

  private static boolean visit(String json, int line, Visitor visitor) throws IOException {
    try {
      return visitor.visit(MessageLineParser.parse(json), line);
    } catch (BadRequestException | IllegalArgumentException e) {
      throw new BadRequestException("line " + line + ": " + e.getMessage());
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
