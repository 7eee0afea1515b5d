package io.barnabas.conformance.kcat;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.archive.Terminal;
import io.barnabas.conformance.broker.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A newer librdkafka than Debian's, from conda-forge. */
public final class NewLibrdkafka {
  private static final Path SOURCES = Path.of("src/test/resources/librdkafka").toAbsolutePath();
  private static final Path INSTALLED = Path.of("target/librdkafka").toAbsolutePath();

  private NewLibrdkafka() {}

  /** Returns a Python interpreter that has {@code confluent_kafka}, installing it if necessary. */
  public static synchronized Path python() throws IOException {
    assumeTrue(
        Command.run("", List.of("sh", "-c", "command -v micromamba")).exitCode() == 0,
        "micromamba is not installed");
    new Terminal(Files.createDirectories(INSTALLED), Map.of())
        .begin(
            """
            set -e; from='%s/environment.yml'
            cmp -s "$from" environment.yml || micromamba create -y -q -p "$PWD/python" -f "$from"
            cp "$from" .
            """
                .formatted(SOURCES))
        .awaitExit(0);
    return INSTALLED.resolve("python/bin/python");
  }
}
