package io.barnabas.broker.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.ApiRow.Permission;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorCommand.Create;
import io.barnabas.protocol.mirror.MirrorCommand.Delete;
import io.barnabas.protocol.mirror.MirrorCommand.Failback;
import io.barnabas.protocol.mirror.MirrorOrigin;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class MirrorRequestsTest {
  private static final Create CREATE =
      new Create(
          Map.of(
              "bootstrap.servers",
              "127.0.0.1:1",
              "security.protocol",
              "SASL_PLAINTEXT",
              "sasl.mechanism",
              "PLAIN",
              "sasl.jaas.config",
              "PlainLoginModule required username=a password=s3cr3t;"));

  @ParameterizedTest
  @ValueSource(
      strings = {"org.apache.kafka.metadata.authorizer.StandardAuthorizer", "com.acme.Own"})
  void everyRequestNeedsRightsOnTheCluster(String authorizer) {
    TestBroker broker = new TestBroker(Map.of("authorizer.class.name", authorizer));
    var topic =
        new MirrorOrigin("old", Uuid.ZERO)
            .addTo(
                new CreateTopicsRequest.CreatableTopic()
                    .name("t")
                    .numPartitions(1)
                    .replicationFactor((short) 1));
    List<Message> requests =
        List.of(
            MirrorWire.describe(""),
            MirrorWire.request("old", new Delete()),
            MirrorWire.request("old", new Failback(List.of())),
            new CreateTopicsRequest().topics(List.of(topic)));
    Map.of(
            List.of(Operation.DESCRIBE),
            "----",
            List.of(Operation.DESCRIBE_CONFIGS),
            "+---",
            List.of(Operation.CLUSTER_ACTION),
            "+---",
            List.of(Operation.ALTER_CONFIGS),
            "+---",
            List.of(Operation.ALTER),
            "---+",
            List.of(Operation.ALTER, Operation.ALTER_CONFIGS),
            "++++")
        .forEach(
            (rights, expected) -> {
              broker.forget("t");
              broker.allow(List.of(new Permission(Operation.ALL, ResourceType.TOPIC)));
              broker.allow(
                  rights.stream().map(it -> new Permission(it, ResourceType.CLUSTER)).toList());
              assertThat(
                      requests.stream()
                          .map(
                              it ->
                                  ErrorCodes.in(broker.connect().ask(it.highestVersion(), it))
                                          .toString()
                                          .contains("AUTHORIZATION_FAILED")
                                      ? "-"
                                      : "+")
                          .collect(Collectors.joining()))
                  .as("%s", rights)
                  .isEqualTo(expected);
            });
  }

  @Test
  void noResponseOrWarningShowsASecret() {
    try (Warnings log = new Warnings()) {
      SimulatedBroker broker = SimulatedBroker.started(1);
      WireClient client = broker.connect();
      MirrorWire.check(client.ask(0, MirrorWire.request("old", CREATE)));
      broker.runForMs(40_000);
      assertThat(MirrorWire.description(client.ask(4, MirrorWire.describe("old"))).toString())
          .contains("sasl.jaas.config=[hidden]")
          .doesNotContain("s3cr3t");
      DescribeConfigsResponse defaults =
          client.ask(
              4,
              new DescribeConfigsRequest()
                  .resources(
                      List.of(
                          new DescribeConfigsRequest.DescribeConfigsResource()
                              .resourceType(ConfigResource.Type.BROKER.id())
                              .resourceName(""))));
      assertThat(defaults.results().getFirst().configs()).isEmpty();

      assertThat(log.with("s3cr3t")).isEmpty();
      assertThat(log.with(LinkSettings.STORED)).isEmpty();
    }
  }

  @Test
  void eachNodeOfAQuorumDescribesWhatItHasJustAcknowledged() {
    SimulatedQuorum quorum = SimulatedQuorum.ofVoters(1, 3);
    quorum.start(1, 2, 3);
    for (int round = 1; round <= 30; round++) {
      WireClient client = quorum.connect(1 + round % 3);
      MirrorWire.check(client.ask(1, MirrorWire.request("m" + round, CREATE)));
      assertThat(MirrorLink.all(quorum.image(1 + round % 3))).hasSize(round);
    }
    IntStream.of(1, 2, 3).forEach(quorum::kill);
    quorum.start(1, 2, 3);
    assertThat(MirrorWire.description(quorum.connect(2).ask(4, MirrorWire.describe(""))).links())
        .hasSize(30);
  }
}
