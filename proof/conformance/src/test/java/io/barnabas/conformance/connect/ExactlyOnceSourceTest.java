package io.barnabas.conformance.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.Incoming;
import io.barnabas.conformance.client.OfficialConsumer;
import io.barnabas.conformance.client.Topics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A source copies a growing file, with transactions of a few lines. */
class ExactlyOnceSourceTest {
  private static final int LINES = 2_000;

  /** The file connector keeps so many at most to itself until the file grows. */
  private static final int KEPT = 200;

  private static final int POLL_MS = 100;
  private static final int EMPTY_POLLS = 1_200;

  private static final String CONFIGS =
      """
      {"connector.class": "org.apache.kafka.connect.file.FileStreamSourceConnector",
       "exactly.once.support": "required", "batch.size": "20", "file": "%s", "topic": "%s"}
      """;

  @TempDir private Path folder;
  private final List<String> copied = new ArrayList<>();
  private String topic;

  @Test
  void eachLineIsCopiedOnceThoughTheWorkerIsKilled() throws Exception {
    List<String> lines = IntStream.range(0, 2 * LINES).mapToObj(i -> "line " + i).toList();
    Path file = Files.write(folder.resolve("lines"), lines.subList(0, LINES));
    BrokerSettings settings = BrokerSettings.in(folder.resolve("broker")).forGroups();
    try (BrokerProcess process = BrokerProcess.start(settings);
        OfficialConsumer reader =
            Clients.newest(process.broker()).consumer("isolation.level", "read_committed")) {
      Broker broker = process.broker();
      topic = Topics.create(broker, "lines");
      reader.assign(topic, 0);
      reader.seekToBeginning(topic, 0);
      try (Worker worker = new Worker(broker, "copiers", folder.resolve("first"))) {
        worker.run("copier", CONFIGS.formatted(file, topic));
        readUntil(reader, 1, worker);
      }
      abortOpenTransactions(broker);
      Files.write(file, lines.subList(LINES, 2 * LINES), StandardOpenOption.APPEND);
      try (Worker worker = new Worker(broker, "copiers", folder.resolve("second"))) {
        readUntil(reader, 2 * LINES - KEPT, worker);
      }
    }
    assertThat(copied).isEqualTo(lines.subList(0, copied.size()));
  }

  /** The next worker would wait for their timeout, and a short one would fail a slow task too. */
  private static void abortOpenTransactions(Broker broker) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
      admin.fenceProducers(List.of("copiers-copier-0")).all().get();
    }
  }

  private void readUntil(OfficialConsumer reader, int count, Worker worker) throws Exception {
    int emptyPolls = 0;
    while (copied.size() < count) {
      if (emptyPolls == EMPTY_POLLS) {
        throw new AssertionError(
            "%d lines\n%s\n%s".formatted(copied.size(), worker.status(), worker.output()));
      }
      List<Incoming> records = reader.poll(POLL_MS);
      records.forEach(record -> copied.add(record.value()));
      emptyPolls = records.isEmpty() ? emptyPolls + 1 : 0;
    }
  }
}
