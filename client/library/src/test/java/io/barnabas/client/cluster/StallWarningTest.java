package io.barnabas.client.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.SimulatedBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StallWarningTest {
  private final SimulatedBroker broker = new SimulatedBroker(_ -> Optional.empty());
  private final List<String> warnings = new ArrayList<>();
  private final StallWarning stall =
      new StallWarning(new Retries(broker.shard(), 100, 1_000), warnings::add);

  private void retryFor(int seconds) {
    for (int i = 0; i < 2 * seconds; i++) {
      stall.onRetry(() -> "no leader");
      broker.pass(500);
    }
  }

  @Test
  void theLeaderChangesOfARollingRestartAreNotLogged() {
    for (int i = 0; i < 10; i++) {
      retryFor(2);
      broker.pass(5_000);
    }
    assertThat(warnings).isEmpty();
  }

  @Test
  void aLongBackoffDoesNotHideAStall() {
    StallWarning slow = new StallWarning(new Retries(broker.shard(), 5_000, 5_000), warnings::add);
    slow.onRetry(() -> "first");
    broker.pass(6_000);
    slow.onRetry(() -> "second");

    assertThat(warnings).containsExactly("second");
  }

  @Test
  void oneAttemptThatTimesOutIsAStall() {
    long startNs = broker.shard().clock().monotonicNs();
    broker.pass(10_000);
    stall.onRetry(startNs, () -> "timed out");
    assertThat(warnings).containsExactly("timed out");
  }

  @Test
  void aStallIsLoggedWithinSecondsAndThenTwiceAMinute() {
    retryFor(4);
    assertThat(warnings).containsExactly("no leader");
    retryFor(60);
    assertThat(warnings).hasSize(3);
  }
}
