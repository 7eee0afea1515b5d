package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.Broker;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.write.Flusher;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordBatches;
import io.barnabas.simulated.SimulatedVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One partition on three simulated brokers, of which broker 1 leads at first. */
final class ReplicatedTopic {
  static final long SECOND_NS = 1_000_000_000;
  static final Path FOLDER = SimulatedBroker.LOG_DIR.resolve("t-0");
  static final Path FIRST_SEGMENT = FOLDER.resolve("00000000000000000000.log");

  final SimulatedCluster cluster = new SimulatedCluster(5);
  final List<String> acknowledged = new ArrayList<>();
  private final Map<Integer, Broker> brokers = new HashMap<>();
  private final Map<String, String> settings = new HashMap<>();
  private final String name;
  private ClusterImage image;

  /** Makes records larger. */
  int paddingBytes;

  ReplicatedTopic(Map<String, String> topicConfigs, Map<String, String> brokerSettings) {
    this("t", topicConfigs, brokerSettings);
  }

  ReplicatedTopic(
      String name, Map<String, String> topicConfigs, Map<String, String> brokerSettings) {
    this.name = name;
    settings.put("metadata.log.dir", SimulatedBroker.ROOT.resolve("metadata").toString());
    settings.putAll(brokerSettings);
    start(1, 2, 3, 4);
    brokers.get(4).follow(it -> image = it);
    create(name, topicConfigs);
  }

  /** Creates a topic with one partition on brokers 1 to 3. */
  void create(String name, Map<String, String> topicConfigs) {
    create(name, topicConfigs, List.of(1, 2, 3));
  }

  void create(String name, Map<String, String> topicConfigs, List<Integer> replicas) {
    Map<String, String> configs = new TreeMap<>(topicConfigs);
    configs.putIfAbsent("retention.ms", "-1");
    // Many tests write to a last replica.
    configs.putIfAbsent("min.insync.replicas", settings.getOrDefault("min.insync.replicas", "1"));
    CreatableTopic topic =
        new CreatableTopic()
            .name(name)
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(List.of(new CreatableReplicaAssignment().brokerIds(replicas)))
            .configs(
                configs.entrySet().stream()
                    .map(it -> new CreatableTopicConfig().name(it.getKey()).value(it.getValue()))
                    .toList());
    cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    pass(1);
  }

  static ReplicatedTopic withMinInSync(int replicas) {
    return new ReplicatedTopic(Map.of("min.insync.replicas", "" + replicas), Map.of());
  }

  /** Sets a config for brokers that start after this call. */
  void set(String setting, String value) {
    settings.put(setting, value);
  }

  void start(int... nodes) {
    for (int node : nodes) {
      brokers.put(node, cluster.await(cluster.begin(node, settings)));
    }
  }

  /** Powers off the brokers one by one, and waits for each to be fenced. */
  void kill(int... nodes) {
    for (int node : nodes) {
      cluster.kill(node);
      cluster.await(() -> image.brokers().get(node).isFenced());
    }
  }

  void stop(int... nodes) {
    for (int node : nodes) {
      cluster.await(brokers.get(node).stop().toCompletableFuture());
      syncSnapshots(cluster.volume(node));
      kill(node);
    }
  }

  /**
   * A broker does not sync its snapshots, so the simulated power loss would otherwise leave none
   * for a test to corrupt.
   */
  private static void syncSnapshots(SimulatedVolume volume) {
    try {
      for (Path file : volume.fileSizes().keySet()) {
        if (file.toString().endsWith(".snapshot")) {
          Flusher.sync(volume, file);
          volume.syncDirectory(file.getParent());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Broker broker(int node) {
    return brokers.get(node);
  }

  void setRetentionMs(long retentionMs) {
    var config = new AlterableConfig().name("retention.ms").value("" + retentionMs);
    var resource =
        new AlterConfigsResource()
            .resourceType((byte) 2)
            .resourceName(name)
            .configs(List.of(config));
    IncrementalAlterConfigsResponse response =
        cluster
            .connect(4)
            .ask(1, new IncrementalAlterConfigsRequest().resources(List.of(resource)));
    assertThat(response.responses().getFirst().errorCode()).isZero();
  }

  void pass(int seconds) {
    cluster.world().runFor(seconds * SECOND_NS);
  }

  BrokerRegistration registration(int node) {
    return image.brokers().get(node);
  }

  PartitionImage partition() {
    return image.topics().find(name).partitions().getFirst();
  }

  /** Returns the first partition of the given topic that the node leads. */
  int partitionLedBy(String topic, int node) {
    return image.topics().find(topic).partitions().stream()
        .map(PartitionImage::leader)
        .toList()
        .indexOf(node);
  }

  ByteBuffer nextBatch() {
    long nowMs = cluster.world().nowNs() / 1_000_000;
    return new RecordBatchBuilder()
        .add(
            nowMs,
            StandardCharsets.UTF_8.encode("key" + " ".repeat(paddingBytes)),
            StandardCharsets.UTF_8.encode(nextValue()))
        .build();
  }

  private String nextValue() {
    return "value-%04d".formatted(acknowledged.size());
  }

  ErrorCode tryProduce() {
    return Topics.error(
        new Topics(cluster.connect(partition().leader())).produce(name, 0, nextBatch()));
  }

  void produce(int count) {
    for (int i = 0; i < count; i++) {
      assertThat(tryProduce()).isEqualTo(ErrorCode.NONE);
      acknowledged.add(nextValue());
    }
  }

  FetchResponse.PartitionData fetch(int node, long offset) {
    FetchRequest.FetchTopic wanted =
        new FetchRequest.FetchTopic()
            .topic(name)
            .partitions(
                List.of(
                    new FetchRequest.FetchPartition()
                        .fetchOffset(offset)
                        .partitionMaxBytes(1 << 20)));
    FetchResponse response =
        cluster.connect(node).ask(11, new FetchRequest().topics(List.of(wanted)));
    return response.responses().getFirst().partitions().getFirst();
  }

  /**
   * Returns the values that a replica serves before its first error, and asserts that no batch is
   * corrupt.
   */
  List<String> read(int node) {
    return read(node, 0);
  }

  List<String> read(int node, long from) {
    List<String> values = new ArrayList<>();
    for (long offset = from; ; ) {
      FetchResponse.PartitionData read = fetch(node, offset);
      if (read.errorCode() != 0 || read.records().sizeBytes() == 0) {
        return values;
      }
      for (RecordBatch batch : RecordBatches.withPartialTail(read.records().bytes())) {
        assertThat(batch.isCrcValid()).isTrue();
        batch
            .records(1 << 20)
            .forEach(it -> values.add(StandardCharsets.UTF_8.decode(it.value()).toString()));
        offset = batch.nextOffset();
      }
    }
  }

  /**
   * Asserts that all three replicas are in sync, accept a new record, and have every acknowledged
   * record.
   */
  void assertHealed() {
    pass(4);
    cluster.await(() -> partition().isr().size() == 3);
    pass(1);
    produce(1);
    pass(2); // followers learn the high watermark from a later fetch
    for (int node = 1; node <= 3; node++) {
      assertThat(read(node)).as("broker %d", node).isEqualTo(acknowledged);
    }
  }

  /** Returns a broker's disk, even if the broker is powered off. */
  SimulatedVolume disk(int node) {
    SimulatedVolume volume = cluster.volume(node);
    if (volume.isCrashed()) {
      volume.restart();
    }
    return volume;
  }

  Map<Path, byte[]> backUp(int node) throws IOException {
    Map<Path, byte[]> files = new TreeMap<>();
    for (Path file : disk(node).fileSizes().keySet()) {
      files.put(file, disk(node).content(file));
    }
    return files;
  }

  void restore(int node, Map<Path, byte[]> files) throws IOException {
    SimulatedVolume volume = disk(node);
    for (Volume.Entry entry : volume.list(SimulatedBroker.ROOT)) {
      volume.deleteRecursively(SimulatedBroker.ROOT.resolve(entry.name()));
    }
    for (Map.Entry<Path, byte[]> file : files.entrySet()) {
      volume.createDirectoriesDurably(file.getKey().getParent());
      volume.replace(file.getKey(), ByteBuffer.wrap(file.getValue()));
    }
  }

  List<Path> quarantined(int node) throws IOException {
    return disk(node).list(SimulatedBroker.LOG_DIR).stream()
        .map(Volume.Entry::name)
        .filter(name -> name.endsWith("-stray"))
        .map(SimulatedBroker.LOG_DIR::resolve)
        .toList();
  }

  /**
   * Corrupts or deletes a file.
   *
   * @param how "delete", "flip POSITION" or "truncate SIZE"; a negative number counts from the end
   */
  void damage(int node, Path file, String how) throws IOException {
    SimulatedVolume volume = disk(node);
    assertThat(volume.exists(file)).as("%s exists", file).isTrue();
    if (how.equals("delete")) {
      boolean _ = file.equals(FOLDER) ? volume.deleteRecursively(file) : volume.delete(file);
      volume.syncDirectory(file.getParent());
      return;
    }
    try (VolumeFile opened = volume.open(file, OpenMode.WRITE)) {
      long at = Math.floorMod(Long.parseLong(how.substring(how.indexOf(' ') + 1)), opened.size());
      if (how.startsWith("flip")) {
        volume.flipBit(file, 8 * at + 2);
      } else {
        opened.truncate(at);
      }
      opened.sync();
    }
  }
}
