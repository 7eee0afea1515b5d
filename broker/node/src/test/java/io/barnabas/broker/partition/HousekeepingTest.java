package io.barnabas.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.Clock;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Shard;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.Acknowledgement;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.ReplicaTerms;
import io.barnabas.replication.RequiredAcks;
import io.barnabas.simulated.SimulatedWorld;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Checks that the periodic work on a shard's partitions survives an unexpected exception. */
class HousekeepingTest {
  private static final long PERIOD_MS = 10_000;
  private static final long MS_NS = 1_000_000;
  private static final int PARTITIONS = 2;
  private static final int RUNS = 3;

  private final SimulatedWorld world = new SimulatedWorld(1);
  private final Shard shard = world.start(world.newVolume(Path.of("/data")), 1).shards().getFirst();

  @Test
  void retentionGoesOnAndReachesEveryPartition() {
    assertSurvives("deleteOldSegments", it -> it.deleteOldSegmentsEvery(PERIOD_MS));
  }

  @Test
  void producerExpiryGoesOnAndReachesEveryPartition() {
    assertSurvives("expireProducers", it -> it.expireProducersEvery(PERIOD_MS));
  }

  @Test
  void isrShrinkingGoesOnAndReachesEveryPartition() {
    assertSurvives("dropLateReplicas", it -> it.dropLateReplicasEvery(PERIOD_MS));
  }

  private void assertSurvives(String method, Consumer<ShardPartitions> start) {
    ShardPartitions partitions = new ShardPartitions(LoneBroker.on(shardThatFailsIn(method)));
    Assignment own = new Assignment(1, 0, 0, List.of(1, 2), List.of(1));
    for (int i = 0; i < PARTITIONS; i++) {
      TopicPartition name = new TopicPartition("t", i);
      partitions.host(
          PartitionPlace.fresh(new LogIdentity(Path.of("/data/t-" + i), name, new Uuid(1, 2))),
          new ReplicaTerms(own, 1, LogConfig.DEFAULT, false, false, false));
    }
    world.runFor(1_000 * MS_NS);
    Acknowledgement acks = new Acknowledgement(RequiredAcks.LEADER, 1_000, () -> {});
    partitions.leaders().forEach(it -> it.append(Topics.batch(10), acks));
    start.accept(partitions);

    world.runFor((RUNS * PERIOD_MS + PERIOD_MS / 2) * MS_NS);

    assertThat(Defects.drain()).hasSize(RUNS * PARTITIONS).allMatch(Planted.class::isInstance);
    partitions.close();
    world.runFor(RUNS * PERIOD_MS * MS_NS);
    assertThat(Defects.drain()).isEmpty();
  }

  /** Returns a shard whose clock throws when the named method reads it. */
  private Shard shardThatFailsIn(String method) {
    Clock clock =
        proxy(
            Clock.class,
            shard.clock(),
            time -> {
              if (StackWalker.getInstance()
                  .walk(frames -> frames.anyMatch(it -> it.getMethodName().equals(method)))) {
                throw new Planted();
              }
              return time;
            });
    return proxy(Shard.class, shard, part -> part instanceof Clock ? clock : part);
  }

  private static <T> T proxy(Class<T> type, T real, UnaryOperator<Object> result) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, called, arguments) -> result.apply(called.invoke(real, arguments))));
  }

  private static final class Planted extends Error {
    private static final long serialVersionUID = 1L;
  }
}
