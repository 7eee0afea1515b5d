package io.barnabas.conformance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Compares the replicas of all partitions, the coordinators' too, as each broker serves its own.
 */
final class ReplicaBytes {
  private static final int MAX_BYTES = 16 << 20;

  private ReplicaBytes() {}

  /** Every follower has the bytes that its leader has below the high watermark. */
  static void assertEqual(MixedCluster cluster) {
    // Followers hear of the high watermark a moment later.
    cluster.await(() -> compareAll(cluster));
  }

  private static void compareAll(MixedCluster cluster) throws Exception {
    long comparedBytes = 0;
    for (TopicDescription topic : cluster.topics()) {
      for (TopicPartitionInfo partition : topic.partitions()) {
        comparedBytes += compare(cluster, topic.name(), partition);
      }
    }
    assertThat(comparedBytes).isPositive();
  }

  private static int compare(MixedCluster cluster, String topic, TopicPartitionInfo partition)
      throws IOException {
    byte[] leaders = read(cluster.broker(partition.leader().id()), topic, partition.partition());
    for (Node replica : partition.replicas()) {
      byte[] own = read(cluster.broker(replica.id()), topic, partition.partition());
      assertThat(Arrays.mismatch(own, leaders))
          .as("where %s-%d differs on %s", topic, partition.partition(), replica)
          .isIn(-1, leaders.length);
    }
    return leaders.length;
  }

  private static byte[] read(Broker broker, String topic, int partition) throws IOException {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    try (Wire wire = Wire.to(broker)) {
      long offset = 0;
      FetchResponse.PartitionData answer;
      do {
        answer = fetch(wire, topic, partition, offset);
        assertThat(answer.errorCode()).isZero();
        ByteBuffer records = answer.records().bytes();
        for (RecordBatch batch : RecordBatches.withPartialTail(records)) {
          byte[] bytes = new byte[batch.sizeBytes()];
          records.get(batch.position(), bytes);
          log.write(bytes);
          offset = batch.nextOffset();
        }
      } while (offset < answer.highWatermark());
    }
    return log.toByteArray();
  }

  private static FetchResponse.PartitionData fetch(
      Wire wire, String topic, int partition, long offset) throws IOException {
    var wanted =
        new FetchRequest.FetchPartition()
            .partition(partition)
            .fetchOffset(offset)
            .partitionMaxBytes(MAX_BYTES);
    FetchRequest request =
        new FetchRequest()
            .topics(
                List.of(new FetchRequest.FetchTopic().topic(topic).partitions(List.of(wanted))));
    return ((FetchResponse) wire.call(ApiKey.FETCH, 12, request))
        .responses()
        .getFirst()
        .partitions()
        .getFirst();
  }
}
