package io.barnabas.broker.storage;

import static io.barnabas.broker.simulated.SimulatedBroker.LOG_DIR;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.Volume;
import io.barnabas.log.folder.PartitionMetadata;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests topics whose names differ only in case, and folders that belong to another topic. */
class LetterCaseTest {
  private final SimulatedBroker broker = new SimulatedBroker(3);

  private Topics start(boolean ignoresCase) {
    if (ignoresCase) {
      broker.volume().ignoreCase();
    }
    broker.start();
    return new Topics(broker.connect());
  }

  private List<CreatableTopicResult> create(String... names) {
    var topics =
        Stream.of(names)
            .map(it -> new CreatableTopic().name(it).numPartitions(1).replicationFactor((short) 1));
    return broker
        .connect()
        .<CreateTopicsResponse>ask(7, new CreateTopicsRequest().topics(topics.toList()))
        .topics();
  }

  private static long append(Topics topics, String name) {
    return topics.produce(name, 0, Topics.batch(10)).baseOffset();
  }

  @Test
  void aNameThatWindowsReservesWorksElsewhere() {
    Topics topics = start(true);
    assertThat(create("aux.events")).allMatch(it -> it.errorCode() == 0);
    assertThat(append(topics, "aux.events")).isZero();
  }

  @Test
  void bothNamesWorkOnACaseSensitiveDisk() {
    Topics topics = start(false);
    assertThat(create("orders", "Orders")).allMatch(it -> it.errorCode() == 0);
    assertThat(append(topics, "orders")).isZero();
    assertThat(append(topics, "Orders")).isZero();
    topics.delete("Orders");
    broker.crash();

    assertThat(append(start(false), "orders")).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Orders", "audit", "AUDIT", "__Cluster_Metadata", "__CONSUMER_OFFSETS"})
  void aCollidingNameIsRefusedWhereFileNamesIgnoreCase(String name) {
    start(true);
    short invalid = ErrorCode.INVALID_TOPIC_EXCEPTION.code();

    assertThat(create("orders", "Audit", name))
        .extracting(CreatableTopicResult::errorCode)
        .containsExactly((short) 0, (short) 0, invalid);
    assertThat(create(name).getFirst().errorMessage()).contains("ignore case");
    MetadataResponse automatic =
        broker
            .connect()
            .ask(
                9,
                new MetadataRequest()
                    .allowAutoTopicCreation(true)
                    .topics(List.of(new MetadataRequestTopic().name(name))));
    assertThat(automatic.topics().getFirst().errorCode()).isEqualTo(invalid);
  }

  @Test
  void aDeletedTopicFreesAllSpellingsOfItsName() {
    Topics topics = start(true);
    for (String name : List.of("Orders", "orders", "ORDERS")) {
      topics.create(name, 1);
      broker.runForMs(2_000);
      assertThat(append(topics, name)).isZero();
      topics.delete(name);
    }
  }

  @Test
  void aFolderThatIsListedInAnotherCaseIsFoundByItsTopicId() throws IOException {
    Topics topics = start(true);
    topics.create("Orders", 1);
    append(topics, "Orders");
    broker.stop();
    broker.volume().move(LOG_DIR.resolve("Orders-0"), LOG_DIR.resolve("between"));
    broker.volume().move(LOG_DIR.resolve("between"), LOG_DIR.resolve("orders-0"));

    assertThat(append(start(true), "Orders")).isOne();
  }

  @Test
  void theFolderOfAnEarlierTopicIsKeptAsAStray() throws IOException {
    Topics topics = start(false);
    Path folder = LOG_DIR.resolve("orders-0");
    broker.volume().createDirectories(folder);
    broker
        .volume()
        .replace(
            folder.resolve(PartitionMetadata.FILE_NAME),
            new PartitionMetadata(new Uuid(7, 7)).encode());
    topics.create("orders", 1);
    broker.runForMs(3_000);

    assertThat(append(topics, "orders")).isZero();
    assertThat(broker.volume().list(LOG_DIR, "-stray")).hasSize(1);
  }

  /** Both topics exist before a broker whose disk ignores case joins, and are reassigned to it. */
  private static SimulatedCluster collidingOnBroker2() {
    var cluster = new SimulatedCluster(3);
    cluster.start(1);
    Topics topics = new Topics(cluster.connect(1));
    for (String name : List.of("orders", "Orders")) {
      topics.create(name, 1);
      cluster.await(() -> append(topics, name) == 0);
    }
    cluster.ignoreCase(2);
    cluster.start(2);
    for (String name : List.of("orders", "Orders")) {
      var topic =
          new ReassignableTopic()
              .name(name)
              .partitions(List.of(new ReassignablePartition().replicas(List.of(2))));
      topics.client().ask(0, new AlterPartitionReassignmentsRequest().topics(List.of(topic)));
      cluster.world().runFor(20_000_000_000L);
    }
    return cluster;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCollidingReplicaNeverTouchesTheOtherTopicsFolder(boolean isIdLost) throws IOException {
    SimulatedCluster cluster = collidingOnBroker2();
    cluster.stop(2);
    cluster.start(2);
    if (isIdLost) {
      cluster
          .volume(2)
          .replace(LOG_DIR.resolve("orders-0/partition.metadata"), ByteBuffer.allocate(0));
    }
    cluster.world().runFor(40_000_000_000L);
    Topics first = new Topics(cluster.connect(1));
    assertThat(append(first, "Orders")).isOne();
    first.delete("Orders");
    cluster.world().runFor(5_000_000_000L);
    cluster.stop(2);
    cluster.start(2);

    assertThat(append(new Topics(cluster.connect(2)), "orders")).isOne();
    assertThat(cluster.volume(2).list(LOG_DIR))
        .extracting(Volume.Entry::name)
        .contains("orders-0")
        .noneMatch(it -> it.endsWith("-stray"));
  }

  @Test
  void aCollidingReplicaOpensOnceTheOtherTopicIsDeleted() {
    SimulatedCluster cluster = collidingOnBroker2();
    Topics topics = new Topics(cluster.connect(2));
    topics.delete("orders");
    cluster.world().runFor(60_000_000_000L);

    assertThat(append(topics, "Orders")).isOne();
  }
}
