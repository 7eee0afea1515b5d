package io.barnabas.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ResourceBudget;
import io.barnabas.metadata.acl.Requester;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreateDelegationTokenRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A controller with room for three entries of each kind. */
class MetadataLimitTest {
  private static final short OK = 0;
  private static final short REFUSED = ErrorCode.POLICY_VIOLATION.code();

  private final ControllerFixture cluster =
      new ControllerFixture(7, Map.of("delegation.token.secret.key", "secret"));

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
    var credential =
        new ScramCredentialUpsertion()
            .name(name)
            .mechanism((byte) 1)
            .iterations(4096)
            .salt(ByteBuffer.allocate(16))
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
    var resource =
        new AlterConfigsResource()
            .resourceType((byte) type)
            .resourceName(name)
            .configs(List.of(new AlterableConfig().name(key).value("50000")));
    var request = new IncrementalAlterConfigsRequest().resources(List.of(resource));
    return cluster
        .run(new Command.IncrementalAlterConfigs(request))
        .responses()
        .getFirst()
        .errorCode();
  }
}
