package io.barnabas.conformance.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.archive.Terminal;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Line;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.client.Topics;
import io.barnabas.conformance.kcat.NewLibrdkafka;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With group.protocol=consumer, librdkafka waits one heartbeat interval for a response. */
@Tag("long")
@Timeout(600)
class SlowLibrdkafkaTest {
  private static final Path SOURCES = Path.of("src/test/resources/librdkafka").toAbsolutePath();

  @Test
  void aNewMemberGetsItsPartitionWhenResponsesAreSlow(@TempDir Path folder) throws IOException {
    Path python = NewLibrdkafka.python();
    int port = Ports.free();
    try (Line line = Line.to(port);
        BrokerProcess broker =
            BrokerProcess.start(
                BrokerSettings.in(folder)
                    .with("listeners", "PLAINTEXT://127.0.0.1:" + port)
                    .with("advertised.listeners", "PLAINTEXT://" + line.broker().bootstrapServers())
                    .with("offsets.topic.num.partitions", "3"))) {
      String topic = Topics.create(broker.broker(), "slow", 2, Map.of());
      line.delayResponses(Duration.ofMillis(1_200));

      try (Job members =
          new Terminal(folder, Map.of())
              .begin(
                  "exec '%s' '%s/second_member.py' %s %s"
                      .formatted(python, SOURCES, line.broker().bootstrapServers(), topic))) {
        assertThat(members.awaitExit(0))
            .contains("alone: 12 of 12", "shared: 12 of 12")
            .doesNotContain("Timed out");
      }
    }
  }
}
