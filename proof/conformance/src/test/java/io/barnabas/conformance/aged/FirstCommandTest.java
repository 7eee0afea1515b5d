package io.barnabas.conformance.aged;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.archive.Terminal;
import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The README's first command, with the JVM options and the defaults that users get. */
@Tag("long")
@Timeout(900)
class FirstCommandTest {
  @Test
  void theStartScriptServesCompactedTopicsToEveryClient(@TempDir Path folder) throws IOException {
    Broker broker = Broker.at(Ports.free());
    String line =
        """
        LOG_DIR="$PWD/logs" exec '%s' --override log.dirs="$PWD/data" \
        --override listeners=PLAINTEXT://%s --override console.port=%d
        """
            .formatted(
                Path.of("../../bin/kafka-server-start.sh").toAbsolutePath(),
                broker.bootstrapServers(),
                Ports.free());
    try (Job server = new Terminal(folder, Map.of()).begin(line)) {
      server.awaitOutput("Barnabas is ready");
      try (Endpoint endpoint = new Endpoint(broker)) {
        List<AgedLog> logs =
            Stream.of(Aging.HOT_KEYS, Aging.RANDOM_KEYS, Aging.REWRITTEN_KEYS)
                .map(it -> it.create(endpoint))
                .toList();
        assertThat(Readers.failures(Readers.read(List.of(Client.values()), logs, folder)))
            .isEmpty();
      }
    }
  }
}
