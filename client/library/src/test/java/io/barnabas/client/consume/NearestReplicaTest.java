package io.barnabas.client.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.FakeBroker;
import io.barnabas.client.FakeTopic;
import io.barnabas.client.TopicPartition;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class NearestReplicaTest {
  @Test
  void a_consumer_names_its_rack_and_reads_where_the_leader_says() throws IOException {
    try (FakeBroker leader = new FakeBroker();
        FakeBroker follower = new FakeBroker();
        Cluster cluster = leader.cluster()) {
      MetadataResponse metadata = new FakeTopic(leader, "t", 1).metadata();
      metadata.brokers(
          List.of(
              metadata.brokers().getFirst(),
              new MetadataResponse.MetadataResponseBroker()
                  .nodeId(8)
                  .host("127.0.0.1")
                  .port(follower.port())));
      var redirect =
          new FetchResponse.FetchableTopicResponse()
              .topic("t")
              .partitions(List.of(new FetchResponse.PartitionData().preferredReadReplica(8)));
      leader
          .on(ApiKey.METADATA, _ -> metadata)
          .on(ApiKey.FETCH, _ -> new FetchResponse().responses(List.of(redirect)));
      new FakeTopic(follower, "t", 1)
          .failFetch(ErrorCode.OFFSET_OUT_OF_RANGE)
          .append(0, new RecordBatchBuilder().add(0, null, null).build());
      var consumer =
          Consumer.open(
              cluster,
              new ClientProperties(Map.of("client.rack", "b", "auto.offset.reset", "none")),
              Deserializer.bytes(),
              Deserializer.bytes());
      consumer.assign(Map.of(new TopicPartition("t", 0), new StartPosition.AtOffset(0)));

      assertThat(consumer.poll(Duration.ofSeconds(50))).hasSize(1);
      assertThat(leader.received(FetchRequest.class))
          .as("the leader is asked again after the follower's error")
          .extracting(FetchRequest::rackId)
          .containsExactly("b", "b");
    }
  }
}
