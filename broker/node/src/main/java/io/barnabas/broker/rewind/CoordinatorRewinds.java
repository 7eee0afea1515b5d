package io.barnabas.broker.rewind;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.feature.BrokerServices;
import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.request.RequestHook;
import io.barnabas.config.BrokerConfig;
import io.barnabas.coordinator.group.offset.Offsets;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.transaction.Participant;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogIdentity;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewinds all coordinators to the end offset of a partition that has lost records. Otherwise groups
 * and share groups would skip the partition's next records, and a transaction could commit although
 * some of its records are lost. Confined to the home shard.
 */
public final class CoordinatorRewinds implements NodeFeature {
  private static final Logger LOG = LoggerFactory.getLogger(CoordinatorRewinds.class);

  /**
   * Rewinds are batched, because a wiped disk causes thousands of them and each round scans all
   * committed offsets.
   */
  private static final long BATCH_MS = 100;

  private static final List<String> TOPICS =
      List.of(InternalTopics.OFFSETS, InternalTopics.SHARE_STATE, InternalTopics.TRANSACTIONS);

  private final int nodeId;
  private final Shard home;
  private final ControllerLink controller;
  private final OtherBrokers others;
  private final CompletableFuture<Void> started = new CompletableFuture<>();

  /** Null until the coordinators exist. */
  private @Nullable BrokerServices coordinators;

  private List<RefilledEnd> batch = new ArrayList<>();
  private CompletionStage<Void> round = started;

  public CoordinatorRewinds(BrokerConfig config, NodeServices node) {
    nodeId = config.nodeId();
    home = node.home();
    controller = node.controller();
    others = new OtherBrokers(config, List.of(home), node.network().toBrokers(), node.image());
    node.partitions().orderAll(it -> it.rewindBy(this::rewind));
  }

  @Override
  public List<RequestHook<?>> attach(BrokerServices broker) {
    coordinators = broker;
    return List.of(new RequestHook<>(ApiKey.WRITE_TXN_MARKERS, this::serve));
  }

  @Override
  public void start() {
    started.complete(null);
  }

  @Override
  public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
    others.onImage(before, after);
  }

  @Override
  public void close() {
    others.close();
  }

  private CompletionStage<Void> rewind(
      Shard asker, LogIdentity log, int leaderEpoch, long endOffset) {
    if (InternalTopics.contains(log.topicPartition().topic())) {
      return Stages.done(); // the coordinators would wait for themselves
    }
    var end =
        new RefilledEnd()
            .topicId(log.topicId())
            .partition(log.topicPartition().partition())
            .leaderEpoch(leaderEpoch)
            .endOffset(endOffset);
    return Stages.ask(
        asker, home, () -> coordinatorsByBroker().isEmpty() ? Stages.done() : join(end));
  }

  private Map<Integer, Integer> coordinatorsByBroker() {
    return InternalTopics.coordinatorsByBroker(controller.image(), TOPICS);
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

  /** Rewinds the available coordinators even if one is not, as the leader may not wait for it. */
  private CompletionStage<Void> everywhere() {
    List<RefilledEnd> ends = batch;
    batch = new ArrayList<>();
    List<CompletionStage<Void>> calls = new ArrayList<>();
    coordinatorsByBroker()
        .forEach(
            (broker, count) ->
                calls.add(
                    Stages.attempt(
                        () -> at(broker, new RewindRequest().coordinators(count).ends(ends)))));
    return Stages.all(calls, Stages::settled).thenCompose(_ -> Stages.all(calls));
  }

  /** Only logs an error if the broker does not support the request, as retries would not help. */
  private CompletionStage<Void> at(int broker, RewindRequest request) {
    if (broker == PartitionImage.NO_LEADER) {
      throw refusal("a coordinator's partition has no leader");
    }
    if (broker == nodeId) {
      return here(request);
    }
    return others
        .ask(home, broker, RewindProtocol.encode(request), WriteTxnMarkersResponse.class)
        .thenApply(RewindProtocol::resultIn)
        .thenAccept(
            result -> {
              if (result.isEmpty()) {
                LOG.error(
                    "Broker {} can't rewind its groups to the end of a partition that has lost records: it runs Apache Kafka or an earlier release, or denies ClusterAction. Reset the groups' offsets, or they may skip records",
                    broker);
              } else if (!result.get().isDone()) {
                throw refusal("broker " + broker + " responded: " + result.get().refusal());
              }
            });
  }

  /** Called on the connection's shard. */
  private void serve(Call<WriteTxnMarkersRequest> call, ApiHandler<WriteTxnMarkersRequest> next) {
    Optional<RewindRequest> request =
        RewindProtocol.requestIn(call.request()).filter(_ -> call.rights().allowOnCluster());
    if (request.isEmpty()) {
      next.handle(call);
      return;
    }
    call.answer(
        Stages.ask(call.shard(), home, () -> Stages.attempt(() -> here(request.get())))
            .thenApply(_ -> "")
            .exceptionally(recovery(failure -> String.valueOf(failure.getMessage())))
            .thenApply(RewindProtocol::response));
  }

  private static RefusedException refusal(String why) {
    return new RefusedException(ErrorCode.COORDINATOR_NOT_AVAILABLE, why);
  }

  private CompletionStage<Void> here(RewindRequest request) {
    Ends ends = new Ends();
    for (RefilledEnd end : request.ends()) {
      TopicImage topic = controller.image().topics().find(end.topicId());
      PartitionImage partition = topic == null ? null : topic.partition(end.partition());
      if (topic != null && partition != null) {
        if (partition.leaderEpoch() > end.leaderEpoch()) {
          throw refusal("a partition of " + topic.name() + " has a newer leader");
        }
        ends.add(topic, end);
      }
    }
    return Stages.repeat(home, () -> step(ends, request.coordinators()));
  }

  /** Completes with true if another step is needed. */
  private CompletionStage<Boolean> step(Ends ends, int count) {
    BrokerServices broker = Objects.requireNonNull(coordinators);
    return Stages.gather(
            List.of(
                broker.transactions().askAll(home, it -> it.abortOneOf(ends.truncated)),
                broker.shares().coordinators().askAll(home, it -> it.rewind(ends::ofId)),
                broker.groups().askAll(home, it -> rewind(it.offsets(), ends))))
        .thenApply(
            answers -> {
              if (answers.stream().mapToInt(List::size).sum() != count) {
                throw refusal("a coordinator is not loaded yet");
              }
              return answers.stream().anyMatch(it -> it.contains(true));
            });
  }

  private static Decision<Boolean> rewind(Offsets offsets, Ends ends) {
    if (offsets.hasPendingBeyond(ends::ofName)) {
      throw refusal("an open transaction has a later offset");
    }
    return offsets.rewind(ends::ofName);
  }

  /** The end offsets of the partitions. Fully populated before any coordinator's shard reads it. */
  private static final class Ends {
    private final Map<Uuid, String> names = new HashMap<>();
    private final Map<Participant, Long> offsets = new HashMap<>();

    /** Excludes partitions with no records, because they may always have been empty. */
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
