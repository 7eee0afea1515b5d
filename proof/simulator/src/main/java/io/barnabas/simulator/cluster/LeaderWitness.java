package io.barnabas.simulator.cluster;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.barnabas.simulator.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Asks all replicas of a partition where it ends in the last two epochs. Only one may answer in an
 * epoch, and never with less than was acknowledged before the question.
 */
final class LeaderWitness {
  private static final long PAUSE_NS = 150_000_000;
  private static final int VERSION = 7;
  private static final int CONSUMER = -1;
  static final int ANY_EPOCH = -1;
  private static final long LATEST = -1;

  private final ClusterClients clients;
  private final SimulatedPartition partition;
  private final ClusterClients.Connections connections;
  private final Map<Integer, Integer> leaderByEpoch = new HashMap<>();

  LeaderWitness(ClusterClients clients, SimulatedPartition partition) {
    this.clients = clients;
    this.partition = partition;
    connections = clients.newConnections();
  }

  void start() {
    start(PAUSE_NS);
  }

  void start(long pauseNs) {
    if (clients.isRunning()) {
      for (int broker : partition.image().replicas()) {
        int epoch = partition.image().leaderEpoch();
        ask(broker, epoch);
        ask(broker, epoch - 1); // which its leader's successor must refuse
        ask(broker, ANY_EPOCH); // which a deposed leader admits
      }
      clients.later(pauseNs, () -> start(pauseNs));
    }
  }

  private void ask(int broker, int epoch) {
    long promisedEnd = partition.history().promisedEnd();
    Optional<ClusterImage> known = partition.cluster().broker(broker).image();
    askEnd(
        connections,
        broker,
        partition,
        epoch,
        end -> {
          if (end.errorCode() == ErrorCode.NONE.code()) {
            onLeading(broker, epoch);
            if (known
                .filter(new StoppedSuccessors(partition.cluster(), this::stateIn)::mislead)
                .isEmpty()) {
              requireFresh(broker, end.offset(), promisedEnd);
            }
          }
        });
  }

  static void askEnd(
      ClusterClients.Connections connections,
      int broker,
      SimulatedPartition partition,
      int epoch,
      java.util.function.Consumer<ListOffsetsPartitionResponse> onAnswer) {
    connections
        .to(broker)
        .ask(
            VERSION,
            request(partition, epoch),
            ListOffsetsResponse.class,
            answer -> onAnswer.accept(answer.topics().getFirst().partitions().getFirst()),
            () -> {});
  }

  private static ListOffsetsRequest request(SimulatedPartition partition, int epoch) {
    ListOffsetsPartition wanted =
        new ListOffsetsPartition()
            .partitionIndex(partition.index())
            .currentLeaderEpoch(epoch)
            .timestamp(LATEST);
    return new ListOffsetsRequest()
        .replicaId(CONSUMER)
        .topics(
            List.of(new ListOffsetsTopic().name(partition.topic()).partitions(List.of(wanted))));
  }

  private void onLeading(int broker, int epoch) {
    Integer other = leaderByEpoch.putIfAbsent(epoch, broker);
    if (epoch != ANY_EPOCH && other != null && other != broker) {
      throw new Violation(
          "Brokers %d and %d both lead %s in epoch %d".formatted(other, broker, partition, epoch));
    }
  }

  private @Nullable PartitionImage stateIn(ClusterImage image) {
    TopicImage topic = image.topics().find(partition.topic());
    return topic == null || !topic.id().equals(partition.topicId())
        ? null
        : topic.partition(partition.index());
  }

  private void requireFresh(int broker, long end, long promisedEnd) {
    if (end < promisedEnd) {
      throw new Violation(
          "%s ends at %d on broker %d, and was acknowledged up to %d"
              .formatted(partition, end, broker, promisedEnd));
    }
  }
}
