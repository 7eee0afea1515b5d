package io.barnabas.conformance.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.monitoring.Operator;
import io.barnabas.conformance.zookeeper.Ensemble;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Rolls a broker that has used tiered storage back to the last release without that feature. */
@Tag("long")
@Timeout(900)
class TieringRollbackTest {
  private static final TopicPartition PARTITION = new TopicPartition("t", 0);
  private static final int RECORDS = 20_000;

  @TempDir Path folder;
  @TempDir Path bucket;
  private final Make old = PreviousRelease.build("0b32389ae1ef54fd95e1acb50f5f4ada953d0452");

  TieringRollbackTest() throws IOException {}

  private BrokerSettings node(int id) {
    return BrokerSettings.in(folder.resolve("node-" + id))
        .madeBy(Make.barnabas())
        .with("node.id", "" + id)
        .with("console.port", "-1");
  }

  @Test
  void alone() throws Exception {
    rollBack(node(1), Optional.empty());
  }

  @Test
  void withZooKeeper() throws Exception {
    try (Ensemble ensemble = Ensemble.of(folder, 1)) {
      rollBack(
          node(1).with("zookeeper.connect", ensemble.address()),
          Optional.of(node(2).with("zookeeper.connect", ensemble.address())));
    }
  }

  @Test
  void withADedicatedControllerThatHasNoBucket() throws Exception {
    String address = "127.0.0.1:" + Ports.free();
    try (BrokerProcess _ =
        BrokerProcess.launch(
            inQuorum(9, "controller", address).with("listeners", "CONTROLLER://" + address))) {
      rollBack(inQuorum(1, "broker", address), Optional.of(inQuorum(2, "broker", address)));
    }
  }

  private BrokerSettings inQuorum(int id, String role, String voter) throws IOException {
    Files.writeString(
        Files.createDirectories(node(id).dataFolder()).resolve("meta.properties"),
        "version=1\ncluster.id=4L6g3nShT-eMCtK--X86sw\nnode.id=" + id + "\n");
    return node(id)
        .with("process.roles", role)
        .with("controller.listener.names", "CONTROLLER")
        .with("controller.quorum.voters", "9@" + voter);
  }

  private void rollBack(BrokerSettings plain, Optional<BrokerSettings> joining) throws Exception {
    BrokerSettings tiering =
        plain
            .with("remote.storage.url", bucket.toUri().toString())
            .with("remote.log.manager.task.interval.ms", "100");
    try (BrokerProcess broker = BrokerProcess.start(tiering);
        Operator operator = new Operator(broker)) {
      operator.create(
          "t",
          List.of(1),
          Map.of(
              "remote.storage.enable",
              "true",
              "segment.bytes",
              "1048576",
              "local.retention.bytes",
              "1000000",
              "remote.log.delete.on.disable",
              "true"));
      operator.write("t", RECORDS);
      while (localStart(operator) == 0) {
        Thread.sleep(50);
      }
      if (joining.isPresent()) {
        assertRefused(joining.get().madeBy(old), "UNSUPPORTED_VERSION");
      }
      broker.stop();
    }
    Path log = plain.dataFolder().resolve("t-0");
    Map<Path, ByteBuffer> before = contentOf(log);
    assertRefused(tiering.madeBy(old), "Topic t is tiered");
    assertRefused(plain, "set remote.storage.url");
    assertThat(contentOf(log)).isEqualTo(before);

    long localStart;
    try (BrokerProcess broker = BrokerProcess.start(tiering);
        Operator operator = new Operator(broker)) {
      assertReads(broker, 0, RECORDS);
      operator.set(ConfigResource.Type.TOPIC, "t", "remote.storage.enable", "false");
      while (Files.exists(log.resolve("remote-log-checkpoint"))) {
        Thread.sleep(50);
      }
      localStart = localStart(operator);
      broker.stop();
    }
    try (BrokerProcess broker = BrokerProcess.start(plain.madeBy(old));
        Operator operator = new Operator(broker)) {
      operator.write("t", 1);
      assertReads(broker, localStart, RECORDS + 1);
    }
  }

  private static long localStart(Operator operator) throws Exception {
    return operator
        .admin()
        .listOffsets(Map.of(PARTITION, OffsetSpec.earliestLocal()))
        .partitionResult(PARTITION)
        .get()
        .offset();
  }

  private static void assertRefused(BrokerSettings settings, String cause) throws IOException {
    try (BrokerProcess broker = BrokerProcess.launch(settings)) {
      assertThat(broker.awaitExit()).isNotZero();
      assertThat(Operator.logOf(broker)).contains(cause);
    }
  }

  private static Map<Path, ByteBuffer> contentOf(Path log) throws IOException {
    Map<Path, ByteBuffer> content = new TreeMap<>();
    try (Stream<Path> files = Files.list(log)) {
      for (Path file : files.toList()) {
        content.put(file, ByteBuffer.wrap(Files.readAllBytes(file)));
      }
    }
    return content;
  }

  private static void assertReads(BrokerProcess broker, long from, long to) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            broker.broker().bootstrapServers(),
            "auto.offset.reset",
            "earliest");
    List<Long> offsets = new ArrayList<>();
    try (var consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(PARTITION));
      while (consumer.position(PARTITION) < to) {
        consumer.poll(Duration.ofSeconds(1)).forEach(it -> offsets.add(it.offset()));
      }
    }
    assertThat(offsets).isEqualTo(LongStream.range(from, to).boxed().toList());
  }
}
