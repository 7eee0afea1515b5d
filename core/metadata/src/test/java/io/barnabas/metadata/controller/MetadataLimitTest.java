package io.barnabas.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.acl.Requester;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreateDelegationTokenRequest;
import io.barnabas.protocol.message.CreateDelegationTokenRequest.CreatableRenewers;
import io.barnabas.protocol.message.DeleteAclsRequest;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A controller with room for three entries of each kind, and 768 bytes of their text. */
class MetadataLimitTest {
  private static final short OK = 0;
  private static final short REFUSED = ErrorCode.POLICY_VIOLATION.code();
  private static final byte APPEND = 2;
  private static final String THROTTLED = "leader.replication.throttled.replicas";
  private static final String LONG = "x".repeat(400);

  private final ControllerFixture cluster =
      new ControllerFixture(
          7, Map.of("delegation.token.secret.key", "secret", "max.broker.partitions", "9"));

  @BeforeEach
  void shrink() {
    cluster.simulation.world.useBudget(new ResourceBudget(3 * 8192, 64 << 20, 1024, 1));
    cluster.crashAndReopen();
  }

  @Test
  void aclsOfOneRequestCountTogetherAndKnownOnesAreNoError() {
    assertThat(acls("a", "b", "c", "d", "a")).containsExactly(OK, OK, OK, REFUSED, OK);
    cluster.crashAndReopen();
    assertThat(acls("d", "b")).containsExactly(REFUSED, OK);
  }

  @Test
  void knownUsersStillChangeTheirPasswords() {
    assertThat(Stream.of("a", "b", "c", "d", "a").map(this::user))
        .containsExactly(OK, OK, OK, REFUSED, OK);
  }

  @Test
  void knownQuotasStillChangeAndRemovingOneMakesRoom() {
    assertThat(Stream.of("a", "b", "c", "d", "a").map(name -> quota(name, false)))
        .containsExactly(OK, OK, OK, REFUSED, OK);
    assertThat(List.of(quota("d", true), quota("a", true), quota("d", false))).containsOnly(OK);
  }

  @Test
  void groupsWithConfigsAreBounded() {
    assertThat(Stream.of("a", "b", "c", "d", "a").map(this::groupConfig))
        .containsExactly(OK, OK, OK, REFUSED, OK);
  }

  @Test
  void clientMetricsSubscriptionsAreBounded() {
    assertThat(Stream.of("a", "b", "c", "d", "a").map(it -> config(16, it, "interval.ms")))
        .containsExactly(OK, OK, OK, REFUSED, OK);
  }

  @Test
  void tokensAreBounded() {
    var command =
        new Command.CreateToken(
            new CreateDelegationTokenRequest(),
            Requester.of(Principal.parse("User:a"), InetAddress.getLoopbackAddress()));

    assertThat(Stream.generate(() -> cluster.run(command).errorCode()).limit(4))
        .containsExactly(OK, OK, OK, REFUSED);
  }

  @Test
  void longAclsLeaveRoomForFewerUntilTheyAreDeleted() {
    assertThat(acls("a" + LONG, "b" + LONG, "c")).containsExactly(OK, REFUSED, OK);
    cluster.crashAndReopen();
    assertThat(acls("b" + LONG)).containsExactly(REFUSED);

    var all =
        new DeleteAclsRequest.DeleteAclsFilter()
            .resourceTypeFilter((byte) 1)
            .resourceNameFilter(null)
            .patternTypeFilter((byte) 1)
            .principalFilter(null)
            .hostFilter(null)
            .operation((byte) 1)
            .permissionType((byte) 1);
    cluster.run(new Command.DeleteAcls(new DeleteAclsRequest().filters(List.of(all))));

    assertThat(acls("b" + LONG)).containsExactly(OK);
  }

  @Test
  void eachKindHasItsOwnRoomForText() {
    List<Function<String, Short>> kinds =
        List.of(
            this::user,
            name -> quota(name, false),
            this::groupConfig,
            name -> config(16, name, "interval.ms"));
    for (Function<String, Short> kind : kinds) {
      cluster.crashAndReopen();
      assertThat(Stream.of("a" + LONG, "b" + LONG, "a" + LONG).map(kind))
          .containsExactly(OK, REFUSED, OK);
    }
    assertThat(List.of(quota("a" + LONG, true), quota("b" + LONG, false))).containsOnly(OK);
    assertThat(Stream.of(LONG, LONG, "a").map(this::token)).containsExactly(OK, REFUSED, OK);
  }

  @Test
  void topicConfigsCountFromTheirCreationAndMayAlwaysShrink() {
    cluster.registerBrokers(1);
    String replicas = "0:1,".repeat(100) + "0:1";
    assertThat(Stream.of("a", "b", "__consumer_offsets").map(it -> topic(it, replicas)))
        .containsExactly(OK, REFUSED, OK);

    assertThat(config(2, "a", throttled("0:2").configOperation(APPEND))).isEqualTo(REFUSED);
    assertThat(config(2, "a", throttled("0:1"))).isEqualTo(OK);
    assertThat(topic("b", replicas)).isEqualTo(REFUSED);
    cluster.run(
        new Command.DeleteTopics(
            new DeleteTopicsRequest().topicNames(List.of("__consumer_offsets"))));
    assertThat(topic("b", replicas)).isEqualTo(OK);
  }

  /** An oversized record would fail the other commands in the same commit. */
  @Test
  void whatNoRecordCanHoldIsRefusedOnAnyHeap() {
    cluster.simulation.world.useBudget(ResourceBudget.DEFAULT);
    cluster.crashAndReopen();
    cluster.registerBrokers(1);
    assertThat(topic("a", "0:1,".repeat(8_191) + "0:1")).isEqualTo(OK);

    assertThat(config(2, "a", throttled("0:2").configOperation(APPEND)))
        .isEqualTo(ErrorCode.INVALID_CONFIG.code());
    assertThat(token("x".repeat(Short.MAX_VALUE))).isEqualTo(REFUSED);
    assertThat(user("a", 1 << 20)).isEqualTo(REFUSED);
  }

  private short token(String renewer) {
    var renewers = List.of(new CreatableRenewers().principalType("User").principalName(renewer));
    return cluster
        .run(
            new Command.CreateToken(
                new CreateDelegationTokenRequest().renewers(renewers),
                Requester.of(Principal.parse("User:a"), InetAddress.getLoopbackAddress())))
        .errorCode();
  }

  private short topic(String name, String throttledReplicas) {
    return cluster
        .create(ControllerFixture.topic(name, Map.of(THROTTLED, throttledReplicas)))
        .topics()
        .getFirst()
        .errorCode();
  }

  private static AlterableConfig throttled(String replicas) {
    return new AlterableConfig().name(THROTTLED).value(replicas);
  }

  private List<Short> acls(String... topics) {
    var creations =
        Stream.of(topics)
            .map(
                topic ->
                    new CreateAclsRequest.AclCreation()
                        .resourceType((byte) 2)
                        .resourceName(topic)
                        .principal("User:a")
                        .host("*")
                        .operation((byte) 3)
                        .permissionType((byte) 3))
            .toList();
    return cluster
        .run(new Command.CreateAcls(new CreateAclsRequest().creations(creations)))
        .results()
        .stream()
        .map(it -> it.errorCode())
        .toList();
  }

  private short user(String name) {
    return user(name, 16);
  }

  private short user(String name, int saltBytes) {
    var credential =
        new ScramCredentialUpsertion()
            .name(name)
            .mechanism((byte) 1)
            .iterations(4096)
            .salt(ByteBuffer.allocate(saltBytes))
            .saltedPassword(ByteBuffer.allocate(32));
    var request = new AlterUserScramCredentialsRequest().upsertions(List.of(credential));
    return cluster
        .run(new Command.AlterUserScramCredentials(request))
        .results()
        .getFirst()
        .errorCode();
  }

  private short quota(String user, boolean remove) {
    var entry =
        new AlterClientQuotasRequest.EntryData()
            .entity(
                List.of(
                    new AlterClientQuotasRequest.EntityData().entityType("user").entityName(user)))
            .ops(
                List.of(
                    new AlterClientQuotasRequest.OpData()
                        .key("producer_byte_rate")
                        .value(1000)
                        .remove(remove)));
    var request = new AlterClientQuotasRequest().entries(List.of(entry));
    return cluster.run(new Command.AlterClientQuotas(request)).entries().getFirst().errorCode();
  }

  private short groupConfig(String group) {
    return config(32, group, "consumer.session.timeout.ms");
  }

  private short config(int type, String name, String key) {
    return config(type, name, new AlterableConfig().name(key).value("50000"));
  }

  private short config(int type, String name, AlterableConfig change) {
    var resource =
        new AlterConfigsResource()
            .resourceType((byte) type)
            .resourceName(name)
            .configs(List.of(change));
    var request = new IncrementalAlterConfigsRequest().resources(List.of(resource));
    return cluster
        .run(new Command.IncrementalAlterConfigs(request))
        .responses()
        .getFirst()
        .errorCode();
  }
}
