package io.barnabas.cli.cluster.hosts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.ClientException;
import io.barnabas.environment.text.UserProperties;
import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads and writes a file on this machine; what goes wrong is one line for the operator. */
record TextFile(Path path) {
  String read() {
    return read(false);
  }

  String readProperties() {
    return read(true);
  }

  private String read(boolean isProperties) {
    if (Files.notExists(path)) {
      throw new ClientException("there is no file " + path);
    }
    try {
      return isProperties
          ? UserProperties.textOf(path)
          : UserText.read(path, UserText.Comments.SHELL);
    } catch (UserTextException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Drops lines and appends others. A comment that is not UTF-8 keeps its bytes. */
  void edit(Predicate<String> isKept, String... added) {
    try {
      byte[] bytes = UserText.bytes(path);
      boolean isUtf8 = UserText.charsetOf(bytes, path.toString()).equals(UTF_8);
      Stream<String> kept =
          new String(isUtf8 ? bytes : read().getBytes(UTF_8), ISO_8859_1)
              .lines()
              .filter(line -> isKept.test(new String(line.getBytes(ISO_8859_1), UTF_8)));
      Stream<String> more = Stream.of(added).map(it -> new String(it.getBytes(UTF_8), ISO_8859_1));
      Files.write(path, Stream.concat(kept, more).toList(), ISO_8859_1);
    } catch (IOException e) {
      throw new ClientException("can't write " + path + ": " + e, e);
    }
  }
}
