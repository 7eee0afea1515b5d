package io.barnabas.simulator.mixed;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.Outbound;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import io.barnabas.protocol.message.DeleteGroupsRequest;
import io.barnabas.protocol.message.DeleteGroupsResponse;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteRecordsResponse;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.simulator.PartitionHistory;
import io.barnabas.simulator.WireClient;
import io.barnabas.simulator.cluster.Site;
import io.barnabas.simulator.cluster.StoredLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A blocking client for one simulated cluster. Calls advance virtual time until they succeed. */
final class SiteClient {
  private static final Logger LOG = LoggerFactory.getLogger(SiteClient.class);
  private static final int TIMEOUT_MS = 500;

  private final Scene scene;
  private final Site site;
  private final String clientId;
  private final Map<Integer, WireClient> clients = new HashMap<>();

  SiteClient(Scene scene, Site site) {
    this(scene, site, "simulator");
  }

  private SiteClient(Scene scene, Site site, String clientId) {
    this.clientId = clientId;
    this.scene = scene;
    this.site = site;
  }

  /** Another client, with connections of its own. */
  SiteClient named(String id) {
    return new SiteClient(scene, site, id);
  }

  Site site() {
    return site;
  }

  List<Partition> partitions() {
    return site.partitions().stream().map(Partition::of).toList();
  }

  PartitionHistory history(Partition partition) {
    return site.historyOf(partition.toString());
  }

  int port(int broker) {
    return site.brokerPorts().get(broker - 1);
  }

  int anyBroker() {
    return scene.chance().oneOf(site.brokerPorts());
  }

  int leader(Partition partition) {
    return site.routes().leader(partition.topic(), partition.index());
  }

  int leaderEpoch(Partition partition) {
    return site.routes().leaderEpoch(partition.topic(), partition.index());
  }

  List<Integer> replicas(Partition partition) {
    return site.routes().replicas(partition.topic(), partition.index());
  }

  /** Sends one request. Returns empty if the connection breaks. */
  <R extends Message> Optional<R> ask(int port, int version, Message request, Class<R> type) {
    CompletableFuture<Optional<R>> response = new CompletableFuture<>();
    clients
        .computeIfAbsent(
            port, _ -> new WireClient(scene.world(), scene.watch(), port).named(clientId))
        .ask(
            version,
            request,
            type,
            it -> response.complete(Optional.of(it)),
            () -> response.complete(Optional.empty()));
    scene
        .patience()
        .require(
            response::isDone,
            "Port %d does not respond to %s".formatted(port, request.getClass().getSimpleName()));
    return response.join();
  }

  /** Repeats an attempt until its result is good. */
  <T> T insist(Supplier<Optional<T>> attempt, Predicate<T> isGood) {
    List<T> results = new ArrayList<>();
    scene.resolve(
        () -> {
          Optional<T> result = attempt.get();
          result.filter(isGood).ifPresent(results::add);
          return results.isEmpty()
              ? Optional.of(site + " keeps responding " + result)
              : Optional.empty();
        });
    return results.getFirst();
  }

  /** Repeats a request until the metadata shows its effect. */
  void change(int version, Message request, Predicate<ClusterImage> isDone) {
    LOG.info("Asking {}: {}", site, request);
    insist(() -> ask(anyBroker(), version, request, Message.class), _ -> isDone.test(site.image()));
  }

  void deleteTopic(String topic) {
    Uuid id = Objects.requireNonNull(site.image().topics().find(topic)).id();
    Predicate<ClusterImage> isGone = image -> image.topics().find(id) == null;
    change(
        6,
        new DeleteTopicsRequest()
            .topics(List.of(new DeleteTopicsRequest.DeleteTopicState().topicId(id))),
        isGone);
    site.awaitKnown(isGone, topic + " is not deleted");
  }

  /** Sends one IncrementalAlterConfigs request, without retrying. */
  Optional<ErrorCode> tryConfigure(ConfigResource resource, Map<String, String> settings) {
    var wanted =
        new IncrementalAlterConfigsRequest.AlterConfigsResource()
            .resourceType(resource.type().id())
            .resourceName(resource.name())
            .configs(
                new TreeMap<>(settings)
                    .entrySet().stream()
                        .map(
                            it ->
                                new IncrementalAlterConfigsRequest.AlterableConfig()
                                    .name(it.getKey())
                                    .value(it.getValue()))
                        .toList());
    return ask(
            anyBroker(),
            1,
            new IncrementalAlterConfigsRequest().resources(List.of(wanted)),
            IncrementalAlterConfigsResponse.class)
        .map(it -> WireClient.errorOf(it.responses().getFirst().errorCode()));
  }

  void configure(ConfigResource resource, Map<String, String> settings) {
    insist(() -> tryConfigure(resource, settings), ErrorCode.NONE::equals);
  }

  long newProducerId(@Nullable String transactionalId) {
    var request =
        new InitProducerIdRequest()
            .transactionalId(transactionalId)
            .transactionTimeoutMs(TIMEOUT_MS);
    return insist(
            () -> ask(anyBroker(), 4, request, InitProducerIdResponse.class),
            it -> it.errorCode() == 0)
        .producerId();
  }

  long startOffset(Partition partition) {
    return listOffset(partition, -2);
  }

  long endOffset(Partition partition) {
    return listOffset(partition, -1);
  }

  long stableOffset(Partition partition) {
    return listOffset(partition, -1, (byte) 1);
  }

  private long listOffset(Partition partition, long timestamp) {
    return listOffset(partition, timestamp, (byte) 0);
  }

  private long listOffset(Partition partition, long timestamp, byte isolation) {
    return insist(
            () -> {
              var wanted =
                  new ListOffsetsRequest.ListOffsetsPartition()
                      .partitionIndex(partition.index())
                      .currentLeaderEpoch(leaderEpoch(partition))
                      .timestamp(timestamp);
              var topic =
                  new ListOffsetsRequest.ListOffsetsTopic()
                      .name(partition.topic())
                      .partitions(List.of(wanted));
              return ask(
                      leader(partition),
                      7,
                      new ListOffsetsRequest()
                          .isolationLevel(isolation)
                          .replicaId(-1)
                          .topics(List.of(topic)),
                      ListOffsetsResponse.class)
                  .map(it -> it.topics().getFirst().partitions().getFirst());
            },
            it -> it.errorCode() == 0)
        .offset();
  }

  void deleteRecords(Partition partition, long belowOffset) {
    LOG.info("Deleting {} of {} below {}", partition, site, belowOffset);
    history(partition).deletionAsked(belowOffset);
    insist(() -> tryDelete(partition, belowOffset), ErrorCode.NONE::equals);
  }

  Optional<ErrorCode> tryDelete(Partition partition, long belowOffset) {
    var wanted =
        new DeleteRecordsRequest.DeleteRecordsPartition()
            .partitionIndex(partition.index())
            .offset(belowOffset);
    var topic =
        new DeleteRecordsRequest.DeleteRecordsTopic()
            .name(partition.topic())
            .partitions(List.of(wanted));
    return ask(
            leader(partition),
            2,
            new DeleteRecordsRequest().topics(List.of(topic)).timeoutMs(TIMEOUT_MS),
            DeleteRecordsResponse.class)
        .map(it -> WireClient.errorOf(it.topics().getFirst().partitions().getFirst().errorCode()));
  }

  /** Sends a batch of random records, without a producer id. */
  Optional<ErrorCode> tryWrite(Partition partition, boolean hasKeys) {
    RecordBatchBuilder batch = new RecordBatchBuilder();
    for (int left = scene.chance().nextInt(3); left >= 0; left--) {
      ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES).putLong(0, scene.chance().nextLong());
      batch.add(scene.world().wallMs(), hasKeys ? bytes : null, bytes);
    }
    var data =
        new ProduceRequest.PartitionProduceData()
            .index(partition.index())
            .records(Outbound.of(batch.build()));
    var topic =
        new ProduceRequest.TopicProduceData().name(partition.topic()).partitionData(List.of(data));
    return ask(
            leader(partition),
            9,
            new ProduceRequest().acks((short) -1).timeoutMs(TIMEOUT_MS).topicData(List.of(topic)),
            ProduceResponse.class)
        .map(
            it ->
                WireClient.errorOf(
                    it.responses().getFirst().partitionResponses().getFirst().errorCode()));
  }

  void write(Partition partition, int batches) {
    for (int left = batches; left > 0; left--) {
      insist(() -> tryWrite(partition, false), ErrorCode.NONE::equals);
    }
  }

  /** Commits with the leader epoch, as consumers do. */
  void commit(String group, Partition partition, long offset) {
    var committed = new Committed(offset, leaderEpoch(partition));
    insist(
        () -> tryCommit(new OffsetCommitRequest().groupId(group), partition, committed),
        ErrorCode.NONE::equals);
  }

  /**
   * @param sender a request with the group id, and optionally a member id, already set
   */
  Optional<ErrorCode> tryCommit(OffsetCommitRequest sender, Partition partition, Committed offset) {
    var committed =
        new OffsetCommitRequest.OffsetCommitRequestPartition()
            .partitionIndex(partition.index())
            .committedOffset(offset.offset())
            .committedLeaderEpoch(offset.leaderEpoch());
    var topic =
        new OffsetCommitRequest.OffsetCommitRequestTopic()
            .name(partition.topic())
            .partitions(List.of(committed));
    return ask(
            coordinator(sender.groupId()),
            9,
            sender.topics(List.of(topic)),
            OffsetCommitResponse.class)
        .map(it -> WireClient.errorOf(it.topics().getFirst().partitions().getFirst().errorCode()));
  }

  /** Sends a Metadata request, which may auto-create the topic. */
  Optional<ErrorCode> tryLookUp(String topic) {
    var asked = new MetadataRequest.MetadataRequestTopic().name(topic);
    return ask(
            anyBroker(), 12, new MetadataRequest().topics(List.of(asked)), MetadataResponse.class)
        .map(it -> WireClient.errorOf(it.topics().getFirst().errorCode()));
  }

  void deleteGroup(String group) {
    var request = new DeleteGroupsRequest().groupsNames(List.of(group));
    insist(
        () ->
            ask(coordinator(group), 2, request, DeleteGroupsResponse.class)
                .map(it -> WireClient.errorOf(it.results().getFirst().errorCode())),
        Set.of(ErrorCode.NONE, ErrorCode.GROUP_ID_NOT_FOUND)::contains);
  }

  /** Joins the group with one heartbeat. The member stays until its session times out. */
  Optional<ConsumerGroupHeartbeatResponse> tryJoin(String group, String topic) {
    var request =
        new ConsumerGroupHeartbeatRequest()
            .groupId(group)
            .memberId("early")
            .rebalanceTimeoutMs(300_000)
            .subscribedTopicNames(List.of(topic))
            .topicPartitions(List.of());
    return ask(coordinator(group), 1, request, ConsumerGroupHeartbeatResponse.class);
  }

  record Committed(long offset, int leaderEpoch) {}

  /**
   * Fetches a group's offsets. With {@code stable}, waits until no transactional commit is pending.
   */
  Map<Partition, Committed> offsets(String group, boolean stable) {
    var request = new OffsetFetchRequest().groupId(group).topics(null).requireStable(stable);
    OffsetFetchResponse response =
        insist(
            () -> ask(coordinator(group), 7, request, OffsetFetchResponse.class),
            it ->
                it.errorCode() == 0
                    && it.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(partition -> partition.errorCode() == 0));
    Map<Partition, Committed> offsets = new LinkedHashMap<>();
    for (var topic : response.topics()) {
      for (var it : topic.partitions()) {
        offsets.put(
            new Partition(topic.name(), it.partitionIndex()),
            new Committed(it.committedOffset(), it.committedLeaderEpoch()));
      }
    }
    return offsets;
  }

  int coordinator(String group) {
    return site.routes().coordinator(InternalTopics.OFFSETS, group);
  }

  /** Reads the records that the partition is required to retain. */
  StoredLog readKept(Partition partition, PartitionHistory history) {
    long start = Math.max(startOffset(partition), history.deletedBelow());
    return read(partition, Math.min(start, endOffset(partition)));
  }

  /** Reads from the first replica, from the given offset to the high watermark. */
  StoredLog read(Partition partition, long fromOffset) {
    return read(partition, 0, fromOffset, endOffset(partition), false);
  }

  StoredLog read(
      Partition partition, int replica, long fromOffset, long endOffset, boolean committed) {
    return beginRead(partition, replica, fromOffset, endOffset, committed).await();
  }

  ReplicaRead beginRead(
      Partition partition, int replica, long fromOffset, long endOffset, boolean committed) {
    return new ReplicaRead(scene, this, partition, replica, endOffset, committed).from(fromOffset);
  }

  @Override
  public String toString() {
    return site.toString();
  }
}
