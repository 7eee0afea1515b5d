package io.barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.Broker;
import io.barnabas.broker.security.Network;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.HostPattern;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.barnabas.protocol.message.AlterShareGroupOffsetsResponse;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import io.barnabas.protocol.message.CreateAclsResponse;
import io.barnabas.protocol.message.DeleteAclsResponse;
import io.barnabas.protocol.message.DeleteGroupsRequest;
import io.barnabas.protocol.message.DeleteGroupsResponse;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListGroupsResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopic;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartition;
import io.barnabas.protocol.message.TxnOffsetCommitRequest;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.barnabas.protocol.message.TxnOffsetCommitResponse;
import io.barnabas.protocol.mirror.LinkReport;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorDescription;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorQuestion;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.simulated.SimulatedProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A source of one node and a destination of two brokers, in one simulated world. */
final class LinkedClusters {
  static final String LINK = "old";

  /** All clients are the same user, who has full access to resources without ACLs. */
  static final Map<String, String> AUTHORIZER =
      Map.of(
          "authorizer.class.name",
          "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
          "allow.everyone.if.no.acl.found",
          "true");

  private static final int SOURCE_PORT = 9_000;

  final SimulatedCluster cluster = new SimulatedCluster(5);
  final WireClient source;

  /** A connection to broker 2. Broker 1 coordinates the link. */
  WireClient destination;

  private final SimulatedProcess sourceProcess;
  private final Map<String, String> settings =
      new HashMap<>(
          Map.of("offsets.topic.num.partitions", "2", "group.initial.rebalance.delay.ms", "0"));
  private WireClient first;
  private ClusterImage image;

  LinkedClusters() {
    this(Map.of(), Map.of());
  }

  LinkedClusters(Map<String, String> ofSource, Map<String, String> ofDestination) {
    this(ofSource, ofDestination, Map.of());
  }

  /**
   * Starts both clusters.
   *
   * @param versions the highest API versions that the source advertises; -1 hides an API
   */
  LinkedClusters(
      Map<String, String> ofSource,
      Map<String, String> ofDestination,
      Map<ApiKey, Integer> versions) {
    Map<String, String> properties = new HashMap<>(settings);
    properties.putAll(ofSource);
    properties.put("listeners", "PLAINTEXT://127.0.0.1:" + SOURCE_PORT);
    sourceProcess = cluster.world().start(cluster.world().newVolume(SimulatedBroker.ROOT), 1);
    BrokerConfig config =
        BrokerConfig.parse(properties, new HostDefaults(1, SimulatedBroker.LOG_DIR.toString()));
    cluster.await(
        Broker.start(
                config,
                sourceProcess.shards(),
                Network.plain(new FewerVersions(sourceProcess.transport(), versions)),
                "127.0.0.1")
            .toCompletableFuture());
    source = new WireClient(cluster.world(), SOURCE_PORT);
    settings.putAll(ofDestination);
    cluster.stop(SimulatedCluster.CONTROLLER);
    cluster.await(cluster.begin(SimulatedCluster.CONTROLLER, settings));
    cluster.await(cluster.begin(1, settings));
    cluster.await(cluster.begin(2, settings)).follow(it -> image = it);
    first = cluster.connect(1);
    destination = cluster.connect(2);
  }

  /** Creates the link, and waits for its first sync. */
  void link(String topics, String... more) {
    Map<String, String> all =
        new HashMap<>(
            Map.of(
                LinkSettings.BOOTSTRAP_SERVERS,
                "127.0.0.1:" + SOURCE_PORT,
                LinkSettings.TOPICS_INCLUDE,
                topics));
    Stream.of(more).map(it -> it.split("=", 2)).forEach(it -> all.put(it[0], it[1]));
    awaitSourceGroups();
    command(new MirrorCommand.Create(all));
    cluster.await(() -> !reports().isEmpty());
    assertThat(report().problem()).isEmpty();
    settle();
  }

  /** A commit waits only for its own partition of the offsets topic to load. */
  private void awaitSourceGroups() {
    ListGroupsResponse listed;
    do {
      listed = source.ask(0, new ListGroupsRequest());
    } while (listed.errorCode() == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS.code());
  }

  void command(MirrorCommand command) {
    MirrorWire.check(destination.ask(1, MirrorWire.request(LINK, command)));
  }

  void change(MirrorCommand.Action action, String... topics) {
    command(new MirrorCommand.Change(action, List.of(topics)));
  }

  /** Waits for two sync intervals. */
  void settle() {
    passMs(11_000);
  }

  void passMs(long ms) {
    cluster.world().runFor(ms * 1_000_000);
  }

  void killSource() {
    sourceProcess.crash();
  }

  void restartCoordinator() {
    cluster.kill(1);
    cluster.await(cluster.begin(1, settings));
    first = cluster.connect(1);
  }

  /** Restarts both destination brokers at once, so that no leader survives. */
  void restartBrokers() {
    cluster.kill(2);
    restartCoordinator();
    startSecondBroker();
  }

  void startSecondBroker() {
    cluster.await(cluster.begin(2, settings)).follow(it -> image = it);
    destination = cluster.connect(2);
  }

  List<MirrorProgress> progress() {
    return Stream.of(first, destination)
        .map(
            it ->
                MirrorWire.description(
                    it.ask(4, MirrorWire.describe(LINK, MirrorDescription.Part.PROGRESS))))
        .flatMap(it -> it.progress().stream())
        .toList();
  }

  ClusterImage image() {
    return image;
  }

  MirrorTopic mirror(String topic) {
    return MirrorTopic.of(image, topic).orElseThrow();
  }

  /** A new connection to the leader of a topic's first partition at the destination. */
  WireClient leaderOf(String topic) {
    return cluster.connect(image.topics().find(topic).partitions().getFirst().leader());
  }

  void awaitPromoted(String topic) {
    cluster.await(() -> mirror(topic).isPromoted());
  }

  Map<String, String> configs(String topic) {
    return image.configs(ConfigResource.ofTopic(topic));
  }

  private List<LinkReport> reports() {
    return MirrorWire.description(
            first.ask(4, MirrorWire.describe(LINK, MirrorDescription.Part.REPORTS)))
        .reports();
  }

  LinkReport report() {
    return reports().getFirst();
  }

  <A extends MirrorAnswer> A ask(MirrorQuestion question, Class<A> type) {
    return MirrorWire.answer(destination.ask(4, MirrorWire.ask(LINK, question)), type);
  }

  /** Compares the clusters without waiting. Each line starts with the severity. */
  List<String> differences(String... excluded) {
    return differences(false, excluded);
  }

  /** Returns the differences that {@code --verify} reports. */
  List<String> verified() {
    return differences(true);
  }

  private List<String> differences(boolean waits, String... excluded) {
    return ask(
            new MirrorQuestion.Compare(List.of(".*"), List.of(excluded), waits),
            MirrorAnswer.Compared.class)
        .differences()
        .stream()
        .map(it -> it.severity() + " " + it.text())
        .toList();
  }

  void join(String group, String topic) {
    var join =
        new ConsumerGroupHeartbeatRequest()
            .groupId(group)
            .memberId("m")
            .rebalanceTimeoutMs(300_000)
            .subscribedTopicNames(List.of(topic))
            .topicPartitions(List.of());
    cluster.await(
        () ->
            coordinator(destination, group).<ConsumerGroupHeartbeatResponse>ask(1, join).errorCode()
                == 0);
  }

  void leave(String group) {
    var leave = new ConsumerGroupHeartbeatRequest().groupId(group).memberId("m").memberEpoch(-1);
    assertThat(
            coordinator(destination, group)
                .<ConsumerGroupHeartbeatResponse>ask(1, leave)
                .errorCode())
        .isZero();
  }

  void deleteGroup(WireClient side, String group) {
    DeleteGroupsResponse response =
        coordinator(side, group).ask(2, new DeleteGroupsRequest().groupsNames(List.of(group)));
    assertThat(response.results().getFirst().errorCode()).isZero();
  }

  void create(String topic, int records) {
    new Topics(source).create(topic, 1);
    passMs(100);
    produce(topic, records);
  }

  void produce(String topic, int records) {
    for (int i = 0; i < records; i++) {
      assertThat(new Topics(source).produce(topic, 0, Topics.batch(10)).errorCode()).isZero();
    }
  }

  /** Sets a topic config at the source. A null value deletes the config. */
  void configure(String topic, String name, String value) {
    configure(ConfigResource.ofTopic(topic), name, value);
  }

  void configure(ConfigResource of, String name, String value) {
    var change =
        new AlterableConfig()
            .name(name)
            .value(value)
            .configOperation((byte) (value == null ? 1 : 0));
    IncrementalAlterConfigsResponse response =
        source.ask(
            1,
            new IncrementalAlterConfigsRequest()
                .resources(
                    List.of(
                        new AlterConfigsResource()
                            .resourceType(of.type().id())
                            .resourceName(of.name())
                            .configs(List.of(change)))));
    assertThat(response.responses().getFirst().errorCode()).isZero();
  }

  /**
   * Returns a connection to the group's coordinator in the cluster that {@code side} is connected
   * to.
   */
  WireClient coordinator(WireClient side, String group) {
    var find = new FindCoordinatorRequest().key(group);
    cluster.await(() -> side.<FindCoordinatorResponse>ask(3, find).errorCode() == 0);
    return side.equals(source) || side.<FindCoordinatorResponse>ask(3, find).nodeId() == 2
        ? side
        : first;
  }

  OffsetCommitRequest commitOf(String group, String topic, long offset) {
    return new OffsetCommitRequest()
        .groupId(group)
        .topics(
            List.of(
                new OffsetCommitRequestTopic()
                    .name(topic)
                    .partitions(
                        List.of(
                            new OffsetCommitRequestPartition()
                                .committedOffset(offset)
                                .committedLeaderEpoch(7)
                                .committedMetadata("m")))));
  }

  static ErrorCode error(OffsetCommitResponse response) {
    return ErrorCode.forCode(response.topics().getFirst().partitions().getFirst().errorCode());
  }

  void commit(WireClient side, String group, String topic, long offset) {
    cluster.await(
        () ->
            error(coordinator(side, group).ask(8, commitOf(group, topic, offset)))
                == ErrorCode.NONE);
  }

  /** Commits at the destination, in a transaction that stays open. */
  TransactionalProducer beginCommit(String group, String topic, long offset) {
    var find = new FindCoordinatorRequest().key("copier").keyType((byte) 1);
    cluster.await(() -> destination.<FindCoordinatorResponse>ask(3, find).errorCode() == 0);
    WireClient coordinator =
        cluster.connect(destination.<FindCoordinatorResponse>ask(3, find).nodeId());
    var producer = new TransactionalProducer(cluster.world(), coordinator, "copier");
    var partition = new TxnOffsetCommitRequestPartition().committedOffset(offset);
    var request =
        new TxnOffsetCommitRequest()
            .transactionalId("copier")
            .groupId(group)
            .producerId(producer.producerId())
            .producerEpoch(producer.epoch())
            .topics(
                List.of(
                    new TxnOffsetCommitRequestTopic().name(topic).partitions(List.of(partition))));
    TxnOffsetCommitResponse response = coordinator(destination, group).ask(5, request);
    assertThat(response.topics().getFirst().partitions().getFirst().errorCode()).isZero();
    return producer;
  }

  /** Fetches the committed offset at the destination. */
  OffsetFetchResponsePartition committed(String group, String topic) {
    OffsetFetchResponse response =
        coordinator(destination, group)
            .ask(
                7,
                new OffsetFetchRequest()
                    .groupId(group)
                    .topics(
                        List.of(
                            new OffsetFetchRequestTopic()
                                .name(topic)
                                .partitionIndexes(List.of(0)))));
    assertThat(response.errorCode()).isZero();
    return response.topics().getFirst().partitions().getFirst();
  }

  long offset(String group, String topic) {
    return committed(group, topic).committedOffset();
  }

  void setShareStart(WireClient side, String group, String topic, long offset) {
    var partition = new AlterShareGroupOffsetsRequestPartition().startOffset(offset);
    var its =
        new AlterShareGroupOffsetsRequestTopic().topicName(topic).partitions(List.of(partition));
    var request = new AlterShareGroupOffsetsRequest().groupId(group).topics(List.of(its));
    cluster.await(
        () -> {
          AlterShareGroupOffsetsResponse response = coordinator(side, group).ask(0, request);
          return response.errorCode() == 0
              && response.responses().getFirst().partitions().getFirst().errorCode() == 0;
        });
  }

  /** Returns the start offset of the group's first partition at the destination, or -1 for none. */
  long shareStart(String group) {
    var asked = new DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup();
    DescribeShareGroupOffsetsResponse response =
        coordinator(destination, group)
            .ask(
                0,
                new DescribeShareGroupOffsetsRequest()
                    .groups(List.of(asked.groupId(group).topics(null))));
    assertThat(response.groups().getFirst().errorCode()).isZero();
    return response.groups().getFirst().topics().stream()
        .mapToLong(it -> it.partitions().getFirst().startOffset())
        .findFirst()
        .orElse(-1);
  }

  /**
   * Parses text such as {@code ALLOW User:a READ TOPIC pay+}, where a trailing + marks a prefix.
   */
  static Acl acl(String text) {
    String[] words = text.split(" ", -1);
    return new Acl(
        new ResourcePattern(
            ResourceType.valueOf(words[3]), words[4].replace("+", ""), words[4].endsWith("+")),
        Principal.parse(words[1]),
        HostPattern.of("*"),
        Operation.valueOf(words[2]),
        words[0].equals("ALLOW"));
  }

  void addAcls(WireClient side, String... acls) {
    CreateAclsResponse response =
        side.ask(2, AclSync.creation(Stream.of(acls).map(LinkedClusters::acl).toList()));
    assertThat(response.results()).allMatch(it -> it.errorCode() == 0);
  }

  void revoke(String... acls) {
    DeleteAclsResponse response =
        source.ask(2, AclSync.deletion(Stream.of(acls).map(LinkedClusters::acl).toList()));
    assertThat(response.filterResults()).allMatch(it -> it.matchingAcls().size() == 1);
  }

  void assertListed(String... starts) {
    for (String start : starts) {
      assertThat(report().notCopied()).as(start).anyMatch(it -> it.startsWith(start));
    }
  }
}
