package io.barnabas.backup;

import static io.barnabas.backup.RestorePointProtocol.SEED_TAG;
import static io.barnabas.backup.RestorePointProtocol.VERSION;
import static io.barnabas.backup.RestorePointProtocol.field;
import static io.barnabas.backup.RestorePointProtocol.find;
import static io.barnabas.environment.Stages.recovery;
import static io.barnabas.remotelog.SeedSource.refusal;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.backup.ReplicaSeedRequest;
import io.barnabas.protocol.backup.ReplicaSeedResponse;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.remotelog.RemoteShard.LeavingReplica;
import io.barnabas.remotelog.SeedSource;
import io.barnabas.remotelog.TieredLog;
import io.barnabas.replication.PartitionFollower;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.Role;
import io.barnabas.replication.WholeLog;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Carries a follower's request for a seed to the leader's {@link SeedSource}, and tells replicas
 * when their peers no longer need the bucket. Any shard may call.
 */
public record SeedRequests(
    int self, Supplier<ClusterImage> image, Partitions partitions, OtherBrokers others) {
  public CompletionStage<ReplicaSeedResponse> ask(
      Shard asker, int leader, ReplicaSeedRequest request) {
    var carrier = new WriteTxnMarkersRequest().unknownTaggedFields(field(SEED_TAG, request));
    return others
        .ask(asker, leader, carrier, WriteTxnMarkersResponse.class)
        .thenApply(
            response ->
                find(
                        response.unknownTaggedFields(),
                        SEED_TAG,
                        it -> ReplicaSeedResponse.read(it, VERSION))
                    .orElseGet(() -> refusal("the leader has no bucket, or runs Apache Kafka")));
  }

  /**
   * A leader waits for followers that are down too: they may lead later, and still need the bucket
   * then. Only a broker without a bucket refuses, and its replicas have skipped no records.
   */
  public CompletionStage<Boolean> havePeersEndedTiering(Shard asker, LogIdentity log) {
    ClusterImage now = image.get();
    TopicImage topic = now.topics().find(log.topicId());
    int number = log.topicPartition().partition();
    if (topic == null || topic.partitions().get(number).leader() == PartitionImage.NO_LEADER) {
      return completedStage(false);
    }
    PartitionImage partition = topic.partitions().get(number);
    List<Integer> peers =
        partition.leader() == self
            ? partition.replicas().stream().filter(id -> id != self).toList()
            : List.of(partition.leader());
    var request =
        new ReplicaSeedRequest().topicId(log.topicId()).partition(number).checksTiering(true);
    return Stages.gather(peers, id -> ask(asker, id, request))
        .thenApply(all -> all.stream().allMatch(it -> !it.isPending()))
        .exceptionally(recovery(_ -> false));
  }

  /** A broker that is down is not waited for, or its replicas could never be moved. */
  public CompletionStage<Optional<LeavingReplica>> oldestLeavingReplica(
      Shard asker, LogIdentity log) {
    ClusterImage now = image.get();
    TopicImage topic = now.topics().find(log.topicId());
    int number = log.topicPartition().partition();
    if (topic == null) {
      return completedStage(Optional.empty());
    }
    PartitionImage partition = topic.partitions().get(number);
    List<Integer> leaving =
        partition.replicaSet().removing().stream()
            .filter(
                id ->
                    id != self
                        && id != partition.leader()
                        && Optional.ofNullable(now.brokers().get(id))
                            .filter(it -> !it.isFenced())
                            .isPresent())
            .toList();
    var request =
        new ReplicaSeedRequest().topicId(log.topicId()).partition(number).checksTiering(true);
    Function<Integer, CompletionStage<Long>> startOn =
        id ->
            ask(asker, id, request)
                .thenApply(ReplicaSeedResponse::firstLocalOffset)
                .exceptionally(recovery(_ -> -1L));
    return Stages.gather(
            leaving,
            id ->
                startOn
                    .apply(id)
                    .thenCombine(
                        startOn.apply(partition.leader()),
                        (own, leaders) -> new LeavingReplica(id, own, leaders)))
        .thenApply(
            all ->
                all.stream()
                    .filter(
                        it ->
                            it.localStartOffset() >= 0
                                && it.localStartOffset() < it.leadersLocalStart())
                    .min(Comparator.comparingLong(LeavingReplica::localStartOffset)));
  }

  /** Returns empty for any other request. */
  public Optional<CompletionStage<WriteTxnMarkersResponse>> serve(
      Shard asker, WriteTxnMarkersRequest carrier) {
    return find(carrier.unknownTaggedFields(), SEED_TAG, it -> ReplicaSeedRequest.read(it, VERSION))
        .map(
            request ->
                askReplica(asker, request)
                    .exceptionally(
                        recovery(
                            failure -> unserved(request, String.valueOf(failure.getMessage()))))
                    .thenApply(
                        it ->
                            new WriteTxnMarkersResponse()
                                .unknownTaggedFields(field(SEED_TAG, it))));
  }

  private static ReplicaSeedResponse unserved(ReplicaSeedRequest request, String why) {
    return request.checksTiering() ? new ReplicaSeedResponse().isPending(true) : refusal(why);
  }

  private CompletionStage<ReplicaSeedResponse> askReplica(Shard asker, ReplicaSeedRequest request) {
    TopicImage topic = image.get().topics().find(request.topicId());
    if (topic == null) {
      return completedStage(unserved(request, "the leader does not know the topic"));
    }
    return partitions.ask(
        asker,
        new TopicPartition(topic.name(), request.partition()),
        request.checksTiering()
            ? PartitionQuestion.toAny(SeedRequests::tieringOf)
            : leader ->
                leader.inEpoch(request.leaderEpoch()).thenCompose(it -> seedOf(it, request)));
  }

  private static CompletionStage<ReplicaSeedResponse> tieringOf(Role role) {
    WholeLog log =
        switch (role) {
          case PartitionLeader leader -> leader.whole();
          case PartitionFollower follower -> follower.whole();
        };
    return completedStage(
        new ReplicaSeedResponse()
            .isPending(log.isTiered())
            .firstLocalOffset(log.local().logStartOffset()));
  }

  private static CompletionStage<ReplicaSeedResponse> seedOf(
      PartitionLeader leader, ReplicaSeedRequest request) {
    Optional<SeedSource> source =
        leader.whole() instanceof TieredLog log
                && log.local().identity().topicId().equals(request.topicId())
            ? log.seedSource()
            : Optional.empty();
    return source
        .map(it -> it.serve(request))
        .orElseGet(() -> completedStage(refusal("the leader's log is not tiered")));
  }
}
