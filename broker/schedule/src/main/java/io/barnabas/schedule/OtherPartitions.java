package io.barnabas.schedule;

import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.observability.topics.ScheduleStatus;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeProducersResponse;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.schedule.ScheduleDetailsRequest;
import io.barnabas.protocol.schedule.ScheduleDetailsResponse;
import io.barnabas.record.InvalidBatchException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Ends the records that a batch cancels or replaces in the topic's other partitions, before the
 * batch is appended. Clients hash keys differently, or not at all. Leaders announce their {@link
 * KeyPlacement} to each other before it narrows, so they need no requests while all producers
 * agree. Confined to one shard.
 */
final class OtherPartitions {
  /** Below the request timeout of common producers, which then retry. */
  private static final int PATIENCE_MS = 5_000;

  private static final Backoff BACKOFF = new Backoff(5, 200);
  private static final int RECEIPT_OFFSETS = 500;

  private final ScheduleContext context;
  private final Shard shard;
  private final Tasks tasks;
  private final OtherBrokers brokers;
  private final TopicPartition own;
  private final KeyPlacement placement;
  private final int[] placements;

  /** The partitions whose leaders have reported the placement of their whole log. */
  private final BitSet known = new BitSet();

  private int announced = KeyPlacement.OF_NO_RECORDS;

  OtherPartitions(
      ScheduleContext context,
      Shard shard,
      Tasks tasks,
      OtherBrokers brokers,
      Route route,
      KeyPlacement placement) {
    this.context = context;
    this.shard = shard;
    this.tasks = tasks;
    this.brokers = brokers;
    this.placement = placement;
    own = route.source();
    placements = new int[route.sourcePartitions()];
    Arrays.fill(placements, KeyPlacement.OF_NO_RECORDS);
  }

  void note(int partition, int itsPlacement) {
    if (partition >= 0 && partition < placements.length) {
      placements[partition] &= itsPlacement;
    }
  }

  int placementOfTopic() {
    return Arrays.stream(placements).reduce(placement.ofIds(), (one, other) -> one & other);
  }

  /** Returns what the batch has to wait for, if anything. */
  Optional<CompletionStage<Void>> prepareFor(BatchIds batch, boolean isTransactional) {
    placement.noteIds(batch.ofAddedRecords);
    int current = placement.ofIds();
    List<Integer> asked =
        IntStream.range(0, placements.length)
            .filter(it -> it != own.partition() && (current != announced || mayHold(it, batch)))
            .boxed()
            .toList();
    if (asked.isEmpty()) {
      return Optional.empty();
    }
    if (batch.claimingRecords > BatchIds.MAX_CLAIMS) {
      throw new RefusedException(
          ErrorCode.MESSAGE_TOO_LARGE,
          "A batch for a schedule topic can have at most %d ids. Lower the producer's batch size"
              .formatted(BatchIds.MAX_CLAIMS));
    }
    var lookup =
        new ScheduleDetailsRequest()
            .fromPartition(own.partition())
            .placement(current)
            .ids(batch.claims);
    return Optional.of(
        tasks
            .retry(
                "schedule id lookup",
                BACKOFF,
                PATIENCE_MS,
                it -> !(it instanceof InvalidBatchException),
                () -> askLeaders(asked, lookup, isTransactional))
            .thenRun(() -> announced &= current)
            .exceptionallyCompose(
                Stages.recovery(
                    failure ->
                        CompletableFuture.failedStage(
                            failure instanceof InvalidBatchException
                                ? failure
                                : unavailable(String.valueOf(Failure.of(failure).message()))))));
  }

  /** Every client retries this error code. */
  static RefusedException unavailable(String why) {
    return new RefusedException(
        ErrorCode.NOT_ENOUGH_REPLICAS,
        "The batch's ids can't be looked up in all partitions of the schedule topic now: " + why);
  }

  private boolean mayHold(int partition, BatchIds batch) {
    return !batch.claims.isEmpty()
        && (!known.get(partition)
            || KeyPlacement.mayShareKeys(placements[partition], batch.ofClaims));
  }

  private CompletionStage<Void> askLeaders(
      List<Integer> partitions, ScheduleDetailsRequest lookup, boolean isTransactional) {
    Map<Integer, List<Integer>> byLeader =
        partitions.stream()
            .collect(Collectors.groupingBy(this::leaderOf, TreeMap::new, Collectors.toList()));
    return Stages.all(
        byLeader.entrySet(),
        led -> {
          var request =
              new DescribeProducersRequest()
                  .unknownTaggedFields(List.of(ScheduleStatus.detailsTag(lookup)))
                  .topics(
                      List.of(
                          new DescribeProducersRequest.TopicRequest()
                              .name(own.topic())
                              .partitionIndexes(led.getValue())));
          return brokers
              .ask(shard, led.getKey(), request, DescribeProducersResponse.class)
              .thenCompose(
                  response ->
                      Stages.all(
                          response.topics().getFirst().partitions(),
                          it -> endFound(it, isTransactional)));
        });
  }

  private int leaderOf(int partition) {
    return brokers
        .leaderOf(new TopicPartition(own.topic(), partition))
        .orElse(context.config().nodeId());
  }

  private CompletionStage<Void> endFound(
      DescribeProducersResponse.PartitionResponse response, boolean isTransactional) {
    int partition = response.partitionIndex();
    DeliveryProducer.require(response.errorCode(), "partition " + partition, null);
    ScheduleDetailsResponse details =
        ScheduleStatus.detailsIn(response.unknownTaggedFields())
            .orElseThrow(
                () ->
                    new RefusedException(
                        ErrorCode.LEADER_NOT_AVAILABLE,
                        "partition "
                            + partition
                            + " is still reading its log, or its leader runs Kafka"));
    note(partition, details.placement());
    known.set(partition);
    if (details.found().isEmpty()) {
      return Stages.done();
    }
    InvalidBatchException.require(
        !isTransactional,
        "A transaction can't cancel or replace a record that another partitioner put into partition %d of %s. Send it outside the transaction, or give all producers one partitioner (librdkafka: partitioner=murmur2_random)"
            .formatted(partition, own.topic()));
    return Stages.each(
        shard,
        details.found().stream().gather(Gatherers.windowFixed(RECEIPT_OFFSETS)).toList(),
        1,
        some ->
            sendReceipt(
                partition, some.stream().mapToLong(ScheduleDetailsResponse.FoundRecord::offset)));
  }

  /** A receipt names offsets, so one that arrives late can't end a newer record. */
  private CompletionStage<Void> sendReceipt(int partition, LongStream offsets) {
    TopicImage topic = context.image().get().topics().find(own.topic());
    if (topic == null || tasks.isClosed()) {
      return CompletableFuture.failedStage(
          new RefusedException(
              ErrorCode.NOT_LEADER_OR_FOLLOWER, "this broker no longer leads " + own));
    }
    ByteBuffer receipt =
        Receipt.of(offsets, shard.clock().wallMs(), Receipt.label(topic, partition)).build();
    return brokers
        .ask(
            shard,
            leaderOf(partition),
            DeliveryProducer.request(topic, partition, receipt),
            ProduceResponse.class)
        .thenApply(response -> response.responses().getFirst().partitionResponses().getFirst())
        .thenAccept(
            it ->
                DeliveryProducer.require(
                    it.errorCode(), "partition " + partition, it.errorMessage()));
  }
}
