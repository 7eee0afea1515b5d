package io.barnabas.broker.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterClientQuotasRequest.EntityData;
import io.barnabas.protocol.message.AlterClientQuotasRequest.EntryData;
import io.barnabas.protocol.message.AlterClientQuotasRequest.OpData;
import io.barnabas.protocol.message.AlterClientQuotasResponse;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Has clients ask for more than their quotas. */
class QuotaTest {
  private final SimulatedBroker broker = SimulatedBroker.started(2);
  private final WireClient client = broker.connect();

  private void setQuota(String type, String name, String key, double value) {
    AlterClientQuotasResponse answer =
        client.ask(
            1,
            new AlterClientQuotasRequest()
                .entries(
                    List.of(
                        new EntryData()
                            .entity(List.of(new EntityData().entityType(type).entityName(name)))
                            .ops(List.of(new OpData().key(key).value(value))))));
    assertThat(answer.entries().getFirst().errorMessage()).isNull();
  }

  @Test
  void aProducerAboveItsQuotaIsToldToWaitAndWaits() {
    new Topics(client).create("orders", 1);
    setQuota("user", null, "producer_byte_rate", 100);

    ProduceResponse answer = produce(5000);
    assertThat(answer.throttleTimeMs()).isPositive();
    assertThat(answer.responses().getFirst().partitionResponses().getFirst().errorCode()).isZero();

    client.send(4, new ListGroupsRequest());
    broker.runForMs(answer.throttleTimeMs() - 100L);
    assertThat(client.hasAnswer()).isFalse();
    client.receive(4, new ListGroupsRequest());
  }

  @ParameterizedTest
  @CsvSource({"quota.window.num, 101", "quota.window.size.seconds, 10"})
  void aLongerWindowAllowsALargerBurst(String name, String value) {
    new Topics(client).create("orders", 1);
    setQuota("user", null, "producer_byte_rate", 100);
    broker.stop();
    broker.set(name, value).start();

    ProduceResponse answer =
        broker.connect().ask(9, Topics.request(-1, "orders", Map.of(0, Topics.batch(5000))));

    assertThat(answer.responses().getFirst().partitionResponses().getFirst().errorCode()).isZero();
    assertThat(answer.throttleTimeMs()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"User:admin, true", "User:ANONYMOUS, false"})
  void onlyANamedBrokerEscapesItsQuotaByTheProxysClientId(String superUser, boolean isThrottled) {
    new Topics(client).create("orders", 1);
    setQuota("user", null, "producer_byte_rate", 100);
    broker.stop();
    broker
        .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
        .set("allow.everyone.if.no.acl.found", "true")
        .set("super.users", superUser)
        .start();

    ProduceRequest request = Topics.request(-1, "orders", Map.of(0, Topics.batch(5000)));
    WireClient pretender = broker.connect();
    pretender.send(WireClient.frame(9, ListenerAccess.PROXY_CLIENT_ID, request));
    ProduceResponse answer = pretender.receive(9, request);

    assertThat(answer.throttleTimeMs() > 0).isEqualTo(isThrottled);
  }

  private ProduceResponse produce(int bytes) {
    return client.ask(9, Topics.request(-1, "orders", Map.of(0, Topics.batch(bytes))));
  }

  @Test
  void othersDoNotWait() {
    new Topics(client).create("orders", 1);
    setQuota("client-id", "another", "producer_byte_rate", 1);
    assertThat(produce(5000).throttleTimeMs()).isZero();
  }

  @Test
  void topicsAboveTheQuotaAreNotMade() {
    setQuota("user", "ANONYMOUS", "controller_mutation_rate", 1);
    CreateTopicsResponse answer =
        client.ask(
            7,
            new CreateTopicsRequest()
                .topics(List.of(topic("first", 15), topic("second", 1), topic("third", 1))));
    assertThat(answer.topics())
        .extracting(topic -> ErrorCode.forCode(topic.errorCode()))
        .containsExactly(
            ErrorCode.NONE,
            ErrorCode.THROTTLING_QUOTA_EXCEEDED,
            ErrorCode.THROTTLING_QUOTA_EXCEEDED);
    assertThat(answer.throttleTimeMs()).isEqualTo(4000);
  }

  @Test
  void mutationsHaveAWindowOfTheirOwn() {
    setQuota("user", "ANONYMOUS", "controller_mutation_rate", 1);
    broker.stop();
    broker
        .set("controller.quota.window.num", "2")
        .set("controller.quota.window.size.seconds", "3")
        .start();
    CreateTopicsResponse answer =
        broker
            .connect()
            .ask(
                7,
                new CreateTopicsRequest().topics(List.of(topic("first", 15), topic("second", 1))));
    assertThat(answer.throttleTimeMs()).isEqualTo(9000);
  }

  private static CreatableTopic topic(String name, int partitions) {
    return new CreatableTopic().name(name).numPartitions(partitions).replicationFactor((short) 1);
  }

  @Test
  void connectionsAboveTheQuotaAreClosedAfterAWhile() {
    setQuota("ip", null, "connection_creation_rate", 1);
    for (int i = 0; i < 10; i++) {
      MetadataResponse served = broker.connect().ask(9, new MetadataRequest());
      assertThat(served.brokers()).hasSize(1);
    }
    WireClient last = broker.connect();
    last.send(9, new MetadataRequest());
    last.awaitClosed();
  }
}
