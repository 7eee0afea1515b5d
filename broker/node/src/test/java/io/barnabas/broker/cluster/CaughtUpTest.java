package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What {@code /ready/in-sync} adds to {@code /ready}. */
class CaughtUpTest {
  private final ReplicatedTopic topic =
      new ReplicatedTopic(Map.of(), Map.of("replica.lag.time.max.ms", "1000"));

  @Test
  void aRestartedBrokerWaitsForItsReplicasOnce() {
    topic.kill(3);
    topic.produce(1);
    topic.cluster.link(3, 1).cut();
    topic.start(3);
    topic.pass(1);
    assertThat(why()).contains("replicas not yet in sync: 1");
    topic.cluster.link(3, 1).heal();
    topic.cluster.await(() -> why().isEmpty());
    topic.pass(1);
    assertThat(topic.partition().isr()).contains(3);

    topic.cluster.link(3, 1).cut();
    topic.produce(1);
    topic.pass(1);
    assertThat(topic.partition().isr()).doesNotContain(3);
    assertThat(why()).isEmpty();
  }

  @Test
  void aColdStartDoesNotWaitForALeaderThatStartsLater() {
    topic.kill(3, 2, 1);
    topic.start(3);
    assertThat(topic.partition().isr()).doesNotContain(3);
    assertThat(why()).isEmpty();
  }

  private Optional<String> why() {
    return topic.broker(3).observed().whyNotCaughtUp();
  }
}
