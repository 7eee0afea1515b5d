package io.barnabas.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.kafka.test.EmbeddedKafkaBroker;

@Timeout(120)
@WithBarnabas(topics = "orders", partitions = 2)
@Tag("slow")
class TestClusterTest {
  private static long send(TestCluster cluster) throws Exception {
    try (var producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", cluster.bootstrapServers()),
            new StringSerializer(),
            new StringSerializer())) {
      return producer.send(new ProducerRecord<>("orders", 1, "key", "value")).get().offset();
    }
  }

  @Test
  void a_node_keeps_its_data_and_its_port_over_a_restart(TestCluster cluster) throws Exception {
    assertThat(send(cluster)).isZero();
    cluster.stopNode(1);
    cluster.startNode(1);
    assertThat(send(cluster)).isEqualTo(1);
  }

  @Test
  @WithBarnabas(nodes = 3, topics = "orders", partitions = 2)
  void three_nodes_survive_the_loss_of_a_leader(TestCluster cluster) throws Exception {
    assertThat(send(cluster)).isZero();
    int leader = cluster.leaderOf("orders", 1);
    cluster.stopNode(leader);
    assertThat(send(cluster)).isEqualTo(1);
    assertThat(cluster.leaderOf("orders", 1)).isNotEqualTo(leader);
    cluster.createTopic("meanwhile", 3);
    cluster.startNode(leader);
    assertThat(send(cluster)).isEqualTo(2);
  }

  @Test
  void an_application_that_a_test_starts_finds_the_cluster(
      EmbeddedKafkaBroker broker, TestCluster cluster) {
    assertThat(System.getProperty("spring.kafka.bootstrap-servers"))
        .isEqualTo(cluster.bootstrapServers())
        .isEqualTo(broker.getBrokersAsString());
  }

  @Test
  void closing_leaves_nothing_behind() {
    TestCluster cluster = TestCluster.start();
    cluster.close();
    cluster.close();
    assertThat(cluster.folder()).doesNotExist();
    assertThatThrownBy(() -> cluster.startNode(1)).hasMessageContaining("closed");
  }

  @Test
  void a_child_process_that_fails_is_quoted(@TempDir Path home) throws Exception {
    Path bin = Files.createDirectory(home.resolve("bin"));
    for (String name : List.of("barnabas", "kafka-server-start.sh")) {
      Files.writeString(bin.resolve(name), "#!/bin/sh\necho the cause\necho the end\nexit 1\n");
      assertThat(bin.resolve(name).toFile().setExecutable(true)).isTrue();
    }
    var builder = TestCluster.builder().installation(home);
    assertThatThrownBy(builder::start).hasMessageContainingAll("did not start", "the cause");
    Files.createFile(home.resolve("pom.xml"));
    assertThatThrownBy(builder::start).hasMessageContainingAll("can't be built", "the cause");
  }

  @Test
  void mistakes_are_named(TestCluster cluster, @TempDir Path empty) {
    assertThatThrownBy(() -> cluster.createTopic("orders", 1))
        .hasMessageContaining("already exists");
    assertThatThrownBy(() -> cluster.stopNode(2)).hasMessageContaining("1 to 1");
    assertThatThrownBy(() -> TestCluster.builder().setting("num.partitions", "many").start())
        .hasMessageContaining("num.partitions");
    assertThatThrownBy(() -> TestCluster.builder().setting("log.dirs", "data"))
        .hasMessageContaining("test kit");
    assertThatThrownBy(() -> TestCluster.builder().installation(empty).start())
        .hasMessageContaining("not a Barnabas installation");
  }
}
