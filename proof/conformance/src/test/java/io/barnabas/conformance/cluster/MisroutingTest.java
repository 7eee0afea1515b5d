package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Deserializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Line;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.broker.SharedBroker;
import io.barnabas.conformance.client.Topics;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A broker's advertised address leads to another cluster with the same node id (KIP-1242). */
@Timeout(120)
@ExtendWith(SharedBroker.class)
class MisroutingTest {
  private static final int PORT = Ports.free();
  private static final String BOOTSTRAP = Broker.at(PORT).bootstrapServers();
  private static Line advertised;
  private static BrokerProcess own;

  private Broker other;
  private String topic;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    advertised = Line.to(PORT);
    own =
        BrokerProcess.start(
            BrokerSettings.in(folder)
                .with("listeners", "PLAINTEXT://" + BOOTSTRAP)
                .with("advertised.listeners", "PLAINTEXT://" + address()));
  }

  @AfterAll
  static void stop() throws IOException {
    own.close();
    advertised.close();
  }

  /**
   * Creates the topic in the other cluster. The client's own cluster auto-creates it on the first
   * send.
   */
  @BeforeEach
  void createTopic(Broker shared) {
    other = shared;
    topic = Topics.create(other, "misrouted");
  }

  @AfterEach
  void routeBack() throws IOException {
    advertised.reroute(PORT);
  }

  private static String address() {
    return advertised.broker().bootstrapServers();
  }

  private void misroute() throws IOException {
    advertised.reroute(other.address().getPort());
  }

  /**
   * Sends two records. While the address is misrouted, the second send connects to the other
   * cluster repeatedly.
   *
   * @param send sends a record and completes with its offset
   */
  private void sendsOnlyToItsOwnCluster(Supplier<Future<Long>> send) throws Exception {
    assertThat(send.get().get()).isZero();
    misroute();
    Future<Long> second = send.get();
    for (int knock = 0; knock < 3; knock++) {
      long bytes = advertised.responseBytes();
      Eventually.holds(() -> advertised.responseBytes() > bytes || second.isDone(), () -> second);
    }
    routeBack();

    assertThat(second.get()).isEqualTo(1);
    try (Barnabas there = Barnabas.connect(other.bootstrapServers())) {
      assertThat(there.send(topic, "k", "its first").offset()).isZero();
    }
  }

  @Test
  void kafkasProducerWritesNothingToTheOtherCluster() throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", BOOTSTRAP);
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      sendsOnlyToItsOwnCluster(
          () ->
              CompletableFuture.supplyAsync(() -> offsetOf(producer), Thread::startVirtualThread));
    }
  }

  private long offsetOf(KafkaProducer<String, String> producer) {
    try {
      return producer.send(new ProducerRecord<>(topic, "v")).get().offset();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void theLibraryWritesNothingToTheOtherCluster() throws Exception {
    try (Barnabas barnabas = Barnabas.connect(BOOTSTRAP)) {
      sendsOnlyToItsOwnCluster(
          () ->
              CompletableFuture.supplyAsync(
                  () -> barnabas.send(topic, "k", "v").offset(), Thread::startVirtualThread));
    }
  }

  @Test
  void theLibraryFollowsItsBootstrapServerWhenNoKnownBrokerIsLeft() throws Exception {
    try (Barnabas barnabas = Barnabas.connect(address())) {
      barnabas.send(topic, "k", "v");
      misroute();

      assertThat(barnabas.send(topic, "k", "v").offset()).as("the other's first").isZero();
    }
  }

  @Test
  void aConsumerTakesNoPositionAlongToTheOtherCluster() throws Exception {
    try (Barnabas barnabas = Barnabas.connect(address());
        Barnabas there = Barnabas.connect(other.bootstrapServers());
        var consumer =
            barnabas.consumer("moving-" + topic, Deserializer.string(), Deserializer.string())) {
      List.of("first", "second").forEach(it -> there.send(topic, "k", it));
      barnabas.send(topic, "k", "own");
      consumer.assign(Set.of(new TopicPartition(topic, 0)));
      Supplier<String> next = () -> consumer.poll(Duration.ofSeconds(60)).iterator().next().value();
      assertThat(next.get()).isEqualTo("own");

      misroute();

      assertThat(next.get()).isEqualTo("first");
    }
  }

  @Test
  void theLibrarysCheckCanBeSwitchedOff() throws Exception {
    Map<String, String> settings =
        Map.of("bootstrap.servers", BOOTSTRAP, "metadata.cluster.check.enable", "false");
    try (Barnabas barnabas = Barnabas.connect(new ClientProperties(settings))) {
      String ownId = barnabas.cluster().view().clusterId();
      misroute();

      assertThat(clusterAtTheAddress(barnabas)).isNotEqualTo(ownId);
    }
  }

  @Test
  void theLibrarySaysWhereTheAddressLeads() throws Exception {
    try (Barnabas barnabas = Barnabas.connect(BOOTSTRAP)) {
      String ownId = barnabas.cluster().view().clusterId();
      misroute();

      assertThatThrownBy(() -> clusterAtTheAddress(barnabas))
          .hasMessageContaining("another node and not to node 1 of cluster " + ownId);
    }
  }

  private static String clusterAtTheAddress(Barnabas barnabas) {
    try (var connection = barnabas.cluster().newConnection(BrokerAddress.parse(address()))) {
      return connection
          .ask(new DescribeClusterRequest(), DescribeClusterResponse.class)
          .clusterId();
    }
  }
}
