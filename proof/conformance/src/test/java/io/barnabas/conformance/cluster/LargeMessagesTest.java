package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.OfficialAdmin;
import io.barnabas.conformance.client.Topics;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.wire.Requests;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Messages that are too large for the direct memory of a small broker. */
@Timeout(240)
class LargeMessagesTest {
  private static final String MAX_MESSAGE_BYTES = "15728640";

  @TempDir Path folder;

  /** The JVM's options are those of 768 MB with {@code MaxRAMPercentage=75}. */
  @Test
  void theyAreStoredRecoveredAndCompactedWhereTheHeapHasMostOfTheMemory() throws IOException {
    BrokerSettings settings =
        BrokerSettings.in(folder).withMemory(576, 64).with("log.cleaner.backoff.ms", "50");
    ByteBuffer batch = batchOf(10_000_000);
    String topic;
    try (BrokerProcess process = BrokerProcess.start(settings);
        Wire wire = Wire.to(process.broker())) {
      topic =
          Topics.create(
              process.broker(),
              "large",
              1,
              Map.of("max.message.bytes", MAX_MESSAGE_BYTES, "segment.bytes", MAX_MESSAGE_BYTES));
      for (int i = 0; i < 3; i++) {
        assertThat(Requests.produced(wire, 9, topic, batch).errorCode()).isZero();
      }
      process.kill();
    }
    try (BrokerProcess process = BrokerProcess.start(settings);
        OfficialAdmin admin = Clients.newest(process.broker()).admin();
        Wire wire = Wire.to(process.broker())) {
      awaitLeader(process.broker(), topic);
      for (int offset = 0; offset < 3; offset++) {
        assertHolds(fetched(wire, topic, offset), offset, batch);
      }

      admin.changeTopicConfig(topic, "cleanup.policy", "compact");

      Eventually.holds(() -> fetched(wire, topic, 0).baseOffset() == 1, () -> "not compacted");
      assertHolds(fetched(wire, topic, 0), 1, batch);
    }
  }

  /** Together, the requests that wait for the paused follower are larger than the leader's heap. */
  @Test
  void theSmallestBrokersReplicateThemAlsoAfterAPause() throws IOException {
    ByteBuffer batch = batchOf(11_000_000);
    List<Wire> producers = new ArrayList<>();
    try (ThreeNodes cluster =
            ThreeNodes.of(
                ThreeNodes.settingsIn(folder).stream()
                    .map(it -> it.withMemory(80, 48).with("message.max.bytes", MAX_MESSAGE_BYTES))
                    .toList());
        OfficialAdmin admin = Clients.newest(cluster.broker(1)).admin()) {
      Eventually.holds(() -> admin.brokerAddresses().size() == 3, () -> "brokers");
      int paused = cluster.activeController(1) == 3 ? 2 : 3;
      admin.createAssignedTopic("large", Map.of(0, List.of(1, paused, 5 - paused)));
      awaitLeader(cluster.broker(1), "large");
      PausedNodeTest.signal("-STOP", cluster.process(paused));
      try {
        byte[] frame =
            Wire.frame(ApiKey.PRODUCE, 9, 1, Requests.produce("large", batch).timeoutMs(60_000));
        for (int i = 0; i < 8; i++) {
          producers.add(Wire.to(cluster.broker(1), 60_000));
          producers.getLast().sendFrame(frame);
        }
      } finally {
        PausedNodeTest.signal("-CONT", cluster.process(paused));
      }

      for (Wire producer : producers) {
        try (producer) {
          var response =
              (ProduceResponse) ResponseFrame.read(ApiKey.PRODUCE, (short) 9, producer.readFrame());
          assertThat(response.responses().getFirst().partitionResponses().getFirst().errorCode())
              .isZero();
        }
      }
      Eventually.holds(
          () -> admin.partitionSizes(paused).getOrDefault("large-0", 0L) == 8L * batch.remaining(),
          () -> admin.partitionSizes(paused));
    }
  }

  private static void awaitLeader(Broker broker, String topic) throws IOException {
    try (Wire wire = Wire.to(broker)) {
      Eventually.holds(() -> fetchedFrom(wire, topic, 0).errorCode() == 0, () -> "no leader");
    }
  }

  private static ByteBuffer batchOf(int valueBytes) {
    byte[] value = new byte[valueBytes];
    new Random(1).nextBytes(value);
    RecordBatchBuilder batch = new RecordBatchBuilder(CompressionType.NONE, 1);
    batch.add(System.currentTimeMillis(), ByteBuffer.allocate(1), ByteBuffer.wrap(value));
    return batch.build();
  }

  private static RecordBatch fetched(Wire wire, String topic, long offset) {
    ByteBuffer records = Requests.records(fetchedFrom(wire, topic, offset));
    return RecordBatch.at(records, records.position());
  }

  private static PartitionData fetchedFrom(Wire wire, String topic, long offset) {
    try {
      return Requests.fetched(wire, 11, topic, offset);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void assertHolds(RecordBatch stored, long offset, ByteBuffer sent) {
    assertThat(stored.baseOffset()).isEqualTo(offset);
    assertThat(stored.isCrcValid()).isTrue();
    assertThat(stored.crc()).isEqualTo(RecordBatch.at(sent, 0).crc());
  }
}
