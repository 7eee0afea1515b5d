package io.barnabas.broker.cluster;

import static io.barnabas.broker.cluster.ReplicatedTopic.FIRST_SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Warnings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Healthy logs that look damaged. A batch has 81 bytes. */
class FalseAlarmTest {
  @Test
  void gapsThatKafkasFollowersCopiedAreNoCorruption() throws IOException {
    ReplicatedTopic topic = new ReplicatedTopic(Map.of("segment.ms", "1000"), Map.of());
    topic.produce(10);
    topic.pass(2);
    topic.produce(10);
    topic.stop(3, 2, 1);
    for (int node = 1; node <= 3; node++) {
      ByteBuffer whole = topic.disk(node).readFully(FIRST_SEGMENT);
      topic.disk(node).replace(FIRST_SEGMENT, whole.slice(2 * 81, 5 * 81));
      topic.damage(node, FIRST_SEGMENT.resolveSibling("00000000000000000000.index"), "delete");
    }
    topic.acknowledged.subList(7, 10).clear();
    topic.acknowledged.subList(0, 2).clear();

    try (Warnings warnings = new Warnings()) {
      topic.start(1, 2, 3);
      topic.pass(20);
      assertThat(warnings.with("is corrupt")).isEmpty();
    }
    topic.assertHealed();
  }
}
