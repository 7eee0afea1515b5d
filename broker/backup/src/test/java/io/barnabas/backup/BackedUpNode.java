package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Shard;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.placement.ReplicaSpread;
import io.barnabas.observability.status.RemoteStatus;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteRecordsResponse;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.message.InitializeShareGroupStateRequest;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.ReadShareGroupStateSummaryRequest;
import io.barnabas.protocol.message.ReadShareGroupStateSummaryResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.quorum.InitialVoters;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordBatches;
import io.barnabas.remotelog.catalog.ShardStore;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A simulated single node with backup, and the machine of its operator. */
final class BackedUpNode {
  static final int LAG_MS = 5_000;
  static final int GRACE_MS = 30_000;
  static final int WINDOW_MS = 20_000;

  final SimulatedBroker broker;
  final SimulatedObjectStore bucket;
  final List<String> report = new ArrayList<>();
  final SimulatedProcess operatorMachine;
  private final Shard operator;
  ClusterImage image;
  WireClient client;
  Topics topics;
  RestorePoints.Choice choice = RestorePoints.Choice.NEWEST;
  private int restores;

  BackedUpNode() {
    this(1);
  }

  BackedUpNode(int shards) {
    broker =
        new SimulatedBroker(shards)
            .set("remote.storage.url", "s3://bucket")
            .set("remote.backup.enable", "true")
            .set("remote.backup.key", "A".repeat(43))
            .set("remote.backup.max.lag.ms", "" + LAG_MS)
            .set("remote.deleted.topic.retention.ms", "" + GRACE_MS)
            .set("remote.backup.retention.ms", "" + WINDOW_MS)
            .set("log.retention.check.interval.ms", "1000")
            .set("log.retention.ms", "-1")
            .set("log.cleaner.backoff.ms", "500")
            .set("offsets.topic.num.partitions", "1")
            .set("transaction.state.log.num.partitions", "1")
            .set("share.coordinator.state.topic.num.partitions", "1");
    bucket = broker.bucket();
    operatorMachine = broker.world().start(broker.world().newVolume(Path.of("/tool")), 1);
    operator = operatorMachine.shards().getFirst();
  }

  BackedUpNode start() {
    broker.start();
    broker.broker().follow(it -> image = it);
    client = broker.connect();
    topics = new Topics(client);
    broker.runForMs(1_000);
    return this;
  }

  void awaitBackup() {
    broker.runForMs(LAG_MS);
  }

  /** Waits until the records have moved from packs into their partitions' own objects. */
  void awaitMerge() {
    broker.runForMs(WINDOW_MS + LAG_MS);
  }

  /** Makes later restores target the current time. */
  void chooseNow() {
    choice =
        new RestorePoints.Choice(Optional.of(Instant.ofEpochMilli(broker.world().wallMs())), false);
  }

  BackedUpNode allowGaps() {
    choice = new RestorePoints.Choice(choice.at(), true);
    return this;
  }

  /**
   * Sets a topic config, or a cluster-wide broker config if {@code topic} is empty. A null value
   * deletes the config.
   */
  void configure(String topic, String name, String value) {
    var change =
        new IncrementalAlterConfigsRequest.AlterConfigsResource()
            .resourceType((byte) (topic.isEmpty() ? 4 : 2))
            .resourceName(topic)
            .configs(
                List.of(
                    new IncrementalAlterConfigsRequest.AlterableConfig()
                        .name(name)
                        .value(value)
                        .configOperation((byte) (value == null ? 1 : 0))));
    IncrementalAlterConfigsResponse response =
        client.ask(1, new IncrementalAlterConfigsRequest().resources(List.of(change)));
    assertThat(response.responses().getFirst().errorMessage()).isNull();
  }

  void deleteRecords(String topic, long offset) {
    var before =
        new DeleteRecordsRequest.DeleteRecordsTopic()
            .name(topic)
            .partitions(List.of(new DeleteRecordsRequest.DeleteRecordsPartition().offset(offset)));
    DeleteRecordsResponse response =
        client.ask(2, new DeleteRecordsRequest().timeoutMs(30_000).topics(List.of(before)));
    assertThat(response.topics().getFirst().partitions().getFirst().errorCode()).isZero();
  }

  /**
   * Creates a topic that rolls a segment every two records. A tiered topic keeps about one segment
   * locally.
   */
  void createTopic(String name, boolean isTiered) {
    topics.create(
        name,
        1,
        Map.of(
            "remote.storage.enable",
            "" + isTiered,
            "local.retention.bytes",
            "100",
            "index.interval.bytes",
            "0",
            "segment.index.bytes",
            "24"));
  }

  /** Returns the keys of the objects that contain the text. */
  List<String> keysWith(String text) {
    return bucket.content().entrySet().stream()
        .filter(it -> StandardCharsets.ISO_8859_1.decode(it.getValue()).toString().contains(text))
        .map(Map.Entry::getKey)
        .toList();
  }

  ShardStore store() {
    return new ShardStore(bucket.connect(), operator);
  }

  /** Returns the problems that {@code verify --bucket} finds in the restore point. */
  List<String> problems() {
    List<String> found = new ArrayList<>();
    await(new BackupVerification(store(), broker.config().backup(), _ -> {}, found::add).run());
    return found;
  }

  void put(String topic, String key, String value) {
    ByteBuffer batch =
        new RecordBatchBuilder()
            .add(
                broker.world().wallMs(),
                StandardCharsets.UTF_8.encode(key),
                value == null ? null : StandardCharsets.UTF_8.encode(value))
            .build();
    assertThat(Topics.error(topics.produce(topic, 0, batch))).isEqualTo(ErrorCode.NONE);
  }

  void fill(String topic, int count) {
    IntStream.range(0, count).forEach(it -> put(topic, "k", "v" + it));
  }

  FetchResponse.PartitionData fetch(String topic, long offset) {
    var wanted =
        new FetchRequest.FetchTopic()
            .topic(topic)
            .partitions(
                List.of(
                    new FetchRequest.FetchPartition()
                        .fetchOffset(offset)
                        .partitionMaxBytes(1 << 20)));
    FetchResponse response =
        client.ask(11, new FetchRequest().isolationLevel((byte) 1).topics(List.of(wanted)));
    return response.responses().getFirst().partitions().getFirst();
  }

  /**
   * Returns the records that a read_committed consumer sees, as key=value by offset. No transaction
   * may be open.
   */
  Map<Long, String> read(String topic, long from) {
    Map<Long, String> records = new TreeMap<>();
    for (long offset = from; ; ) {
      var read = fetch(topic, offset);
      assertThat(ErrorCode.forCode(read.errorCode())).isEqualTo(ErrorCode.NONE);
      assertThat(read.lastStableOffset()).isEqualTo(read.highWatermark());
      if (offset == read.highWatermark()) {
        return records;
      }
      assertThat(read.records().sizeBytes()).isPositive();
      var aborted = new ArrayList<>(read.abortedTransactions());
      for (RecordBatch batch : RecordBatches.withPartialTail(read.records().bytes())) {
        Predicate<FetchResponse.AbortedTransaction> covers =
            it -> it.producerId() == batch.producerId() && it.firstOffset() <= batch.baseOffset();
        if (batch.isControl()) {
          aborted.removeIf(covers);
        } else if (aborted.stream().noneMatch(covers)) {
          batch
              .records(1 << 20)
              .forEach(it -> records.put(it.offset(), text(it.key()) + "=" + text(it.value())));
        }
        offset = batch.nextOffset();
      }
    }
  }

  private static String text(ByteBuffer bytes) {
    return bytes == null ? "" : StandardCharsets.UTF_8.decode(bytes).toString();
  }

  /** Starts the group and share coordinators. */
  void startCoordinators(Uuid topic) {
    client.ask(3, new FindCoordinatorRequest().key("g"));
    client.ask(
        6,
        new FindCoordinatorRequest()
            .keyType((byte) 2)
            .coordinatorKeys(List.of("s:" + topic + ":0")));
    broker.runForMs(1_000);
  }

  /** Commits an offset for partition t-0. */
  void commit(String group, long offset) {
    var topic =
        new OffsetCommitRequest.OffsetCommitRequestTopic()
            .name("t")
            .partitions(
                List.of(
                    new OffsetCommitRequest.OffsetCommitRequestPartition()
                        .committedOffset(offset)));
    client.ask(7, new OffsetCommitRequest().groupId(group).topics(List.of(topic)));
  }

  long committed(String group) {
    OffsetFetchResponse answer =
        client.ask(7, new OffsetFetchRequest().groupId(group).topics(null));
    return answer.topics().getFirst().partitions().getFirst().committedOffset();
  }

  void startSharesAt(Uuid topic, long offset) {
    var start =
        new InitializeShareGroupStateRequest.InitializeStateData()
            .topicId(topic)
            .partitions(
                List.of(new InitializeShareGroupStateRequest.PartitionData().startOffset(offset)));
    client.ask(0, new InitializeShareGroupStateRequest().groupId("s").topics(List.of(start)));
  }

  long shareStart(Uuid topic) {
    var wanted =
        new ReadShareGroupStateSummaryRequest.ReadStateSummaryData()
            .topicId(topic)
            .partitions(List.of(new ReadShareGroupStateSummaryRequest.PartitionData()));
    ReadShareGroupStateSummaryResponse state =
        client.ask(0, new ReadShareGroupStateSummaryRequest().groupId("s").topics(List.of(wanted)));
    return state.results().getFirst().partitions().getFirst().startOffset();
  }

  List<RestorePoint.Name> points() {
    return await(RestorePoints.list(store())).names();
  }

  /** Shuts the node down cleanly, and deletes a folder. */
  void lose(Path folder) throws IOException {
    broker.stop();
    broker.volume().deleteRecursively(folder);
    broker.volume().syncDirectory(folder.getParent());
    broker.crash();
  }

  List<String> keys(String prefix) {
    return bucket.content().keySet().stream().filter(it -> it.startsWith(prefix)).toList();
  }

  Collection<String> troubles() {
    DescribeLogDirsResponse answer =
        client.ask(
            4,
            new DescribeLogDirsRequest()
                .unknownTaggedFields(
                    List.of(new RawTaggedField(RemoteStatus.TAG, ByteBuffer.allocate(0)))));
    return RemoteStatus.decode(answer.unknownTaggedFields().getFirst()).troubles().values();
  }

  CompletionStage<ClusterImage> beginRestore(ObjectStore store, ClusterRestore.Mode mode) {
    var target =
        new ClusterRestore.Target(
            new Uuid(7, restores).toString(),
            List.of(new ReplicaSpread.Place(broker.config().nodeId(), null)),
            Set.of(),
            choice);
    return new ClusterRestore(operator, store, broker.config(), report::add).run(target, mode);
  }

  ClusterImage plan(ClusterRestore.Mode mode) {
    return await(beginRestore(bucket.connect(), mode));
  }

  /** Kills the node, and prepares an empty directory from the bucket. */
  BackedUpNode restore() throws IOException {
    broker.crash();
    bucket.calm();
    ClusterImage restored = plan(ClusterRestore.Mode.RESTORE);
    restores++;
    Path directory = SimulatedBroker.ROOT.resolve("restored" + restores);
    Path metadata = directory.resolve("__cluster_metadata-0");
    SimulatedVolume volume = broker.volume();
    volume.restart();
    volume.createDirectoriesDurably(metadata);
    volume.replace(
        directory.resolve(MetaProperties.FILE_NAME),
        new MetaProperties(
                Optional.of(restored.clusterId()),
                broker.config().nodeId(),
                Optional.of(new Uuid(8, restores)))
            .encode());
    new InitialVoters("CONTROLLER", List.of()).writeAgreed(volume, metadata, restored, 1);
    broker.set("log.dirs", directory.toString());
    return this;
  }

  CreatableTopic prepare(String topic) {
    return prepare(topic, Optional.empty());
  }

  CreatableTopic prepare(String topic, Optional<String> newName) {
    return await(
        new TopicRestore(operator, bucket.connect(), broker.config().backup(), choice, report::add)
            .plan(image.clusterId(), topic, newName, 1)
            .thenCompose(TopicRestore.Plan::seal));
  }

  ErrorCode create(CreatableTopic topic) {
    CreateTopicsResponse answer = client.ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    broker.runForMs(1_000);
    return ErrorCode.forCode(answer.topics().getFirst().errorCode());
  }

  <T> T await(CompletionStage<T> stage) {
    CompletableFuture<T> result = stage.toCompletableFuture();
    assertThat(broker.world().runUntil(result::isDone, 600_000_000_000L)).isTrue();
    return result.join();
  }
}
