package io.barnabas.registry.store;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ActiveProducer;
import io.barnabas.client.admin.ListedOffset;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.admin.ProducerAdmin;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.MetadataReading;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.client.network.Connections;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.channel.Fetches;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceRequest.PartitionProduceData;
import io.barnabas.protocol.message.ProduceRequest.TopicProduceData;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends requests for the single partition of {@code _schemas}. A failed request throws {@code
 * ClientException}, and the caller decides whether to retry.
 */
final class SchemasPartition {
  static final String TOPIC = SchemasTopic.NAME;
  static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);

  /** Kept short, so that a hung leader is abandoned by the time the controller has replaced it. */
  private static final int TIMEOUT_MS = 3_000;

  private static final int FETCH_BYTES = 1 << 20;

  private final Cluster cluster;
  private final Connections reads;

  /**
   * Writes use separate connections. Responses arrive in order, so a write that waits for replicas
   * would block reads.
   */
  private final Connections writes;

  /** A snapshot of the partition's metadata. */
  record Route(ClusterView view, TopicView topic) {
    PartitionView partition() {
      return topic.partition(0);
    }

    BrokerAddress leader() {
      int id = topic.leaderOf(0);
      if (!view.nodes().containsKey(id)) {
        throw retriable("the leader of " + TOPIC + " is down");
      }
      return view.node(id).address();
    }
  }

  SchemasPartition(Cluster cluster) {
    this.cluster = cluster;
    this.reads = cluster.brokers().connections();
    this.writes = reads.fresh();
  }

  /** Looks the partition up in this node's metadata; empty if the topic does not exist there. */
  Optional<Route> locate() {
    BrokerAddress own = cluster.config().bootstrapServers().getFirst();
    return cluster.loop().call(() -> locateAt(own));
  }

  private CompletionStage<Optional<Route>> locateAt(BrokerAddress broker) {
    return reads
        .ask(broker, MetadataReading.of(List.of(TOPIC), false), MetadataResponse.class, TIMEOUT_MS)
        .thenApply(MetadataReading::clusterOf)
        .thenApply(
            view ->
                Optional.ofNullable(view.topic(TOPIC))
                    .filter(topic -> topic.error() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)
                    .map(_ -> new Route(view, view.existing(TOPIC))));
  }

  /**
   * Fails if the first follower to respond knows a newer leader epoch. A paused leader may not know
   * that it was replaced, and would miss writes that its successor has acknowledged.
   */
  void confirmLeader(Route route) {
    PartitionView partition = route.partition();
    List<BrokerAddress> followers =
        partition.replicas().stream()
            .filter(id -> id != partition.leaderId() && route.view().nodes().containsKey(id))
            .map(id -> route.view().node(id).address())
            .toList();
    if (!followers.isEmpty()
        && cluster
            .loop()
            .call(() -> locateAtAny(followers))
            .filter(theirs -> theirs.partition().leaderEpoch() > partition.leaderEpoch())
            .isPresent()) {
      throw retriable("this node's metadata has a stale leader for " + TOPIC);
    }
  }

  private CompletionStage<Optional<Route>> locateAtAny(List<BrokerAddress> brokers) {
    CompletableFuture<Optional<Route>> first = new CompletableFuture<>();
    AtomicInteger left = new AtomicInteger(brokers.size());
    for (BrokerAddress broker : brokers) {
      Stages.whenDone(
          locateAt(broker),
          (route, failure) -> {
            if (failure == null) {
              first.complete(route);
            } else if (left.decrementAndGet() == 0) {
              first.completeExceptionally(failure);
            }
          });
    }
    return first;
  }

  /**
   * The end of the committed records. Unlike a fetch, ListOffsets fails while a new leader's high
   * watermark may be stale.
   */
  long end(Route route) {
    var question = OffsetLookup.question(Map.of(PARTITION, OffsetSpec.LATEST), true, TIMEOUT_MS);
    Message request = question.request().apply(Map.of(TOPIC, List.of(PARTITION)));
    Outcome<ListedOffset> end =
        question
            .outcomes()
            .apply(ask(reads, route, request, ListOffsetsResponse.class))
            .get(PARTITION);
    return Objects.requireNonNull(end).orThrow().offset();
  }

  long start() {
    var starts = new OffsetLookup(cluster).findAll(List.of(PARTITION), OffsetSpec.EARLIEST);
    return Objects.requireNonNull(starts.get(PARTITION));
  }

  /**
   * Fetches the committed batches from an offset on; empty if the offset is out of range or the log
   * has diverged.
   *
   * @param lastEpoch the leader epoch of the previous batch, -1 for none
   */
  Optional<PartitionData> fetch(Route route, long offset, int lastEpoch) {
    FetchPartition wanted = Fetches.at(0, offset, FETCH_BYTES).lastFetchedEpoch(lastEpoch);
    FetchRequest request = Fetches.of(route.topic().id(), TOPIC, wanted).isolationLevel((byte) 1);
    FetchResponse response = ask(reads, route, request, FetchResponse.class);
    ServerErrorException.check(response.errorCode(), null);
    if (response.responses().isEmpty()) {
      throw retriable("a quota throttles the fetches of " + TOPIC);
    }
    PartitionData data = response.responses().getFirst().partitions().getFirst();
    if (data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
      return Optional.empty();
    }
    ServerErrorException.check(data.errorCode(), null);
    return data.divergingEpoch().endOffset() >= 0 ? Optional.empty() : Optional.of(data);
  }

  /**
   * Success does not prove that this batch was written: the leader may have dropped it as a
   * duplicate of another batch with the same sequence numbers.
   */
  void append(Route route, ByteBuffer batch) {
    PartitionProduceData data =
        new PartitionProduceData().index(0).records(Outbound.of(batch.duplicate()));
    TopicProduceData topic =
        new TopicProduceData().name(TOPIC).topicId(route.topic().id()).partitionData(List.of(data));
    ProduceRequest request =
        new ProduceRequest().acks((short) -1).timeoutMs(TIMEOUT_MS - 500).topicData(List.of(topic));
    var result =
        ask(writes, route, request, ProduceResponse.class)
            .responses()
            .getFirst()
            .partitionResponses()
            .getFirst();
    ServerErrorException.check(result.errorCode(), result.errorMessage());
  }

  /** The registry's last sequence number, as the leader remembers it. */
  OptionalInt lastSequence() {
    return new ProducerAdmin(cluster)
        .describe(List.of(PARTITION)).firstEntry().getValue().orThrow().stream()
            .filter(producer -> producer.producerId() == RecordBatch.REGISTRY_PRODUCER_ID)
            .mapToInt(ActiveProducer::lastSequence)
            .findFirst();
  }

  private <R extends Message> R ask(Connections over, Route route, Message request, Class<R> type) {
    BrokerAddress leader = route.leader();
    return cluster.loop().call(() -> over.ask(leader, request, type, TIMEOUT_MS));
  }

  static ServerErrorException retriable(String reason) {
    return ServerErrorException.of(ErrorCode.LEADER_NOT_AVAILABLE.code(), reason);
  }

  void close() {
    cluster.loop().tell(writes::close);
  }
}
