package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.observability.status.RemoteStatus;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.AlterConfigsResponse;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.remotelog.BucketOwner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which cluster may use a bucket, and which brokers may join that cluster. */
@Tag("slow")
class BucketOwnershipTest {
  private final TieredTopic tiered = new TieredTopic();

  private Map<String, String> troubles(int node) {
    DescribeLogDirsResponse response =
        tiered
            .cluster
            .connect(node)
            .ask(
                4,
                new DescribeLogDirsRequest()
                    .unknownTaggedFields(
                        List.of(new RawTaggedField(RemoteStatus.TAG, ByteBuffer.allocate(0)))));
    return RemoteStatus.decode(response.unknownTaggedFields().getFirst()).troubles();
  }

  private String alter(int type, String resource, String name, String value) {
    var change =
        new AlterConfigsRequest.AlterConfigsResource()
            .resourceType((byte) type)
            .resourceName(resource)
            .configs(List.of(new AlterConfigsRequest.AlterableConfig().name(name).value(value)));
    AlterConfigsResponse response =
        tiered.cluster.connect(4).ask(2, new AlterConfigsRequest().resources(List.of(change)));
    return response.responses().getFirst().errorMessage();
  }

  private void assertUntouched(String cause) {
    tiered.topic.pass(6);
    var before = tiered.bucket.content();
    long localStart = tiered.localStart(1);
    tiered.fill(15).set("local.retention.ms=1");
    assertThat(tiered.bucket.content()).isEqualTo(before);
    assertThat(tiered.localStart(1)).isEqualTo(localStart);
    assertThat(troubles(1).get("")).contains(cause);
    tiered.set("local.retention.ms=-2");
  }

  @Test
  void afterARestoreTheOldClusterWritesAndDeletesNothing() {
    tiered.fill(15);
    assertThat(
            tiered.cluster.await(
                new BucketOwner(2, "next", "new")
                    .claim(tiered.bucket.connect())
                    .toCompletableFuture()))
        .isTrue();
    assertUntouched("a restore has given the bucket to cluster new");

    var before = tiered.bucket.content();
    tiered.set("retention.ms=1");
    assertThat(tiered.bucket.content()).isEqualTo(before);
    assertThat(tiered.localStart(1)).isEqualTo(30);
  }

  @Test
  void anUploadThatOutlastsARestoreIsNotCommitted() {
    assertThat(alter(4, "", "remote.log.manager.copy.max.bytes.per.second", "40")).isNull();
    tiered.fill(15);
    tiered.cluster.await(
        new BucketOwner(2, "next", "new").claim(tiered.bucket.connect()).toCompletableFuture());
    tiered.topic.pass(6);
    List<String> catalogs = tiered.keys("/catalog/");
    int manifests = tiered.keys(".manifest").size();
    tiered.topic.pass(40);
    assertThat(tiered.keys(".manifest")).hasSize(manifests + 1);
    assertThat(tiered.keys("/catalog/")).isEqualTo(catalogs);
  }

  @Test
  void aClusterWithTheSameClusterIdIsStillAnother() {
    tiered.fill(15);
    String owner = StandardCharsets.UTF_8.decode(tiered.bucket.content().get("owner/1")).toString();
    tiered.bucket.connect().put("owner/1", StandardCharsets.UTF_8.encode("x" + owner));
    assertUntouched("belongs to another cluster");
  }

  @Test
  void anEmptyBucketIsRefusedUntilAllIsCopiedThere() {
    var copy = tiered.fill(15).bucket.content();
    assertThat(alter(4, "", "log.cleaner.threads", "1")).isNull();
    copy.keySet().forEach(tiered.bucket::remove);
    assertUntouched("owner/1 is missing");
    copy.forEach(tiered.bucket.connect()::put);
    tiered.fill(1).assertStartsAt(0);
    assertThat(tiered.localStart(1)).isEqualTo(21);
    assertThat(troubles(1)).isEmpty();
  }

  @Test
  void anOperatorCanHaveAnEmptyBucketClaimed() {
    tiered.fill(31).topic.pass(7);
    tiered.bucket.content().keySet().forEach(tiered.bucket::remove);
    tiered.set("remote.storage.enable=false", "remote.log.delete.on.disable=true");
    assertThat(alter(4, "", "remote.storage.owner.id", "other")).contains("can't be changed");
    assertThat(alter(4, "1", "remote.storage.owner.generation", "7")).contains("for one broker");
    assertThat(alter(4, "", "remote.storage.owner.generation", "0")).isNull();
    tiered.set("remote.storage.enable=true");
    tiered.fill(15).assertStartsAt(21);
    assertThat(tiered.localStart(1)).isEqualTo(36);
  }

  @Test
  void aBrokerWithoutPartitionsTellsOfAStoreThatIgnoresConditions() {
    tiered.bucket.ignoreConditions();
    tiered.topic.start(5);
    tiered.topic.pass(1);
    assertThat(troubles(5).get("")).contains("ignores conditional writes");
    tiered.bucket.calm();
    tiered.topic.pass(2);
    assertThat(troubles(5)).isEmpty();
  }

  @Test
  void aLostObjectIsTheTroubleOfItsTopic() {
    tiered.fill(15).keys("0000.log").forEach(tiered.bucket::remove);
    tiered.topic.fetch(1, 0);
    assertThat(troubles(1).get("t")).contains("t-0", "0000.log");
  }

  @Test
  void tieredTopicsAndBrokersThatCannotTierExcludeEachOther() {
    assertThatThrownBy(
            () ->
                tiered.cluster.await(
                    tiered.cluster.begin(5, Map.of("remote.log.storage.system.enable", "true"))))
        .hasStackTraceContaining("set remote.storage.url");
    assertThat(alter(2, "t", "remote.log.delete.on.disable", "true")).isNull();
    tiered.cluster.await(tiered.cluster.begin(6, Map.of()));
    tiered.cluster.await(
        tiered.cluster.begin(
            7,
            Map.of(
                "remote.storage.url", "s3://bucket", "remote.log.storage.system.enable", "false")));
    assertThat(alter(2, "t", "remote.storage.enable", "true"))
        .contains("off on the brokers [6, 7]");
  }

  @Test
  void aBrokerThatHearsLateOfARenewalIsNoOldCopy() {
    tiered.fill(15);
    String next =
        Long.toString(
            1 + Long.parseLong(tiered.bucket.content().floorKey("sequence/~").split("-", 2)[1]));
    tiered.cluster.link(SimulatedCluster.CONTROLLER, 1).cut();
    tiered.topic.start(5);
    tiered.cluster.await(() -> tiered.bucket.content().floorKey("sequence/~").endsWith(next));
    tiered.topic.produce(1);
    tiered.topic.pass(1);
    assertThat(troubles(1).toString()).doesNotContain("old copy");
    tiered.cluster.link(SimulatedCluster.CONTROLLER, 1).heal();
    tiered.topic.assertHealed();
  }

  @Test
  void uploadsGoOnWithoutAController() {
    tiered.fill(15).cluster.kill(SimulatedCluster.CONTROLLER);
    tiered.topic.pass(6);
    assertThat(tiered.fill(16).localStart(1)).isEqualTo(21);
  }

  @Test
  void aClusterOnOldDisksWritesNothingUntilItIsGivenTheBucket() throws IOException {
    ReplicatedTopic topic = tiered.fill(16).topic;
    Map<Integer, Map<Path, byte[]>> disks = new TreeMap<>();
    for (int node : List.of(SimulatedCluster.CONTROLLER, 1, 2, 3, 4)) {
      disks.put(node, topic.backUp(node));
    }
    tiered.fill(15);
    for (var disk : disks.entrySet()) {
      tiered.cluster.kill(disk.getKey());
      topic.restore(disk.getKey(), disk.getValue());
    }
    topic.acknowledged.subList(16, 31).clear();
    var before = tiered.bucket.content();
    tiered.cluster.start(SimulatedCluster.CONTROLLER);
    topic.start(1, 2, 3, 4);
    topic.pass(30);
    tiered.fill(21).assertStartsAt(0);
    assertThat(tiered.bucket.content()).isEqualTo(before);
    assertThat(troubles(2).get("")).contains("old copy");

    assertThat(alter(4, "", "remote.storage.owner.generation", "2")).isNull();
    topic.assertHealed();
    assertThat(Stream.of(1, 2, 3).map(tiered::localStart)).allMatch(it -> it > 20);
  }
}
