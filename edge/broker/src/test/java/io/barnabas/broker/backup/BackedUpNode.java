package io.barnabas.broker.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.console.figures.RemoteStatus;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Shard;
import io.barnabas.environment.simulated.SimulatedObjectStore;
import io.barnabas.environment.simulated.SimulatedVolume;
import io.barnabas.log.directory.MetaProperties;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.placement.ReplicaSpread;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.quorum.InitialVoters;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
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

  final SimulatedBroker broker =
      new SimulatedBroker(1)
          .set("remote.storage.url", "s3://bucket")
          .set("remote.backup.enable", "true")
          .set("remote.backup.key", "A".repeat(43))
          .set("remote.backup.max.lag.ms", "" + LAG_MS)
          .set("remote.deleted.topic.retention.ms", "" + GRACE_MS)
          .set("log.retention.ms", "-1")
          .set("log.cleaner.backoff.ms", "500")
          .set("offsets.topic.num.partitions", "1")
          .set("transaction.state.log.num.partitions", "1")
          .set("share.coordinator.state.topic.num.partitions", "1");
  final SimulatedObjectStore bucket = broker.bucket();
  final List<String> report = new ArrayList<>();
  private final Shard operator =
      broker.world().start(broker.world().newVolume(Path.of("/tool")), 1).shards().getFirst();
  ClusterImage image;
  WireClient client;
  Topics topics;
  private int restores;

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
   * What a consumer with read_committed gets, by offset, as key=value. No transaction may be open.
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

  CompletionStage<ClusterImage> beginRestore(ObjectStore store, boolean isDryRun) {
    var target =
        new ClusterRestore.Target(
            new Uuid(7, restores).toString(),
            List.of(new ReplicaSpread.Place(broker.config().nodeId(), null)),
            Set.of());
    return new ClusterRestore(operator, store, broker.config(), report::add).run(target, isDryRun);
  }

  ClusterImage plan(boolean isDryRun) {
    return await(beginRestore(bucket.connect(), isDryRun));
  }

  /** Kills the node, and prepares an empty directory from the bucket. */
  BackedUpNode restore() throws IOException {
    broker.crash();
    bucket.calm();
    ClusterImage restored = plan(false);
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
    return await(
        new TopicRestore(operator, bucket.connect(), report::add)
            .run(image.clusterId(), topic, 1, false));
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
