package io.barnabas.broker.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.barnabas.protocol.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.barnabas.protocol.message.UnregisterBrokerRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AuditedChangesTest {
  private final TestBroker broker = new TestBroker();
  private final TestClient client = broker.connect();

  @BeforeEach
  void createTopic() {
    broker.createTopic("a.b");
  }

  private void send(Message request) {
    Message _ = client.ask(request.highestVersion(), request);
  }

  private static CreateTopicsRequest creation(String... names) {
    return new CreateTopicsRequest()
        .topics(
            Stream.of(names)
                .map(
                    it ->
                        new CreatableTopic().name(it).numPartitions(1).replicationFactor((short) 1))
                .toList());
  }

  private static IncrementalAlterConfigsRequest retention(String value) {
    return new IncrementalAlterConfigsRequest()
        .resources(
            List.of(
                new AlterConfigsResource()
                    .resourceType(ConfigResource.Type.TOPIC.id())
                    .resourceName("a.b")
                    .configs(List.of(new AlterableConfig().name("retention.ms").value(value)))));
  }

  private static DeleteRecordsRequest deletion(Integer... partitions) {
    return new DeleteRecordsRequest()
        .topics(
            List.of(
                new DeleteRecordsTopic()
                    .name("a.b")
                    .partitions(
                        Stream.of(partitions)
                            .map(it -> new DeleteRecordsPartition().partitionIndex(it))
                            .toList())));
  }

  private static MetadataRequest autoCreation(String name) {
    return new MetadataRequest().topics(List.of(new MetadataRequestTopic().name(name)));
  }

  private static AlterClientQuotasRequest quota(String key) {
    return new AlterClientQuotasRequest()
        .entries(
            List.of(
                new AlterClientQuotasRequest.EntryData()
                    .entity(
                        List.of(
                            new AlterClientQuotasRequest.EntityData()
                                .entityType("user")
                                .entityName("ann")))
                    .ops(List.of(new AlterClientQuotasRequest.OpData().key(key).value(1000)))));
  }

  @Test
  void aChangeThatFailsOrIsOnlyValidatedIsNotAudited() {
    send(creation("a.b"));
    send(creation("new").validateOnly(true));
    send(autoCreation("a_b"));
    send(retention("soon"));
    send(retention("1").validateOnly(true));
    send(quota("unknown"));
    send(quota("producer_byte_rate").validateOnly(true));
    send(deletion(7));
    send(new DeleteTopicsRequest().topics(List.of(new DeleteTopicState().name("none"))));
    send(new CreatePartitionsRequest().topics(List.of(new CreatePartitionsTopic().name("a.b"))));
    send(new ElectLeadersRequest().topicPartitions(null));
    send(new UnregisterBrokerRequest().brokerId(77));
    send(
        new AlterPartitionReassignmentsRequest()
            .topics(
                List.of(
                    new ReassignableTopic()
                        .name("a.b")
                        .partitions(List.of(new ReassignablePartition().replicas(List.of(77)))))));
    assertThat(broker.auditedChanges()).isEmpty();
  }

  @Test
  void eachResourceOfARequestHasItsOwnOutcome() {
    send(creation("a.b", "new"));
    send(autoCreation("auto"));
    send(retention("1"));
    send(quota("producer_byte_rate"));
    send(deletion(0, 7));
    DeleteTopicState byId =
        new DeleteTopicState().topicId(broker.image().topics().find("new").id());
    send(new DeleteTopicsRequest().topics(List.of(byId)));
    assertThat(broker.auditedChanges())
        .containsExactly(
            "CREATE TOPIC new (CreateTopics)",
            "CREATE TOPIC auto (Metadata)",
            "ALTER_CONFIGS TOPIC a.b: set retention.ms (IncrementalAlterConfigs)",
            "ALTER_CONFIGS CLUSTER kafka-cluster: set producer_byte_rate of user ann (AlterClientQuotas)",
            "DELETE TOPIC a.b: the records of partition 0 below offset 0, partition 7 below offset 0, in part (DeleteRecords)",
            "DELETE TOPIC new (DeleteTopics)");
  }

  @Test
  void aChangeThatTheControllerDidNotConfirmIsMarked() {
    broker.stopController();
    send(creation("new"));
    assertThat(broker.auditedChanges())
        .containsExactly("CREATE TOPIC new, unconfirmed (CreateTopics)");
  }

  @Test
  void eachChangeHasALineThatSaysWhatItDid() {
    var password =
        new AlterUserScramCredentialsRequest.ScramCredentialUpsertion()
            .name("ann")
            .mechanism((byte) 2)
            .iterations(4096)
            .salt(ByteBuffer.allocate(16))
            .saltedPassword(ByteBuffer.allocate(64));
    var unknown = new AlterUserScramCredentialsRequest.ScramCredentialDeletion().name("bob");
    AlterClientQuotasRequest removal = quota("producer_byte_rate");
    removal.entries().getFirst().ops().getFirst().remove(true);
    IncrementalAlterConfigsRequest reset = retention("");
    reset.resources().getFirst().configs().getFirst().configOperation((byte) 1);

    send(new AlterUserScramCredentialsRequest().upsertions(List.of(password)));
    send(
        new AlterUserScramCredentialsRequest()
            .upsertions(List.of(password))
            .deletions(List.of(unknown.mechanism((byte) 2))));
    send(removal);
    send(reset);

    String set =
        "ALTER CLUSTER kafka-cluster: set the SCRAM-SHA-512 password of ann (AlterUserScramCredentials)";
    assertThat(broker.auditedChanges())
        .containsExactly(
            set,
            set,
            "ALTER_CONFIGS CLUSTER kafka-cluster: delete producer_byte_rate of user ann (AlterClientQuotas)",
            "ALTER_CONFIGS TOPIC a.b: delete retention.ms (IncrementalAlterConfigs)");
  }
}
