package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.image.ClusterState;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SchemaIdGapsTest {
  private final ReplicatedTopic topic =
      new ReplicatedTopic("_schemas", Map.of("unclean.leader.election.enable", "true"), Map.of());
  private int gaps;

  @BeforeEach
  void follow() {
    topic.broker(4).follow(it -> gaps = ClusterState.SCHEMA_ID_GAPS.get(it));
  }

  @Test
  void onlyAnUncleanElectionAddsAGap() {
    topic.produce(1);
    topic.stop(1);
    topic.kill(2, 3);
    topic.start(3, 2, 1);
    topic.assertHealed();
    assertThat(gaps).isZero();

    topic.kill(2, 3);
    topic.pass(1); // until broker 1 has learned that it leads
    topic.produce(1);
    topic.kill(1);
    topic.start(2);
    topic.cluster.await(() -> topic.partition().leader() == 2);
    assertThat(gaps).isGreaterThanOrEqualTo(1_000_000);
  }

  @Test
  void aDeletionAddsAGapForTheRestoreOfTheTopic() {
    topic.cluster.connect(1).ask(5, new DeleteTopicsRequest().topicNames(List.of("_schemas")));
    topic.pass(1);
    assertThat(gaps).isGreaterThanOrEqualTo(1_000_000);
  }
}
