package io.barnabas.simulator.transaction;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Routes;
import io.barnabas.simulator.SavedState;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.WireClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Transactions with offsets in a cluster, with the checkers of the transaction simulation. Every
 * record has a key of its own, so the topic may be compacted.
 */
public final class TransactionWorkload implements ClusterWorkload {
  public static final String TOPIC = TransactionWorld.TOPIC;
  public static final int PARTITIONS = TransactionWorld.PARTITIONS;

  private static final int MAX_LIFE_MS = 6_000;
  private static final int MAX_MARKER_PAUSE_MS = 60;

  private final TransactionWorld world;
  private final Routes routes;
  private final boolean sendsStaleMarkers;
  private final List<String> transactionalIds;
  private final List<Long> firstOffsets;
  private final SeededRandomness chance;
  private final List<TransactionalProducer> producers = new ArrayList<>();
  private final List<TransactionalProducer> zombies = new ArrayList<>();
  private final List<CommittedReader> readers = new ArrayList<>();
  private final List<Integer> commitsAtCalm = new ArrayList<>();

  /**
   * Continues partitions that end at {@code firstOffsets}. The transactional ids must have no
   * earlier commits.
   */
  public TransactionWorkload(
      SimulatedWorld world,
      Watch watch,
      Routes routes,
      boolean sendsStaleMarkers,
      List<String> transactionalIds,
      List<Long> firstOffsets) {
    this.transactionalIds = transactionalIds;
    this.firstOffsets = firstOffsets;
    this.world = new TransactionWorld(world, watch, routes);
    this.routes = routes;
    this.sendsStaleMarkers = sendsStaleMarkers;
    chance = this.world.newChance();
  }

  @Override
  public void start() {
    world.setRunning(true);
    transactionalIds.forEach(this::begin);
    for (int partition = 0; partition < PARTITIONS; partition++) {
      readers.add(new CommittedReader(world, partition));
      readers.getLast().seek(firstOffsets.get(partition));
    }
    readers.forEach(CommittedReader::start);
    world.later(chance, MAX_LIFE_MS, this::replaceOne);
  }

  /** The group whose offsets a producer commits. */
  public static String groupOf(String transactionalId) {
    return Requests.group(transactionalId);
  }

  /**
   * Pauses or resumes the clients. Paused clients send nothing and leave their transactions open.
   */
  public void setRunning(boolean running) {
    world.setRunning(running);
  }

  private void begin(String transactionalId) {
    TransactionalProducer producer =
        new TransactionalProducer(world, transactionalId, Generation.ofNumber(chance.nextInt(2)));
    producers.add(producer);
    producer.start();
    if (sendsStaleMarkers) {
      int partition = routes.partitionOf(InternalTopics.OFFSETS, Requests.group(transactionalId));
      sendStaleMarkers(
          producer,
          partition,
          world.newClient(_ -> routes.leader(InternalTopics.OFFSETS, partition)));
    }
  }

  private void replaceOne() {
    if (world.isWild()) {
      TransactionalProducer old = producers.remove(chance.nextInt(producers.size()));
      old.replace();
      zombies.add(old);
      begin(old.transactionalId());
    }
  }

  /**
   * Sends markers with a stale coordinator epoch. Starts after the second commit, when the first
   * commit's marker has given the partition a coordinator epoch.
   */
  private void sendStaleMarkers(TransactionalProducer producer, int partition, WireClient client) {
    if (!world.isWild()) {
      return;
    }
    Runnable again =
        () ->
            world.later(
                chance, MAX_MARKER_PAUSE_MS, () -> sendStaleMarkers(producer, partition, client));
    if (producer.commits() < 2) {
      again.run();
      return;
    }
    client.ask(
        1,
        producer.requests().staleAbort(partition),
        WriteTxnMarkersResponse.class,
        answer -> {
          if (answer.markers().getFirst().topics().getFirst().partitions().getFirst().errorCode()
              == 0) {
            throw new Violation("A stale marker was accepted: " + answer);
          }
          again.run();
        },
        again);
  }

  @Override
  public void calm() {
    world.calm();
    producers.forEach(producer -> commitsAtCalm.add(producer.commits()));
  }

  @Override
  public void finish(Patience patience) {
    for (TransactionalProducer producer : producers) {
      int before = commitsAtCalm.removeFirst();
      patience.poll(() -> producer.commits() > before, () -> "No more commits: " + producer);
    }
    world.finish();
    Stream.concat(producers.stream(), zombies.stream())
        .forEach(
            producer ->
                patience.poll(
                    producer::isStopped, () -> "A transaction does not end: " + producer));
    patience.resolve(world.history()::incomplete);
    patience.poll(
        () -> readers.stream().allMatch(CommittedReader::isAtEnd),
        () -> "A partition has a hanging transaction");
    patience.resolve(world.history()::incomplete);
    List<OffsetCheck> checks =
        producers.stream()
            .map(producer -> new OffsetCheck(world, producer.transactionalId()))
            .toList();
    checks.forEach(OffsetCheck::start);
    readEveryReplica(patience);
    patience.poll(
        () -> checks.stream().allMatch(OffsetCheck::isComplete), () -> "Offsets are never stable");
    world.setRunning(false);
  }

  @Override
  public SavedState.Rule promised() {
    long commits = world.history().commits();
    return state -> {
      List<Entry> entries =
          IntStream.range(0, PARTITIONS)
              .mapToObj(it -> state.log(TOPIC, it).records().tailMap(firstOffsets.get(it)))
              .flatMap(it -> it.values().stream())
              .map(it -> Entry.of(it.value()))
              .toList();
      Map<String, Long> newest = world.history().saved(state, entries, commits);
      for (String id : transactionalIds) {
        long offset = state.offset(new SavedState.Bookmark(groupOf(id), TOPIC, 0));
        long written = newest.getOrDefault(id, -1L);
        state.require(
            !state.isComplete() || offset == written,
            () ->
                "has the offset of transaction %d, but the records of %d"
                    .formatted(offset, written));
      }
    };
  }

  /** Reads from every replica, because each tracks open and aborted transactions independently. */
  private void readEveryReplica(Patience patience) {
    List<Runnable> comparisons = new ArrayList<>();
    for (int partition = 0; partition < PARTITIONS; partition++) {
      for (int replica = 0; replica < routes.replicas(TOPIC, partition).size(); replica++) {
        comparisons.add(reread(partition, replica, patience));
      }
    }
    comparisons.forEach(Runnable::run);
  }

  /**
   * Starts reading a replica, and returns an action that waits for the read and compares the
   * records.
   */
  private Runnable reread(int partition, int replica, Patience patience) {
    CommittedReader first = readers.get(partition);
    CommittedReader again =
        new CommittedReader(world, partition, _ -> portOf(partition, replica), _ -> {});
    again.seek(firstOffsets.get(partition));
    again.allowLag();
    again.start();
    String name = "%s-%d at port %d".formatted(TOPIC, partition, portOf(partition, replica));
    return () -> {
      patience.poll(
          () -> again.offset() == first.offset(),
          () -> name + " can't be read beyond " + again.offset());
      if (!again.entries().equals(first.entries())) {
        throw new Violation(
            "%s has other committed records: %s, not %s"
                .formatted(name, again.entries(), first.entries()));
      }
    };
  }

  /**
   * Looks the replica up each time, because a delayed reassignment may still change the replicas.
   */
  private int portOf(int partition, int replica) {
    List<Integer> ports = routes.replicas(TOPIC, partition);
    return ports.get(replica % ports.size());
  }
}
