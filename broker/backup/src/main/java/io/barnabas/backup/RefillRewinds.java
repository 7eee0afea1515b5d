package io.barnabas.backup;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.feature.BrokerServices;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.coordinator.group.offset.Offsets;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.transaction.Participant;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogIdentity;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.backup.RewindRequest;
import io.barnabas.protocol.backup.RewindRequest.RefilledEnd;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewinds all coordinators to the end offset of a partition that is refilled from the bucket.
 * Otherwise groups and share groups would skip the partition's next records, and a transaction
 * could commit although some of its records are lost. Confined to the home shard.
 */
public final class RefillRewinds {
  private static final Logger LOG = LoggerFactory.getLogger(RefillRewinds.class);

  /**
   * Rewinds are batched, because a wiped disk causes thousands of them and each round scans all
   * committed offsets.
   */
  private static final long BATCH_MS = 100;

  private final CurrentImage current;
  private final Shard home;
  private final BrokerServices broker;
  private final OtherBrokers others;
  private List<RefilledEnd> batch = new ArrayList<>();
  private CompletionStage<Void> round = Stages.done();

  public RefillRewinds(CurrentImage current, BrokerServices broker, OtherBrokers others) {
    this.current = current;
    this.broker = broker;
    this.others = others;
    home = current.home();
  }

  /** Fails with the cause if a coordinator is unavailable. May be called from any shard. */
  public CompletionStage<Void> rewind(
      Shard asker, LogIdentity log, int leaderEpoch, long endOffset) {
    var end =
        new RefilledEnd()
            .topicId(log.topicId())
            .partition(log.topicPartition().partition())
            .leaderEpoch(leaderEpoch)
            .endOffset(endOffset);
    return Stages.ask(asker, home, () -> join(end));
  }

  private CompletionStage<Void> join(RefilledEnd end) {
    batch.add(end);
    if (batch.size() == 1) {
      round =
          Stages.settled(round)
              .thenCompose(_ -> Stages.after(home, BATCH_MS))
              .thenCompose(_ -> everywhere());
    }
    return round;
  }

  private CompletionStage<Void> everywhere() {
    List<RefilledEnd> ends = batch;
    batch = new ArrayList<>();
    Map<Integer, Integer> coordinators =
        InternalTopics.coordinatorsByBroker(
            current.controller().image(),
            List.of(
                InternalTopics.OFFSETS, InternalTopics.SHARE_STATE, InternalTopics.TRANSACTIONS),
            topic -> ClusterRestore.refusal("a partition of " + topic + " has no leader"));
    return Stages.all(
        coordinators.entrySet(),
        at -> {
          var request = new RewindRequest().coordinators(at.getValue()).ends(ends);
          return at.getKey() == current.nodeId() ? here(request) : ask(at.getKey(), request);
        });
  }

  /**
   * Only logs an error if the broker does not support the request. Failing would keep the
   * partitions offline forever.
   */
  private CompletionStage<Void> ask(int other, RewindRequest request) {
    return others
        .ask(home, other, RestorePointProtocol.encode(request), WriteTxnMarkersResponse.class)
        .thenApply(RestorePointProtocol.Response::in)
        .thenAccept(
            response -> {
              if (!response.isDone()) {
                throw ClusterRestore.refusal(
                    "broker " + other + " responded: " + response.refusal());
              }
              if (!response.refusal().isEmpty()) {
                LOG.error(
                    "Broker {} can't rewind its groups to the end of a partition that was refilled from the bucket, because it runs Apache Kafka or lacks remote.storage.url. Reset the groups' offsets, or they may skip records",
                    other);
              }
            });
  }

  /**
   * Handles another broker's rewind request, or returns empty for any other request. May be called
   * from any shard.
   */
  public Optional<CompletionStage<WriteTxnMarkersResponse>> serve(
      Shard asker, WriteTxnMarkersRequest request) {
    return RestorePointProtocol.rewindIn(request)
        .map(
            it ->
                Stages.ask(asker, home, () -> Stages.attempt(() -> here(it)))
                    .thenApply(_ -> "")
                    .exceptionally(recovery(failure -> String.valueOf(failure.getMessage())))
                    .thenApply(
                        why ->
                            new RestorePointProtocol.Response(
                                    why, why.isEmpty(), -1, 0, List.of(), List.of())
                                .encode()));
  }

  private CompletionStage<Void> here(RewindRequest request) {
    Ends ends = new Ends();
    for (RefilledEnd end : request.ends()) {
      TopicImage topic = current.controller().image().topics().find(end.topicId());
      PartitionImage partition = topic == null ? null : topic.partition(end.partition());
      if (topic != null && partition != null) {
        if (partition.leaderEpoch() > end.leaderEpoch()) {
          throw ClusterRestore.refusal("a partition of " + topic.name() + " has a newer leader");
        }
        ends.add(topic, end);
      }
    }
    return Stages.repeat(home, () -> step(ends, request.coordinators()));
  }

  /** Completes with true if another step is needed. */
  private CompletionStage<Boolean> step(Ends ends, int coordinators) {
    return Stages.gather(
            List.of(
                broker.transactions().askAll(home, it -> it.abortOneOf(ends.truncated)),
                broker.shares().coordinators().askAll(home, it -> it.rewind(ends::ofId)),
                broker.groups().askAll(home, it -> rewind(it.offsets(), ends))))
        .thenApply(
            answers -> {
              if (answers.stream().mapToInt(List::size).sum() != coordinators) {
                throw ClusterRestore.refusal("a coordinator is not loaded yet");
              }
              return answers.stream().anyMatch(it -> it.contains(true));
            });
  }

  private static Decision<Boolean> rewind(Offsets offsets, Ends ends) {
    if (offsets.hasPendingBeyond(ends::ofName)) {
      throw ClusterRestore.refusal("an open transaction has a later offset");
    }
    return offsets.rewind(ends::ofName);
  }

  /**
   * The end offsets of the refilled partitions. Fully populated before any coordinator's shard
   * reads it.
   */
  private static final class Ends {
    private final Map<Uuid, String> names = new HashMap<>();
    private final Map<Participant, Long> offsets = new HashMap<>();

    /**
     * Excludes partitions with no records in the bucket, because they may always have been empty.
     */
    private final Set<Participant> truncated = new HashSet<>();

    void add(TopicImage topic, RefilledEnd end) {
      var partition = new Participant(topic.name(), end.partition());
      names.put(topic.id(), topic.name());
      offsets.put(partition, end.endOffset());
      if (end.endOffset() > 0) {
        truncated.add(partition);
      }
    }

    long ofName(String topic, int partition) {
      return offsets.getOrDefault(new Participant(topic, partition), Long.MAX_VALUE);
    }

    long ofId(Uuid topic, int partition) {
      return ofName(names.getOrDefault(topic, ""), partition);
    }
  }
}
