package io.barnabas.cli.cluster.hosts;

import io.barnabas.client.ClientException;
import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Reads and writes a file on this machine; what goes wrong is one line for the operator. */
record TextFile(Path path) {
  String read() {
    if (Files.notExists(path)) {
      throw new ClientException("there is no file " + path);
    }
    try {
      return UserText.readLenient(path);
    } catch (UserTextException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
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
