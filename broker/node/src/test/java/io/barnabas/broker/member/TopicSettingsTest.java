package io.barnabas.broker.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.cluster.TopicTerms;
import io.barnabas.broker.feature.NodeFeatures;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.protocol.metadata.ConfigRecord;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopicSettingsTest {
  private final TopicSettings settings =
      new TopicSettings(
          BrokerConfig.parse(Map.of(), new HostDefaults(1, "data")), new NodeFeatures());

  private static ClusterImage with(
      ClusterImage image, ConfigResource resource, String name, String value) {
    ImageDelta delta = new ImageDelta(image);
    delta.replay(
        new ConfigRecord()
            .resourceType(resource.type().id())
            .resourceName(resource.name())
            .name(name)
            .value(value));
    return delta.apply();
  }

  /** With thousands of partitions, reading the configs for each of them would hold up the shard. */
  @Test
  void partitionsAndTopicsWithTheSameConfigsShareWhatIsReadOnce() {
    ClusterImage image = ClusterImage.empty("cluster");
    TopicTerms terms = settings.of(image, "orders");

    assertThat(settings.of(image, "orders")).isSameAs(terms);
    assertThat(settings.of(image, "payments")).isSameAs(terms);
  }

  @Test
  void aChangeOfAnyLayerCounts() {
    ClusterImage image = ClusterImage.empty("cluster");
    settings.of(image, "orders");

    ClusterImage changed = with(image, ConfigResource.ALL_BROKERS, "log.roll.ms", "7");
    assertThat(settings.of(changed, "orders").logConfig().segments().ms()).isEqualTo(7);
    ClusterImage nearer = with(changed, ConfigResource.ofBroker(1), "log.roll.ms", "8");
    assertThat(settings.of(nearer, "orders").logConfig().segments().ms()).isEqualTo(8);
    ClusterImage own = with(nearer, ConfigResource.ofTopic("orders"), "segment.ms", "9");
    assertThat(settings.of(own, "orders").logConfig().segments().ms()).isEqualTo(9);
    assertThat(settings.of(own, "payments").logConfig().segments().ms()).isEqualTo(8);
  }
}
