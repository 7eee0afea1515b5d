package io.barnabas.cli.metadata;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.TopicsImage;
import io.barnabas.protocol.metadata.TopicRecord;
import io.barnabas.protocol.primitive.Uuid;
import org.junit.jupiter.api.Test;

class UnstorableTopicsTest {
  private final TopicsImage topics =
      topics("orders", "Orders", "aux", "aux.events", "COM1.log", "conference.talks");

  private static TopicsImage topics(String... names) {
    ImageDelta delta = new ImageDelta(ClusterImage.empty("c"));
    for (int i = 0; i < names.length; i++) {
      delta.replay(new TopicRecord().name(names[i]).topicId(new Uuid(1, i)));
    }
    return delta.apply().topics();
  }

  @Test
  void topicsThatDifferOnlyInCaseAreNamed() {
    assertThatThrownBy(() -> UnstorableTopics.refuseCollisions(topics))
        .hasMessageContainingAll("[Orders, orders]", "--without");
  }

  @Test
  void topicsThatStartWithADeviceNameAndADotAreNamed() {
    assertThatThrownBy(() -> UnstorableTopics.refuseDeviceNames(topics))
        .hasMessageContainingAll("[COM1.log, aux.events]", "--without");
  }
}
