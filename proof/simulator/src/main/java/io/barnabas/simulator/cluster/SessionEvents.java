package io.barnabas.simulator.cluster;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.Outbound;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.DeleteAclsRequest;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.EndTxnRequest;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.simulated.SeededRandomness;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends random requests that change the results of fetches. Failures are ignored, because full
 * scans provide the expected results.
 */
final class SessionEvents {
  private static final Logger LOG = LoggerFactory.getLogger(SessionEvents.class);
  private static final int TIMEOUT_MS = 500;
  private static final int TRANSACTION_TIMEOUT_MS = 1_500;

  // Protocol codes for the fields of ACL requests.
  private static final byte ANY = 1;
  private static final byte TOPIC = 2;
  private static final byte LITERAL = 3;
  private static final byte WRITE = 4;
  private static final byte ALLOW = 3;

  private final ClusterClients clients;
  private final SimulatedCluster cluster;
  private final Mix mix;
  private final SeededRandomness chance;
  private final ClusterClients.Connections connections;
  private int transactions;

  SessionEvents(ClusterClients clients, SimulatedCluster cluster, Mix mix) {
    this.clients = clients;
    this.cluster = cluster;
    this.mix = mix;
    chance = clients.newChance();
    connections = clients.newConnections();
  }

  void causeAny() {
    String name = chance.oneOf(List.of("a", "b", "c"));
    TopicImage topic = cluster.image().topics().find(name);
    if (topic == null) {
      var created = mix.topic(name, 2, "retention.ms", chance.oneOf(List.of("-1", "2000")));
      send(anyBroker(), 7, new CreateTopicsRequest().topics(List.of(created)));
      return;
    }
    int index = chance.nextInt(topic.partitions().size());
    PartitionImage partition = topic.partitions().get(index);
    int leader = partition.leader() < 0 ? anyBroker() : partition.leader();
    switch (chance.nextInt(60)) {
      case 0 ->
          send(
              anyBroker(),
              5,
              new DeleteTopicsRequest().topicNames(List.of(name)).timeoutMs(TIMEOUT_MS));
      case 1 -> send(anyBroker(), 3, addPartition(topic));
      case 2, 3 -> revokeRead(name);
      case 4, 5 -> send(anyBroker(), 1, changeQuota());
      case 6, 7, 8 -> send(anyBroker(), 0, reassign(name, index));
      case 9, 10, 11 -> send(leader, 2, deleteRecords(name, index));
      case 12, 13, 14 ->
          send(anyBroker(), 2, Site.moveLog(name, index, chance.oneOf(mix.dataDirectories())));
      case 15, 16, 17, 18, 19, 20, 21, 22, 23, 24 -> transact(leader, name, index);
      default -> send(leader, 9, produce(name, index, new RecordBatchBuilder()));
    }
  }

  private int anyBroker() {
    return chance.oneOf(cluster.brokers()).id();
  }

  private void send(int broker, int version, Message request) {
    connections
        .to(broker)
        .ask(version, request, Message.class, it -> LOG.info("{} gives {}", request, it), () -> {});
  }

  /**
   * Writes one transactional record. The transaction is committed or aborted after a delay, or
   * times out.
   */
  private void transact(int leader, String name, int index) {
    String id = "transaction-" + transactions++;
    TopicImage states = cluster.image().topics().find(InternalTopics.TRANSACTIONS);
    int coordinator = states == null ? -1 : states.partitions().getFirst().leader();
    if (coordinator < 0) {
      send(anyBroker(), 3, new FindCoordinatorRequest().keyType((byte) 1).key(id));
      return;
    }
    Consumer<InitProducerIdResponse> write =
        producer -> {
          if (producer.errorCode() != 0) {
            return;
          }
          var batch =
              new RecordBatchBuilder()
                  .producer(producer.producerId(), producer.producerEpoch(), 0)
                  .transactional();
          send(leader, 12, produce(name, index, batch).transactionalId(id));
          var end =
              new EndTxnRequest()
                  .transactionalId(id)
                  .producerId(producer.producerId())
                  .producerEpoch(producer.producerEpoch())
                  .committed(chance.chance(500));
          clients.later(chance.nextLong(2_000_000_000), () -> send(coordinator, 5, end));
        };
    var init =
        new InitProducerIdRequest()
            .transactionalId(id)
            .transactionTimeoutMs(TRANSACTION_TIMEOUT_MS);
    connections.to(coordinator).ask(4, init, InitProducerIdResponse.class, write, () -> {});
  }

  private ProduceRequest produce(String name, int index, RecordBatchBuilder builder) {
    ByteBuffer batch =
        builder.add(clients.nowMs(), null, ByteBuffer.allocate(chance.nextInt(400))).build();
    var partition =
        new ProduceRequest.PartitionProduceData().index(index).records(Outbound.of(batch));
    var topic = new ProduceRequest.TopicProduceData().name(name).partitionData(List.of(partition));
    return new ProduceRequest().acks((short) 1).timeoutMs(TIMEOUT_MS).topicData(List.of(topic));
  }

  private static Message deleteRecords(String name, int index) {
    var partition =
        new DeleteRecordsRequest.DeleteRecordsPartition().partitionIndex(index).offset(-1);
    var topic =
        new DeleteRecordsRequest.DeleteRecordsTopic().name(name).partitions(List.of(partition));
    return new DeleteRecordsRequest().topics(List.of(topic));
  }

  private static Message addPartition(TopicImage topic) {
    var grown =
        new CreatePartitionsRequest.CreatePartitionsTopic()
            .name(topic.name())
            .count(topic.partitions().size() + 1)
            .assignments(null);
    return new CreatePartitionsRequest().timeoutMs(TIMEOUT_MS).topics(List.of(grown));
  }

  private Message reassign(String name, int index) {
    List<Integer> replicas = Stream.generate(this::anyBroker).limit(4).distinct().toList();
    var partition =
        new AlterPartitionReassignmentsRequest.ReassignablePartition()
            .partitionIndex(index)
            .replicas(replicas);
    var topic =
        new AlterPartitionReassignmentsRequest.ReassignableTopic()
            .name(name)
            .partitions(List.of(partition));
    return new AlterPartitionReassignmentsRequest().topics(List.of(topic));
  }

  private Message changeQuota() {
    var client =
        new AlterClientQuotasRequest.EntityData()
            .entityType("client-id")
            .entityName(SessionWitness.CLIENT_ID);
    var rate =
        new AlterClientQuotasRequest.OpData()
            .key("consumer_byte_rate")
            .value(chance.oneOf(List.of(1_000, 3_000)))
            .remove(chance.chance(600));
    var entry = new AlterClientQuotasRequest.EntryData().entity(List.of(client)).ops(List.of(rate));
    return new AlterClientQuotasRequest().entries(List.of(entry));
  }

  /**
   * Temporarily revokes Read by adding a Write ACL: a topic with any ACL allows only the listed
   * operations.
   */
  private void revokeRead(String name) {
    var acl =
        new CreateAclsRequest.AclCreation()
            .resourceType(TOPIC)
            .resourceName(name)
            .resourcePatternType(LITERAL)
            .principal("User:*")
            .host("*")
            .operation(WRITE)
            .permissionType(ALLOW);
    send(anyBroker(), 3, new CreateAclsRequest().creations(List.of(acl)));
    var all =
        new DeleteAclsRequest.DeleteAclsFilter()
            .resourceTypeFilter(TOPIC)
            .resourceNameFilter(null)
            .patternTypeFilter(ANY)
            .principalFilter(null)
            .hostFilter(null)
            .operation(ANY)
            .permissionType(ANY);
    clients.later(
        chance.nextLong(800_000_000),
        () -> send(anyBroker(), 3, new DeleteAclsRequest().filters(List.of(all))));
  }
}
