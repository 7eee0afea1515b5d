package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.log.SegmentPaths;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteRecordsResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.simulated.SimulatedObjectStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A replicated topic with small segments, of which about two stay on the disks. */
final class TieredTopic {
  final ReplicatedTopic topic;
  final SimulatedCluster cluster;
  final SimulatedObjectStore bucket;

  /** Starts a cluster with the given broker settings, each as name=value. */
  TieredTopic(String... brokerSettings) {
    Map<String, String> settings =
        new HashMap<>(
            Map.of(
                "remote.storage.url",
                "s3://bucket",
                "remote.log.manager.task.interval.ms",
                "500",
                "log.local.retention.bytes",
                "2000",
                "log.retention.check.interval.ms",
                "500"));
    Stream.of(brokerSettings).map(it -> it.split("=", 2)).forEach(it -> settings.put(it[0], it[1]));
    topic =
        new ReplicatedTopic(
            Map.of(
                "remote.storage.enable",
                "true",
                "index.interval.bytes",
                "0",
                "segment.index.bytes",
                "36"),
            settings);
    topic.paddingBytes = 200;
    cluster = topic.cluster;
    bucket = cluster.bucket();
  }

  TieredTopic fill(int records) {
    topic.produce(records);
    topic.pass(3 + records / 20);
    return this;
  }

  WireClient leader() {
    return cluster.connect(topic.partition().leader());
  }

  ListOffsetsResponse.ListOffsetsPartitionResponse listOffset(long timestamp) {
    var wanted =
        new ListOffsetsRequest.ListOffsetsTopic()
            .name("t")
            .partitions(
                List.of(new ListOffsetsRequest.ListOffsetsPartition().timestamp(timestamp)));
    ListOffsetsResponse response =
        leader().ask(11, new ListOffsetsRequest().replicaId(-1).topics(List.of(wanted)));
    return response.topics().getFirst().partitions().getFirst();
  }

  long offset(long timestamp) {
    var found = listOffset(timestamp);
    assertThat(found.errorCode()).isZero();
    return found.offset();
  }

  /** Sets topic configs, each given as name=value. */
  void set(String... settings) {
    alter((byte) 2, "t", settings);
  }

  void setFor(String otherTopic, String... settings) {
    alter((byte) 2, otherTopic, settings);
  }

  void setForCluster(String... settings) {
    alter((byte) 4, "", settings);
  }

  private void alter(byte type, String name, String... settings) {
    var resource =
        new IncrementalAlterConfigsRequest.AlterConfigsResource()
            .resourceType(type)
            .resourceName(name)
            .configs(
                Stream.of(settings)
                    .map(it -> it.split("=", 2))
                    .map(
                        it ->
                            new IncrementalAlterConfigsRequest.AlterableConfig()
                                .name(it[0])
                                .value(it[1]))
                    .toList());
    IncrementalAlterConfigsResponse response =
        cluster
            .connect(4)
            .ask(1, new IncrementalAlterConfigsRequest().resources(List.of(resource)));
    assertThat(response.responses().getFirst().errorCode()).as(response.toString()).isZero();
    topic.pass(4);
  }

  void deleteRecords(long offset) {
    var wanted =
        new DeleteRecordsRequest.DeleteRecordsTopic()
            .name("t")
            .partitions(List.of(new DeleteRecordsRequest.DeleteRecordsPartition().offset(offset)));
    DeleteRecordsResponse response =
        leader().ask(2, new DeleteRecordsRequest().timeoutMs(10_000).topics(List.of(wanted)));
    assertThat(response.topics().getFirst().partitions().getFirst().lowWatermark())
        .isEqualTo(offset);
  }

  long localStart(int node) {
    return topic.disk(node).fileSizes().keySet().stream()
        .filter(it -> it.startsWith(ReplicatedTopic.FOLDER))
        .flatMapToLong(
            it -> SegmentPaths.baseOffsetOf(it.getFileName().toString(), ".log").stream())
        .min()
        .orElseThrow();
  }

  List<String> keys(String part) {
    return bucket.content().keySet().stream()
        .filter(it -> it.startsWith("topics/t-") && it.contains(part))
        .toList();
  }

  void assertStartsAt(int offset) {
    int leader = topic.partition().leader();
    assertThat(offset(-2)).isEqualTo(offset);
    assertThat(topic.fetch(leader, offset - 1).errorCode())
        .isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
    assertThat(topic.read(leader, offset))
        .isEqualTo(topic.acknowledged.subList(offset, topic.acknowledged.size()));
  }
}
