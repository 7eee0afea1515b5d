package io.barnabas.conformance.mixed;

import static io.barnabas.conformance.mixed.MixedCluster.BARNABAS;
import static io.barnabas.conformance.mixed.MixedCluster.BOTH;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of Apache Kafka 4.3, of 4.4 and of ours share one cluster. */
@Timeout(900)
class MixedClusterTest {
  private static final Make OLDER = KafkaServer.V4_3.make();
  private static final Make NEWER = KafkaServer.V4_4.make();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void aKafkaNodeReplicatesWithOursAndIsReplacedUnderLoad() throws Exception {
    try (MixedCluster cluster = new MixedCluster(folder, BOTH, BOTH, BOTH).withFixedVoters()) {
      cluster.begin(1, NEWER);
      cluster.begin(2, BARNABAS);
      cluster.begin(3, BARNABAS);
      cluster.awaitWhole();
      try (Load load = Load.start(cluster)) {
        load.awaitProgress();
        cluster.replace(1, BARNABAS);
        load.awaitProgress();
        load.assertNothingLost();
        ReplicaBytes.assertEqual(cluster);
      }
    }
  }

  @Test
  @Tag("long")
  void brokersAreKilledUnderKafkasController() throws Exception {
    try (MixedCluster cluster = brokersOfEachMake(NEWER)) {
      killEach(cluster);
      changeThroughEachBroker(cluster);
    }
  }

  @Test
  @Tag("long")
  void brokersAreKilledUnderOurControllerAndThenUpgraded() throws Exception {
    try (MixedCluster cluster = brokersOfEachMake(BARNABAS)) {
      killEach(cluster);
      changeThroughEachBroker(cluster);
      assertThat(upgrade(cluster).output()).contains("Could not upgrade", "broker 2 only has");
      cluster.replace(2, NEWER);
      assertThat(upgrade(cluster).output()).contains("metadata.version was upgraded to 33.");
      cluster.replace(4, NEWER);
    }
  }

  private static Command upgrade(MixedCluster cluster) throws IOException {
    return Tools.ofBarnabas(
        "io.barnabas.cli.quorum.FeaturesCommand",
        List.of(
            "--bootstrap-server",
            cluster.broker(3).bootstrapServers(),
            "upgrade",
            "--release-version",
            "4.4"));
  }

  /**
   * Nodes log in at the controller, which has an authorizer. Ours joins without being formatted.
   */
  private MixedCluster brokersOfEachMake(Make controller) throws IOException {
    MixedCluster cluster =
        new MixedCluster(folder, "broker", "broker", "broker", "controller")
            .withFixedVoters()
            .set("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT")
            .set("sasl.enabled.mechanisms", "PLAIN")
            .set("sasl.mechanism.controller.protocol", "PLAIN")
            .set(
                "listener.name.controller.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=node password=secret user_node=secret;")
            .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .set("super.users", "User:node;User:ANONYMOUS");
    cluster.begin(4, controller, "--release-version", "4.3");
    cluster.begin(2, OLDER);
    cluster.begin(3, NEWER);
    cluster.start(1, BARNABAS);
    return cluster;
  }

  /** The level is one of before eligible replicas, as after an upgrade from 3.9. */
  @Test
  @Tag("long")
  void nodesThatAreControllersTooAreKilled() throws Exception {
    try (MixedCluster cluster = new MixedCluster(folder, BOTH, BOTH, BOTH).withFixedVoters()) {
      List<Make> makes = List.of(BARNABAS, OLDER, NEWER);
      for (int id = 1; id <= 3; id++) {
        cluster.begin(
            id, makes.get(id - 1), "--release-version", "3.9", "--feature", "group.version=1");
      }
      killEach(cluster);
    }
  }

  /** Each leads a third of the partitions, and of the coordinators' too. */
  private static void killEach(MixedCluster cluster) throws Exception {
    cluster.awaitWhole();
    try (Load load = Load.start(cluster)) {
      for (int id = 1; id <= 3; id++) {
        load.awaitProgress();
        cluster.kill(id);
        load.awaitProgress();
        cluster.start(id, cluster.make(id));
        cluster.awaitWhole();
      }
      load.assertNothingLost();
      ReplicaBytes.assertEqual(cluster);
    }
  }

  /** An admin client would choose the broker by itself. */
  private static void changeThroughEachBroker(MixedCluster cluster) throws IOException {
    for (int id = 1; id <= 3; id++) {
      try (Wire wire = Wire.to(cluster.broker(id))) {
        for (Message change : changes("through-" + id)) {
          Message answer =
              wire.call(
                  ApiKey.forId(change.apiKey()),
                  change instanceof CreateTopicsRequest ? 5 : 1,
                  change);
          assertThat(answer.toString())
              .contains("errorCode=0")
              .doesNotContainPattern("errorCode=[^0]");
        }
      }
    }
    cluster.awaitWhole();
  }

  private static List<Message> changes(String name) {
    var retention =
        new IncrementalAlterConfigsRequest.AlterableConfig().name("retention.ms").value("5000");
    var move =
        new AlterPartitionReassignmentsRequest.ReassignablePartition().replicas(List.of(1, 2, 3));
    var user = new AlterClientQuotasRequest.EntityData().entityType("user").entityName(name);
    var rate = new AlterClientQuotasRequest.OpData().key("producer_byte_rate").value(1000);
    return List.of(
        new CreateTopicsRequest()
            .topics(
                Stream.of(name, "doomed")
                    .map(
                        it ->
                            new CreatableTopic()
                                .name(it)
                                .numPartitions(1)
                                .replicationFactor((short) 2))
                    .toList()),
        new CreatePartitionsRequest()
            .timeoutMs(60_000)
            .topics(
                List.of(
                    new CreatePartitionsRequest.CreatePartitionsTopic()
                        .name(name)
                        .count(2)
                        .assignments(null))),
        new IncrementalAlterConfigsRequest()
            .resources(
                List.of(
                    new IncrementalAlterConfigsRequest.AlterConfigsResource()
                        .resourceType((byte) 2)
                        .resourceName(name)
                        .configs(List.of(retention)))),
        new AlterPartitionReassignmentsRequest()
            .topics(
                List.of(
                    new AlterPartitionReassignmentsRequest.ReassignableTopic()
                        .name(name)
                        .partitions(List.of(move)))),
        new CreateAclsRequest()
            .creations(
                List.of(
                    new CreateAclsRequest.AclCreation()
                        .resourceType((byte) 2)
                        .resourceName(name)
                        .principal("User:a")
                        .host("*")
                        .operation((byte) 3)
                        .permissionType((byte) 3))),
        new AlterClientQuotasRequest()
            .entries(
                List.of(
                    new AlterClientQuotasRequest.EntryData()
                        .entity(List.of(user))
                        .ops(List.of(rate)))),
        new DeleteTopicsRequest().timeoutMs(60_000).topicNames(List.of("doomed")));
  }

  @Test
  @Tag("long")
  void theVoteGoesToANewControllerOfOursAndOnToOneOfKafka() throws Exception {
    try (MixedCluster cluster =
        new MixedCluster(folder, "controller", "controller", "controller", "broker")
            .withVotersInTheLog()) {
      // Each new controller begins with a snapshot that it fetches from the other make.
      cluster.set("metadata.log.max.record.bytes.between.snapshots", "100");
      cluster.begin(1, OLDER, "--standalone");
      cluster.begin(4, NEWER);
      cluster.await(cluster::activeController);
      cluster.begin(2, BARNABAS, "--no-initial-controllers");
      handOver(cluster, 1, 2);
      cluster.begin(3, NEWER, "--no-initial-controllers");
      handOver(cluster, 2, 3);
      // Nodes with one role change over in place too.
      cluster.replace(3, BARNABAS);
      cluster.replace(4, BARNABAS);
      cluster.replace(4, NEWER);
      cluster.await(() -> assertThat(cluster.topics()).hasSize(2));
    }
  }

  private static void handOver(MixedCluster cluster, int from, int to) throws Exception {
    try (Admin controllers =
        Admin.create(Map.of("bootstrap.controllers", cluster.controllerAddresses()))) {
      cluster.await(() -> assertThat(controllers.describeCluster().nodes().get()).hasSize(to));
      Node next =
          controllers.describeCluster().nodes().get().stream()
              .filter(it -> it.id() == to)
              .findFirst()
              .orElseThrow();
      Admin admin = cluster.admin();
      cluster.await(
          () ->
              admin
                  .addRaftVoter(
                      to,
                      directoryOf(admin, to),
                      Set.of(new RaftVoterEndpoint("CONTROLLER", next.host(), next.port())))
                  .all()
                  .get());
      cluster.await(() -> admin.removeRaftVoter(from, directoryOf(admin, from)).all().get());
      cluster.await(() -> assertThat(cluster.activeController()).isEqualTo(to));
      admin.createTopics(List.of(new NewTopic("under-" + to, 1, (short) 1))).all().get();
    }
  }

  private static Uuid directoryOf(Admin admin, int id) throws Exception {
    QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
    return Stream.concat(quorum.voters().stream(), quorum.observers().stream())
        .filter(it -> it.replicaId() == id)
        .findFirst()
        .orElseThrow()
        .replicaDirectoryId();
  }
}
