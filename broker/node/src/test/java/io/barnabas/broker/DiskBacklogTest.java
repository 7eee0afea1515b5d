package io.barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.simulated.SimulatedShard;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.junit.jupiter.api.Test;

/**
 * A write waits for 25 s of simulated time. The wait counts as a hung disk only if the device
 * causes it.
 */
class DiskBacklogTest {
  private static final long WAIT_NS = 25_000_000_000L;

  private static List<String> hangsLoggedWith(ObjLongConsumer<SimulatedShard> delay) {
    SimulatedQuorum cluster = SimulatedQuorum.growing(1);
    cluster.startAlone(1);
    WireClient client = cluster.connect(1);
    new Topics(client).create("orders", 1);
    cluster.world().runFor(2_000_000_000L);
    try (Warnings warnings = new Warnings()) {
      cluster.process(1).shards().forEach(shard -> delay.accept(shard, WAIT_NS));
      cluster.process(1).stallSyncs(WAIT_NS);
      ProduceRequest request = Topics.request(-1, "orders", Map.of(0, Topics.batch(10)));
      client.send(9, request);
      cluster.world().runFor(WAIT_NS);
      ProduceResponse _ = client.receive(9, request);
      return warnings.with(" hangs");
    }
  }

  @Test
  void workThatWaitsInTheBrokersQueuesIsNoHang() {
    assertThat(hangsLoggedWith(SimulatedShard::backlogDisk)).isEmpty();
  }

  @Test
  void workThatWaitsForTheDeviceIs() {
    assertThat(hangsLoggedWith(SimulatedShard::stallDisk)).isNotEmpty();
  }
}
