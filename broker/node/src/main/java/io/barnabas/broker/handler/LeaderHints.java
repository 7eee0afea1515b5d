package io.barnabas.broker.handler;

import io.barnabas.environment.Connection;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds to one response the current leaders of partitions that this broker does not lead (KIP-951).
 */
public final class LeaderHints {
  /** A partition's leader. Both fields are -1 if the leader is unknown. */
  public record Leader(int id, int epoch) {}

  private static final int FIRST_PRODUCE_VERSION = 10;
  private static final int FIRST_FETCH_VERSION = 16;

  private final ListenerView view;
  private final Set<Integer> named = new HashSet<>();

  public LeaderHints(ListenerView view) {
    this.view = view;
  }

  /**
   * Reads the metadata only when the response is built, because an election may happen while the
   * request waits.
   */
  public static Function<Connection, LeaderHints> of(
      Supplier<ClusterImage> image, ListenerNames listeners) {
    return it -> new LeaderHints(new ListenerView(image.get(), listeners.listenerOf(it)));
  }

  public Leader leaderOf(Uuid topicId, int index) {
    return leaderOf(view.image().topics().find(topicId), index);
  }

  private Leader leaderOf(@Nullable TopicImage topic, int index) {
    PartitionImage partition = topic == null ? null : topic.partition(index);
    if (partition == null || view.leaderOf(partition) < 0) {
      return new Leader(-1, -1);
    }
    named.add(partition.leader());
    return new Leader(partition.leader(), partition.leaderEpoch());
  }

  /** Returns the leaders that the hints so far refer to. */
  public Stream<ListenerView.Node> nodes() {
    return named.isEmpty()
        ? Stream.empty()
        : view.nodes().stream().filter(node -> named.contains(node.broker().id()));
  }

  /** A hint with a newer leader lets the producer retry without back-off. */
  public ProduceResponse addTo(ProduceResponse response, short version) {
    for (var topic : response.responses()) {
      for (var partition : topic.partitionResponses()) {
        if (version >= FIRST_PRODUCE_VERSION
            && partition.errorCode() == ErrorCode.NOT_LEADER_OR_FOLLOWER.code()) {
          Leader leader =
              topic.topicId().equals(Uuid.ZERO)
                  ? leaderOf(view.image().topics().find(topic.name()), partition.index())
                  : leaderOf(topic.topicId(), partition.index());
          partition.currentLeader(
              new ProduceResponse.LeaderIdAndEpoch()
                  .leaderId(leader.id())
                  .leaderEpoch(leader.epoch()));
        }
      }
    }
    return response.nodeEndpoints(
        nodes()
            .map(
                it ->
                    new ProduceResponse.NodeEndpoint()
                        .nodeId(it.broker().id())
                        .host(it.endpoint().host())
                        .port(it.endpoint().port())
                        .rack(it.broker().rack()))
            .toList());
  }

  public FetchResponse addTo(FetchResponse response, short version) {
    for (var topic : response.responses()) {
      for (var partition : topic.partitions()) {
        if (version >= FIRST_FETCH_VERSION
            && (partition.errorCode() == ErrorCode.NOT_LEADER_OR_FOLLOWER.code()
                || partition.errorCode() == ErrorCode.FENCED_LEADER_EPOCH.code())) {
          Leader leader = leaderOf(topic.topicId(), partition.partitionIndex());
          partition.currentLeader(
              new FetchResponse.LeaderIdAndEpoch()
                  .leaderId(leader.id())
                  .leaderEpoch(leader.epoch()));
        }
      }
    }
    return response.nodeEndpoints(
        nodes()
            .map(
                it ->
                    new FetchResponse.NodeEndpoint()
                        .nodeId(it.broker().id())
                        .host(it.endpoint().host())
                        .port(it.endpoint().port())
                        .rack(it.broker().rack()))
            .toList());
  }
}
