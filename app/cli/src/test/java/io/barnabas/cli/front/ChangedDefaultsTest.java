package io.barnabas.cli.front;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.metadata.image.ClusterImage;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChangedDefaultsTest {
  @Test
  void aKraftNodeIsToldOfTheTimestampLimit() {
    assertThat(ChangedDefaults.ofKraft(ClusterImage.empty("c"), null))
        .contains(
            "log.message.timestamp.after.max.ms: 3600000 here, 9223372036854775807 in Kafka 3.9")
        .noneMatch(line -> line.contains("0.11"));
  }

  @Test
  void whatTheFileSetsOrKeepsIsNotListed() {
    BrokerConfig config =
        BrokerConfig.parse(
            Map.of("zookeeper.connect", "zk", "message.max.bytes", "9"),
            new HostDefaults(1, "data"));
    assertThat(ChangedDefaults.of(config))
        .contains("delete.topic.enable: true here, false in Kafka 0.11")
        .noneMatch(line -> line.contains("message.max.bytes") || line.contains("timestamp"));
  }
}
