package io.barnabas.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.UnregisterBrokerRequest;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A cluster never has both a setting and a broker that would ignore it: whichever comes second is
 * rejected.
 */
class FeatureSupportTest {
  private final ControllerFixture cluster = new ControllerFixture();

  private ErrorCode register(int id, FeatureRange... more) {
    var command = ControllerFixture.registration(id);
    command
        .request()
        .features(
            Stream.concat(FeatureRange.ofThisRelease().stream(), Stream.of(more))
                .map(
                    it ->
                        new BrokerRegistrationRequest.Feature()
                            .name(it.name())
                            .minSupportedVersion(it.lowest())
                            .maxSupportedVersion(it.highest()))
                .toList());
    var response = cluster.run(command);
    cluster.run(
        new Command.BrokerHeartbeat(ControllerFixture.heartbeat(id, response.brokerEpoch())));
    return ErrorCode.forCode(response.errorCode());
  }

  private String set(String name) {
    if (!name.startsWith("Group:")) {
      return cluster
          .create(ControllerFixture.topic("t", Map.of(name, "true")))
          .topics()
          .getFirst()
          .errorMessage();
    }
    var denial =
        new CreateAclsRequest.AclCreation()
            .principal(name)
            .host("*")
            .operation(Operation.READ.id())
            .permissionType(Acl.DENY_ID)
            .resourceType(ResourceType.TOPIC.id())
            .resourceName("t")
            .resourcePatternType(ResourcePattern.LITERAL_ID);
    return cluster
        .run(new Command.CreateAcls(new CreateAclsRequest().creations(List.of(denial))))
        .results()
        .getFirst()
        .errorMessage();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Group:interns", "confluent.key.schema.validation", "schedule.target"})
  void anOlderBrokerAndTheSettingExcludeEachOther(String name) {
    register(
        1, FeatureRange.groupAcls(), FeatureRange.schemaValidation(), FeatureRange.scheduling());
    cluster.create(ControllerFixture.topic("_schemas", 1, 1));
    assertThat(register(2)).isEqualTo(ErrorCode.NONE);
    assertThat(set(name)).contains("The nodes [2] would ignore");
    cluster.run(new Command.UnregisterBroker(new UnregisterBrokerRequest().brokerId(2)));
    assertThat(set(name)).isNullOrEmpty();
    assertThat(register(2)).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
  }
}
