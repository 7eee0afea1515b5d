package io.barnabas.cli.cluster.hosts;

import io.barnabas.client.ClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Reads and writes a file on this machine; what goes wrong is one line for the operator. */
record TextFile(Path path) {
  String read() {
    try {
      return Files.readString(path);
    } catch (NoSuchFileException e) {
      throw new ClientException("there is no file " + path, e);
    } catch (IOException e) {
      throw new ClientException("can't read " + path + ": " + e, e);
    }
  }

  void write(Stream<String> lines) {
    try {
      Files.write(path, lines.toList());
    } catch (IOException e) {
      throw new ClientException("can't write " + path + ": " + e, e);
    }
  }
}
