package io.barnabas.client.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.FakeBroker;
import io.barnabas.client.FakeTopic;
import io.barnabas.client.TopicPartition;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BrokerFetchesTest {
  @Test
  void a_session_names_only_what_changed_and_everything_once_it_is_lost() throws IOException {
    assertThat(requests(40)).startsWith("epoch 0: 40", "epoch 1: 1", "epoch 2: 0", "epoch 0: 40");
  }

  @Test
  void few_partitions_take_no_session() throws IOException {
    assertThat(requests(3)).containsOnly("epoch -1: 3");
  }

  private static List<String> requests(int partitions) throws IOException {
    try (FakeBroker broker = new FakeBroker();
        Cluster cluster = broker.cluster()) {
      var id = new FakeTopic(broker, "t", partitions).metadata().topics().getFirst().topicId();
      AtomicInteger count = new AtomicInteger();
      broker.on(
          ApiKey.FETCH,
          request -> {
            int number = count.getAndIncrement();
            var data =
                new FetchResponse.PartitionData()
                    .partitionIndex(number == 0 ? 0 : 1)
                    .records(Outbound.of(new RecordBatchBuilder().add(0, null, null).build()));
            var topic =
                new FetchResponse.FetchableTopicResponse()
                    .topic("t")
                    .topicId(id)
                    .partitions(List.of(data));
            return new FetchResponse()
                .sessionId(((FetchRequest) request).sessionEpoch() < 0 ? 0 : 5)
                .errorCode(number == 2 ? ErrorCode.FETCH_SESSION_ID_NOT_FOUND.code() : 0)
                .responses(number == 0 || number == 3 ? List.of(topic) : List.of());
          });
      var consumer =
          Consumer.open(
              cluster, new ClientProperties(Map.of()), Deserializer.bytes(), Deserializer.bytes());
      Map<TopicPartition, StartPosition> starts = new HashMap<>();
      for (int i = 0; i < partitions; i++) {
        starts.put(new TopicPartition("t", i), new StartPosition.AtOffset(0));
      }
      consumer.assign(starts);
      assertThat(consumer.poll(Duration.ofSeconds(25))).hasSize(1);
      assertThat(consumer.poll(Duration.ofSeconds(25))).hasSize(1);
      return broker.received(FetchRequest.class).stream()
          .map(
              it ->
                  "epoch %d: %d"
                      .formatted(
                          it.sessionEpoch(),
                          it.topics().stream().mapToInt(topic -> topic.partitions().size()).sum()))
          .toList();
    }
  }
}
