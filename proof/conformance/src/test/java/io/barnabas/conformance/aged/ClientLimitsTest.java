package io.barnabas.conformance.aged;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.KafkaServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Shows where clients fail on Apache Kafka, with logs that Kafka itself has written. */
@Tag("long")
@Timeout(600)
class ClientLimitsTest {
  @TempDir Path folder;

  @Test
  void kafkaPythonDeliversMarkersAndTheOldGoClientsAreRefusedOnKafka4() throws IOException {
    List<Reader> readers =
        read(
            KafkaServer.V4_4,
            List.of(Client.KAFKA_PYTHON, Client.SARAMA, Client.KAFKA_GO),
            Aging.ABORTED);
    assertThat(readers.getFirst().markers()).isPositive();
    assertThat(Readers.failures(readers))
        .containsOnlyKeys("SARAMA aborted", "KAFKA_GO aborted")
        .allSatisfy((_, failure) -> assertThat(failure).startsWith("from earliest: 0 of "));
  }

  @Test
  void theEmptyBatchesOfIdempotentProducersStopThreeClientsOnKafka4() throws IOException {
    assertThat(
            Readers.failures(
                read(KafkaServer.V4_4, Client.comparedOn(KafkaServer.V4_4), Aging.MANY_PRODUCERS)))
        .containsOnlyKeys(
            "KAFKAJS many-producers",
            "KAFKA_PYTHON many-producers",
            "SARAMA_PROTOCOL_2_1 many-producers");
  }

  @Test
  void aBatchWithoutItsLastRecordsStallsTheOldGoClientsOnKafka3() throws IOException {
    assertThat(
            Readers.failures(
                read(
                    KafkaServer.V3_9,
                    Client.comparedOn(KafkaServer.V3_9),
                    Aging.RANDOM_KEYS,
                    Aging.COMPRESSED)))
        .containsOnlyKeys("SARAMA random-keys", "KAFKA_GO random-keys", "KAFKA_GO compressed");
  }

  private List<Reader> read(KafkaServer release, List<Client> clients, Aging... agings)
      throws IOException {
    try (BrokerProcess kafka = release.start(Endpoint.settings(folder));
        Endpoint endpoint = new Endpoint(kafka.broker())) {
      return Readers.read(
          clients, Stream.of(agings).map(it -> it.create(endpoint)).toList(), folder);
    }
  }
}
