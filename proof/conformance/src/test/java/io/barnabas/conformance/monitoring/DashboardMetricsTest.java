package io.barnabas.conformance.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The metrics used by stock dashboards reflect client activity, under both common naming schemes.
 */
class DashboardMetricsTest {
  private static final String ERRORS = "kafka_network_requestmetrics_errors";
  private static final String CONNECTIONS =
      "kafka_server_socket_server_metrics_connection_count{listener=\"PLAINTEXT\"";
  private static final String QUEUE = "kafka_network_requestchannel_requestqueuesize ";

  @TempDir Path folder;
  private int console;

  private BrokerProcess start() throws IOException {
    BrokerProcess broker =
        BrokerProcess.start(
            BrokerSettings.in(folder)
                .madeBy(Make.barnabas())
                .with("console.port", "0")
                .with("log.cleaner.backoff.ms", "100")
                .with("quota.window.size.seconds", "60"));
    console = Operator.consolePort(broker);
    return broker;
  }

  private void await(String series, double value) {
    Eventually.holds(
        () -> Scrape.of(console).sum(series) == value,
        () -> series + Scrape.of(console).sum(series));
  }

  @Test
  void connectionsQueuedRequestsAndErrorsAreCounted() throws Exception {
    try (BrokerProcess broker = start()) {
      int port = Integer.parseInt(broker.broker().bootstrapServers().replaceAll(".*:", ""));
      await(CONNECTIONS, 0);
      try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port);
          Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
        await(CONNECTIONS, 2);
        await("kafka_server_socketservermetrics_connection_count{", 2);
        assertThat(
                Scrape.of(console)
                    .sum("kafka_server_socketservermetrics_connection_creation_rate{"))
            .isPositive();
      }
      await(CONNECTIONS, 0);

      try (Operator operator = new Operator(broker)) {
        operator.create("strict", List.of(1), Map.of("cleanup.policy", "compact"));
        assertThatThrownBy(() -> operator.write("strict", 1)).hasMessageContaining("key");
        assertThatThrownBy(() -> operator.create("strict", List.of(1), Map.of()))
            .hasMessageContaining("exists");
        await(ERRORS + "_total{request=\"Produce\",error=\"INVALID_RECORD\"}", 1);
        await(ERRORS + "persec{request=\"CreateTopics\",error=\"TOPIC_ALREADY_EXISTS\"}", 1);
        await(ERRORS + "_total{request=\"CreateTopics\",error=\"NONE\"}", 1);
        throttle(operator, port);
      }
      assertThat(Scrape.of(console).sum("process_open_fds ")).isGreaterThan(10);
      assertThat(
              Scrape.of(console)
                  .sum("kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent "))
          .isBetween(0.001, 1.0);
    }
  }

  /**
   * Fills the request queue: a client over its quota is throttled for a minute, so its next
   * requests wait.
   */
  private void throttle(Operator operator, int port) throws Exception {
    var quota =
        new ClientQuotaAlteration(
            new ClientQuotaEntity(Map.of("client-id", "q")),
            List.of(new ClientQuotaAlteration.Op("request_percentage", 1e-9)));
    operator.admin().alterClientQuotas(List.of(quota)).all().get();
    // A Metadata v1 request with no topics and client id "q".
    byte[] request =
        HexFormat.of().parseHex("0000000f" + "0003000100000001" + "000171" + "00000000");
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      Eventually.holds(
          () -> {
            send(socket, request);
            return Scrape.of(console).sum(QUEUE) > 0;
          },
          () -> "no request waits");
    }
    await(QUEUE, 0);
  }

  private static void send(Socket socket, byte[] request) {
    try {
      socket.getOutputStream().write(request);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aPartitionWhoseCompactionFailsIsCounted() throws Exception {
    String uncleanable =
        "kafka_log_logcleanermanager_uncleanable_partitions_count{logDirectory=\""
            + folder.resolve("data");
    try (BrokerProcess broker = start();
        Operator operator = new Operator(broker)) {
      operator.create("table", List.of(1), Map.of("segment.ms", "1"));
      for (int i = 0; i < 4; i++) {
        operator
            .producer()
            .send(
                new ProducerRecord<>(
                    "table", 0, System.currentTimeMillis() + i * 1_000L, "key", "value"))
            .get();
      }
      assertThat(Scrape.of(console).page()).contains(uncleanable + "\"} 0");
    }
    Path segment = folder.resolve("data/table-0/00000000000000000000.log");
    byte[] bytes = Files.readAllBytes(segment);
    bytes[bytes.length - 2] ^= 1;
    Files.write(segment, bytes);
    try (BrokerProcess broker = start();
        Operator operator = new Operator(broker)) {
      var compact =
          new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET);
      operator
          .admin()
          .incrementalAlterConfigs(
              Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "table"), List.of(compact)))
          .all()
          .get();
      await(uncleanable, 1);
    }
  }
}
