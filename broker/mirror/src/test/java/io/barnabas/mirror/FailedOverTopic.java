package io.barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.Broker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteRecordsResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The topic t on all brokers of an old cluster, and its mirror on a standby node. */
final class FailedOverTopic {
  static final int STANDBY = 50;

  final SimulatedCluster cluster;
  private final int brokers;
  private final Map<String, String> settings =
      new HashMap<>(
          Map.of(
              "offsets.topic.num.partitions",
              "3",
              "share.coordinator.state.topic.num.partitions",
              "1",
              "group.initial.rebalance.delay.ms",
              "0",
              "log.cleaner.backoff.ms",
              "200",
              "log.retention.check.interval.ms",
              "500",
              "replica.high.watermark.checkpoint.interval.ms",
              "200"));
  private final Map<Integer, Broker> running = new HashMap<>();
  private ClusterImage image;
  private ClusterImage standbyImage;

  /**
   * Starts both clusters, with three batches per segment. Configs are given as name=value, with a
   * leading + for broker configs.
   */
  FailedOverTopic(long seed, int brokers, String... more) {
    this.cluster = new SimulatedCluster(seed);
    this.brokers = brokers;
    Map<String, String> alone = new HashMap<>(settings);
    alone.putAll(
        Map.of(
            "process.roles",
            "",
            "controller.listener.names",
            "",
            "controller.quorum.bootstrap.servers",
            ""));
    cluster.await(cluster.begin(STANDBY, alone)).follow(it -> standbyImage = it);
    Map<String, String> configs =
        new TreeMap<>(
            Map.of("retention.ms", "-1", "index.interval.bytes", "0", "segment.index.bytes", "36"));
    Stream.of(more)
        .map(it -> it.split("=", 2))
        .forEach(
            it -> (it[0].startsWith("+") ? settings : configs).put(it[0].replace("+", ""), it[1]));
    nodes().forEach(this::start);
    var topic =
        new CreatableTopic()
            .name("t")
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(List.of(new CreatableReplicaAssignment().brokerIds(nodes().reversed())))
            .configs(
                configs.entrySet().stream()
                    .map(it -> new CreatableTopicConfig().name(it.getKey()).value(it.getValue()))
                    .toList());
    CreateTopicsResponse created =
        cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    assertThat(created.topics().getFirst().errorMessage()).isNull();
    link(STANDBY, 1, "t");
    link(1, STANDBY, "");
    pass(1);
  }

  private void link(int node, int source, String topics) {
    command(
        node,
        new MirrorCommand.Create(
            Map.of(
                LinkSettings.BOOTSTRAP_SERVERS,
                "127.0.0.1:" + SimulatedCluster.port(source),
                LinkSettings.TOPICS_INCLUDE,
                topics,
                LinkSettings.SYNC_INTERVAL_MS,
                "1000")));
  }

  List<Integer> nodes() {
    return IntStream.rangeClosed(1, brokers).boxed().toList();
  }

  void start(int node) {
    running.put(node, cluster.await(cluster.begin(node, settings)));
    running
        .get(node)
        .follow(it -> image = image == null || it.offset() > image.offset() ? it : image);
  }

  void stop(int node) {
    cluster.await(running.get(node).stop().toCompletableFuture());
    cluster.kill(node);
    pass(1);
  }

  void restartAll() {
    nodes().forEach(cluster::kill);
    nodes().forEach(this::start);
    pass(3);
  }

  void pass(int seconds) {
    cluster.world().runFor(seconds * 1_000_000_000L);
  }

  void command(int node, MirrorCommand command) {
    MirrorWire.check(cluster.connect(node).ask(1, MirrorWire.request("link", command)));
  }

  ClusterImage image(int node) {
    return node == STANDBY ? standbyImage : image;
  }

  MirrorTopic mirror(int node) {
    return MirrorTopic.of(image(node), "t").orElseThrow();
  }

  int leader() {
    return image.topics().find("t").partition(0).leader();
  }

  /** Lets the node's cluster catch up, and fails over to it. */
  void promote(int node) {
    pass(2);
    command(node, new MirrorCommand.Change(MirrorCommand.Action.FAILOVER, List.of()));
    cluster.await(() -> mirror(node).isPromoted());
    pass(1);
  }

  /**
   * Writes "same" records to both clusters and fails over. Then writes "lost" records to the old
   * cluster, and two "new" records to the standby.
   */
  FailedOverTopic diverge(int same, int lost) {
    produce(leader(), "same", same);
    promote(STANDBY);
    produce(leader(), "lost", lost);
    produce(STANDBY, "new", 2);
    pass(1);
    return this;
  }

  void failBack(int node) {
    command(node, new MirrorCommand.Failback(List.of()));
  }

  static List<String> numbered(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(it -> prefix + it).toList();
  }

  /** A record's key is its number. */
  void produce(int node, String prefix, int count) {
    Topics topics = new Topics(cluster.connect(node));
    for (int i = 0; i < count; i++) {
      ByteBuffer batch =
          new RecordBatchBuilder()
              .add(
                  cluster.world().nowNs() / 1_000_000,
                  StandardCharsets.UTF_8.encode("" + i),
                  StandardCharsets.UTF_8.encode(prefix + i))
              .build();
      assertThat(Topics.error(topics.produce("t", 0, batch))).isEqualTo(ErrorCode.NONE);
      // Pause between batches, because a follower puts all batches of one fetch into one segment.
      cluster.world().runFor(20_000_000);
    }
  }

  FetchResponse.PartitionData fetch(int node, long offset) {
    var wanted =
        new FetchRequest.FetchTopic()
            .topic("t")
            .partitions(
                List.of(
                    new FetchRequest.FetchPartition()
                        .fetchOffset(offset)
                        .partitionMaxBytes(1 << 20)));
    FetchResponse response =
        cluster
            .connect(node)
            .ask(11, new FetchRequest().isolationLevel((byte) 1).topics(List.of(wanted)));
    return response.responses().getFirst().partitions().getFirst();
  }

  /** Returns the record values by offset, reading up to the first error. */
  Map<Long, String> read(int node) {
    Map<Long, String> values = new TreeMap<>();
    for (long offset = 0; offset >= 0; ) {
      var read = fetch(node, offset);
      offset = read.errorCode() == 0 ? collect(read.records().bytes(), values) : -1;
    }
    return values;
  }

  private static long collect(ByteBuffer batches, Map<Long, String> values) {
    long next = -1;
    for (RecordBatch batch : RecordBatches.whole(batches)) {
      assertThat(batch.isCrcValid()).isTrue();
      if (!batch.isControl()) {
        batch
            .records(1 << 20)
            .forEach(
                it ->
                    assertThat(
                            values.put(
                                batch.baseOffset(),
                                StandardCharsets.UTF_8.decode(it.value()).toString()))
                        .isNull());
      }
      next = batch.nextOffset();
    }
    return next;
  }

  List<String> setAside(int node) throws IOException {
    Map<Long, String> values = new TreeMap<>();
    for (Path file : cluster.volume(node).fileSizes().keySet()) {
      if (file.toString().matches(".*/t-0\\.diverged\\d+-stray/\\d{20}\\.log")) {
        collect(ByteBuffer.wrap(cluster.volume(node).content(file)), values);
      }
    }
    return List.copyOf(values.values());
  }

  /** Asserts that every replica is in sync, and has the standby's records at the same offsets. */
  void assertEqualLogs() {
    cluster.await(() -> image.topics().find("t").partition(0).isr().size() == brokers);
    pass(4);
    for (int node : nodes()) {
      assertThat(read(node)).as("broker %d", node).isNotEmpty().isEqualTo(read(STANDBY));
    }
  }

  void assertFailedBack(List<String> aside) throws IOException {
    assertEqualLogs();
    for (int node : nodes()) {
      assertThat(setAside(node)).as("broker %d", node).isEqualTo(aside);
    }
  }

  void deleteRecords(int node, long offset) {
    var wanted =
        new DeleteRecordsRequest.DeleteRecordsTopic()
            .name("t")
            .partitions(List.of(new DeleteRecordsRequest.DeleteRecordsPartition().offset(offset)));
    DeleteRecordsResponse response =
        cluster
            .connect(node)
            .ask(2, new DeleteRecordsRequest().timeoutMs(10_000).topics(List.of(wanted)));
    assertThat(response.topics().getFirst().partitions().getFirst().lowWatermark())
        .isEqualTo(offset);
  }
}
