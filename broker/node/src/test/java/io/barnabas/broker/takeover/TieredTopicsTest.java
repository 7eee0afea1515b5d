package io.barnabas.broker.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.protocol.metadata.ConfigRecord;
import io.barnabas.protocol.metadata.PartitionRecord;
import io.barnabas.protocol.metadata.TopicRecord;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TieredTopicsTest {
  @Test
  void onlyABrokerWithAReplicaOfOneIsRefused() {
    ImageDelta delta = new ImageDelta(ClusterImage.empty("c"));
    Uuid id = new Uuid(1, 1);
    delta.replay(new TopicRecord().name("far").topicId(id));
    delta.replay(new PartitionRecord().topicId(id).partitionId(0).replicas(List.of(1)));
    delta.replay(
        new ConfigRecord()
            .resourceType(ConfigResource.Type.TOPIC.id())
            .resourceName("far")
            .name("remote.storage.enable")
            .value("true"));
    ClusterImage image = delta.apply();
    assertThat(TieredTopics.requireNone(image, 2)).isSameAs(image);
    assertThatThrownBy(() -> TieredTopics.requireNone(image, 1))
        .hasMessageContaining("Topic far is tiered");
    BrokerConfig withBucket =
        BrokerConfig.parse(
            Map.of("remote.storage.url", "file:///bucket"), new HostDefaults(1, "data"));
    assertThatThrownBy(() -> TieredTopics.requireReadable(image, withBucket))
        .hasMessageContaining("tiered by Apache Kafka");
  }
}
