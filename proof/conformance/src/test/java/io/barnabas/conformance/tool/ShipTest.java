package io.barnabas.conformance.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.ClassPath;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.SharedBroker;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code barnabas ship}, as an official consumer sees it. */
@ExtendWith(SharedBroker.class)
class ShipTest {
  private static final String MAIN = "io.barnabas.cli.front.BarnabasCommand";

  @TempDir Path folder;
  private final List<String> written = new ArrayList<>();

  private Path log() {
    return folder.resolve("app.log");
  }

  private void write(int count) throws IOException {
    List<String> lines =
        IntStream.range(written.size(), written.size() + count).mapToObj(i -> "line " + i).toList();
    Files.write(log(), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    written.addAll(lines);
  }

  private List<String> arguments(Broker broker, String topic) {
    return new ArrayList<>(
        List.of(
            "ship",
            "--file",
            log().toString(),
            "--topic",
            topic,
            "--name",
            "castle",
            "--bootstrap-server",
            broker.bootstrapServers()));
  }

  private Process start(List<String> arguments) throws IOException {
    return new ProcessBuilder(Command.ofJava(ClassPath.ofBroker(), MAIN, arguments))
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("output").toFile())
        .start();
  }

  private static List<String> read(Broker broker, String topic, String isolation, String until) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            broker.bootstrapServers(),
            "isolation.level",
            isolation,
            "auto.offset.reset",
            "earliest",
            "fetch.max.wait.ms",
            20);
    List<String> lines = new ArrayList<>();
    try (var consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(new TopicPartition(topic, 0)));
      while (!lines.contains(until)) {
        consumer.poll(Duration.ofSeconds(1)).forEach(record -> lines.add(record.value()));
      }
    }
    return lines;
  }

  @Test
  void a_shipper_that_is_killed_at_work_loses_no_line_and_sends_none_twice(Broker broker)
      throws Exception {
    List<String> arguments = arguments(broker, "shipped");
    write(60_000);
    Process shipper = start(arguments);
    try {
      read(broker, "shipped", "read_uncommitted", "line 20001");
    } finally {
      shipper.destroyForcibly().waitFor();
    }
    write(10);
    Files.move(log(), folder.resolve("app.log.1"));
    write(10);
    arguments.add("--once");
    Command rest = Tools.ofBarnabas(MAIN, arguments);
    assertThat(rest.exitCode()).as(rest.errors()).isZero();
    assertThat(read(broker, "shipped", "read_committed", written.getLast())).isEqualTo(written);
  }

  @Test
  void numbered_files_are_shipped_when_the_user_vouches_for_them(Broker broker) throws Exception {
    List<String> arguments = arguments(broker, "numbered");
    arguments.addAll(List.of("--once", "--numbered-rotation"));
    write(0);
    assertThat(Tools.ofBarnabas(MAIN, arguments).exitCode()).isZero();
    write(10);
    Files.move(log(), folder.resolve("app-1.log"));
    write(10);
    assertThat(Tools.ofBarnabas(MAIN, arguments).exitCode()).isZero();
    assertThat(read(broker, "numbered", "read_committed", written.getLast())).isEqualTo(written);
  }

  @Test
  @Tag("long")
  @Timeout(180)
  void a_backlog_is_shipped_under_a_small_quota(Broker broker) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
      var client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "slow-shipper"));
      var rate = new ClientQuotaAlteration.Op("producer_byte_rate", 10_000.0);
      admin
          .alterClientQuotas(List.of(new ClientQuotaAlteration(client, List.of(rate))))
          .all()
          .get();
    }
    write(5_000);
    List<String> arguments = arguments(broker, "throttled");
    Path settings = Files.writeString(folder.resolve("settings"), "client.id=slow-shipper");
    arguments.addAll(List.of("--once", "--command-config", settings.toString()));
    assertThat(start(arguments).waitFor()).as(this::output).isZero();
    assertThat(read(broker, "throttled", "read_committed", written.getLast())).isEqualTo(written);
  }

  @Test
  @Tag("long")
  void a_shipper_waits_for_a_broker_that_was_killed() throws Exception {
    BrokerSettings settings =
        BrokerSettings.in(Files.createDirectory(folder.resolve("broker"))).forGroups();
    write(1_000);
    try (BrokerProcess first = BrokerProcess.start(settings)) {
      List<String> arguments = arguments(first.broker(), "logs");
      Path impatient = Files.writeString(folder.resolve("settings"), "default.api.timeout.ms=2000");
      arguments.addAll(List.of("--command-config", impatient.toString()));
      Process shipper = start(arguments);
      try {
        Eventually.holds(() -> output().contains("Ctrl-C"), this::output);
        first.kill();
        write(1_000);
        Eventually.holds(() -> output().contains("Trying again"), this::output);
        try (BrokerProcess second = BrokerProcess.start(settings)) {
          assertThat(read(second.broker(), "logs", "read_committed", written.getLast()))
              .isEqualTo(written);
        }
      } finally {
        shipper.destroyForcibly().waitFor();
      }
    }
  }

  private String output() {
    return contentOf(folder.resolve("output").toFile());
  }
}
