package io.barnabas.simulator.cost;

import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.simulated.Delays;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.cluster.DefaultCluster;
import io.barnabas.simulator.cluster.Guest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Measures one row: two producers and a consumer, as in the benchmarks on capped volumes. */
final class CostRun {
  private static final String TOPIC = "topic";
  private static final String COLD_TOPIC = "cold";
  private static final long COLD_BYTES = 160_000_000;
  private static final int PRODUCERS = 2;
  private static final long SECOND_NS = 1_000_000_000;
  private static final int PATIENCE_MS = 300_000;

  /** One way. */
  private static final long BETWEEN_NODES_NS = 1_000_000;

  /** An idle machine, on which nothing stalls. */
  private static final Delays DELAYS = new Delays(20_000, 40_000, 100_000, 0, 0);

  private final Row row;
  private final SimulatedWorld world;
  private final DefaultCluster nodes;
  private final Guest.Venue cluster;
  private final Patience patience;

  /** Not the world's, so that a change to the broker does not change the offered records. */
  private final SeededRandomness keys;

  private LongStream.Builder latenciesNs = LongStream.builder();

  CostRun(Row row, long seed) {
    this.row = row;
    keys = new SeededRandomness(~seed);
    world = new SimulatedWorld(seed, DELAYS);
    nodes = DefaultCluster.start(world, row.nodes(), row.shards(), row.device().capsDuringWarmUp());
    cluster = nodes.venue();
    patience = new Patience(world, cluster.watch(), PATIENCE_MS * 1_000_000L);
  }

  Cost measure() {
    separateNodes();
    Meter meter = new Meter(cluster);
    TopicView cold = row.load().beside() == Load.Beside.REPAIR ? filledPartition() : null;
    TopicView topic =
        create(
            cold == null
                ? spread(TOPIC, row.partitions(), row.nodes())
                : onlyOn(cold.partition(0).replicas().getLast()));
    List<SteadyProducer> producers = primedProducers(topic);
    TopicConsumer live = new TopicConsumer(ClientProcess.start(cluster), cluster.watch());
    TopicConsumer replay = new TopicConsumer(ClientProcess.start(cluster), cluster.watch());
    live.start(topic);
    producers.forEach(it -> it.offer(row.load().bytesPerSecondOn(row.device()) / PRODUCERS));
    run(row.warmUpSeconds());

    row.device().change(world, cluster.brokers());
    if (row.load().beside() == Load.Beside.REPLAY) {
      cluster.brokers().forEach(volume -> volume.evictPages(true));
      replay.start(topic);
    }
    if (cold != null) {
      wipeFollower(cold.partition(0));
    }
    long coldBefore = coldBytes();
    Counts before = meter.read();
    long consumedBefore = live.records();
    latenciesNs = LongStream.builder();
    run(row.seconds());
    return Cost.of(
        row,
        latenciesNs.build(),
        live.records() - consumedBefore,
        cold == null ? replay.records() : (coldBytes() - coldBefore) / SteadyProducer.RECORD_BYTES,
        meter.read().since(before));
  }

  private void separateNodes() {
    for (SimulatedVolume from : cluster.brokers()) {
      for (SimulatedVolume to : cluster.brokers()) {
        world.network().link(from, to).slowBy(from.equals(to) ? 0 : BETWEEN_NODES_NS);
      }
    }
  }

  private TopicView filledPartition() {
    TopicView cold = create(spread(COLD_TOPIC, 1, 2));
    SteadyProducer producer = producerTo(cold, _ -> {});
    while (coldBytes() < 2 * COLD_BYTES) {
      IntStream.range(0, 1_000).forEach(_ -> producer.prime());
      patience.require(producer::isIdle, "A partition takes no record");
    }
    return cold;
  }

  /** Of all replicas. */
  private long coldBytes() {
    return cluster.brokers().stream()
        .flatMap(it -> it.fileSizes().entrySet().stream())
        .filter(it -> it.getKey().toString().matches(".*/" + COLD_TOPIC + "-0/\\d+\\.log"))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  /** Returns when the follower has begun to copy the partition again. */
  private void wipeFollower(PartitionView partition) {
    long wholeBytes = coldBytes();
    nodes.wipe(partition.replicas().getLast(), COLD_TOPIC + "-0");
    for (int second = 0; coldBytes() >= wholeBytes || coldBytes() < wholeBytes * 0.51; second++) {
      if (second > 100) {
        throw new Violation("A wiped replica is not rebuilt");
      }
      run(1);
    }
  }

  private static CreatableTopic spread(String name, int partitions, int replicas) {
    return new CreatableTopic()
        .name(name)
        .numPartitions(partitions)
        .replicationFactor((short) replicas);
  }

  private CreatableTopic onlyOn(int node) {
    return spread(TOPIC, -1, -1)
        .assignments(
            IntStream.range(0, row.partitions())
                .mapToObj(
                    it ->
                        new CreatableReplicaAssignment()
                            .partitionIndex(it)
                            .brokerIds(List.of(node)))
                .toList());
  }

  private TopicView create(CreatableTopic topic) {
    CreateTopicsRequest request =
        new CreateTopicsRequest().topics(List.of(topic)).timeoutMs(PATIENCE_MS);
    ClientProcess admin = ClientProcess.start(cluster);
    CreateTopicsResponse response =
        await(admin, it -> it.brokers().askAny(request, CreateTopicsResponse.class));
    if (response.topics().getFirst().errorCode() != ErrorCode.NONE.code()) {
      throw new Violation("The topic was not created: " + response);
    }
    return await(admin, it -> it.topics().topic(topic.name(), PATIENCE_MS));
  }

  private <T> T await(ClientProcess client, Function<ClientProcess, CompletionStage<T>> call) {
    CompletableFuture<T> result =
        CompletableFuture.completedFuture(client).thenComposeAsync(call, client.shard());
    patience.require(result::isDone, "The cluster does not respond");
    return result.join();
  }

  private List<SteadyProducer> primedProducers(TopicView topic) {
    List<SteadyProducer> producers = new ArrayList<>();
    while (producers.size() < PRODUCERS) {
      SteadyProducer producer = producerTo(topic, ns -> latenciesNs.add(ns));
      producer.prime();
      patience.require(producer::isIdle, "A partition takes no record");
      producers.add(producer);
    }
    return producers;
  }

  private SteadyProducer producerTo(TopicView topic, LongConsumer onAcknowledged) {
    ClientProcess client = ClientProcess.start(cluster);
    await(client, it -> it.topics().topic(topic.name(), PATIENCE_MS));
    return new SteadyProducer(client, topic, keys.fork(), cluster.watch(), onAcknowledged);
  }

  private void run(int seconds) {
    world.runFor(seconds * SECOND_NS);
    cluster.watch().check();
  }
}
