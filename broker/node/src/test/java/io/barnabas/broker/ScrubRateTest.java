package io.barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScrubRateTest {
  private static final Path SEGMENT =
      SimulatedBroker.LOG_DIR.resolve("t-0/00000000000000000000.log");

  @ParameterizedTest
  @ValueSource(ints = {1, 15})
  void oneLargeLogIsVerifiedAtTheWholeRateWithAnyNumberOfShards(int shards) throws IOException {
    SimulatedBroker broker =
        new SimulatedBroker(shards).set("log.scrub.bytes.per.second", "1000000");
    broker.start();
    Topics topics = new Topics(broker.connect());
    topics.create("t", 1);
    for (int i = 0; i < 16; i++) {
      topics.produce("t", 0, Topics.batch(500_000));
    }
    broker.stop();
    broker.volume().flipBit(SEGMENT, 8 * 6_250_000);

    broker.start();
    broker.runForMs(5_000);
    assertThat(corruptReplicas(broker)).isZero();
    broker.runForMs(7_000);
    assertThat(corruptReplicas(broker)).isOne();
  }

  private static long corruptReplicas(SimulatedBroker broker) {
    return broker.broker().metrics().cluster().replicas().corrupt();
  }
}
