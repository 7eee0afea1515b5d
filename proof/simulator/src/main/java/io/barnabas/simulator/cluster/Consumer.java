package io.barnabas.simulator.cluster;

import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;
import io.barnabas.simulator.batch.BatchFormat;
import io.barnabas.simulator.batch.SeenBatch;
import java.util.List;

/** Reads a partition anywhere from any replica, and compares what it gets with the history. */
final class Consumer {
  private static final int VERSION = 17;
  private static final int MAX_PAUSE_NS = 60_000_000;
  private static final int MAX_BYTES = 4_000;
  private static final int NO_SESSION = -1;

  private final ClusterClients clients;
  private final int maxPauseNs;
  private final List<SimulatedPartition> partitions;
  private final SeededRandomness chance;
  private final ClusterClients.Connections connections;

  Consumer(ClusterClients clients, List<SimulatedPartition> partitions) {
    this(clients, partitions, MAX_PAUSE_NS);
  }

  Consumer(ClusterClients clients, List<SimulatedPartition> partitions, int maxPauseNs) {
    this.maxPauseNs = maxPauseNs;
    this.clients = clients;
    this.partitions = partitions;
    chance = clients.newChance();
    connections = clients.newConnections();
  }

  void start() {
    clients.later(chance.nextInt(maxPauseNs), this::act);
  }

  private void act() {
    SimulatedPartition partition = partitions.get(chance.nextInt(partitions.size()));
    if (!clients.isRunning()) {
      return;
    }
    PartitionImage image = partition.image();
    if (image.leader() < 0) {
      start();
      return;
    }
    long first = partition.history().firstOffset();
    long offset = first + chance.nextLong(partition.history().promisedEnd() - first + 1);
    List<Integer> replicas = image.replicas();
    int source =
        chance.nextInt(3) == 0 ? replicas.get(chance.nextInt(replicas.size())) : image.leader();
    connections
        .to(source)
        .ask(
            VERSION,
            request(partition, image.leaderEpoch(), offset),
            FetchResponse.class,
            answer -> {
              onAnswer(partition, offset, source == image.leader(), answer);
              start();
            },
            this::start);
  }

  private FetchRequest request(SimulatedPartition partition, int leaderEpoch, long offset) {
    FetchPartition wanted =
        new FetchPartition()
            .partition(partition.index())
            .currentLeaderEpoch(leaderEpoch)
            .fetchOffset(offset)
            .partitionMaxBytes(1 + chance.nextInt(MAX_BYTES));
    return new FetchRequest()
        .maxWaitMs(chance.nextInt(20))
        .minBytes(1)
        .maxBytes(MAX_BYTES)
        .sessionEpoch(NO_SESSION)
        .topics(List.of(new FetchTopic().topicId(partition.topicId()).partitions(List.of(wanted))));
  }

  /**
   * Whoever leads in the epoch that was known when the request was sent has all that had been
   * acknowledged by then. A follower may have yet to get it.
   */
  private void onAnswer(
      SimulatedPartition partition, long offset, boolean fromLeader, FetchResponse answer) {
    PartitionData data = answer.responses().getFirst().partitions().getFirst();
    ErrorCode error = WireClient.errorOf(data.errorCode());
    if (error == ErrorCode.OFFSET_OUT_OF_RANGE
        && (!fromLeader || offset < partition.history().deletedBelow())) {
      return;
    }
    switch (error) {
      case NONE -> {
        partition.history().read(offset, batches(data), data.highWatermark());
        clients.countRead();
      }
      case NOT_LEADER_OR_FOLLOWER,
          FENCED_LEADER_EPOCH,
          UNKNOWN_LEADER_EPOCH,
          UNKNOWN_TOPIC_ID,
          KAFKA_STORAGE_ERROR -> {}
      default -> throw new Violation("Reading %s at %d got %s".formatted(partition, offset, error));
    }
  }

  private static List<SeenBatch> batches(PartitionData data) {
    return data.records() == null
        ? List.of()
        : BatchFormat.decode(WireClient.bytes(data.records()));
  }
}
