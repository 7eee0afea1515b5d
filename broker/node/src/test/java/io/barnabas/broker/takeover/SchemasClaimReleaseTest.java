package io.barnabas.broker.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.config.acl.SchemasClaim;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.BrokerRegistrationResponse;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SchemasClaimReleaseTest {
  private static final int KAFKA = 7;
  private static final long SECOND_NS = 1_000_000_000;

  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private ClusterImage image;

  @Test
  void theClaimIsDeletedOnceAKafkaBrokerIsUnfenced() {
    Map<String, String> secured =
        Map.of(
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users",
            "User:ANONYMOUS");
    cluster.stop(SimulatedCluster.CONTROLLER);
    cluster.start(SimulatedCluster.CONTROLLER, secured);
    cluster.await(cluster.begin(1, secured)).follow(it -> image = it);
    cluster
        .connect(1)
        .ask(3, new CreateAclsRequest().creations(List.of(SchemasClaim.ACL.toCreation())));
    WireClient controller = new WireClient(cluster.world(), SimulatedCluster.CONTROLLER_PORT);
    BrokerRegistrationResponse registered = controller.ask(3, registration());
    cluster.world().runFor(SECOND_NS);
    assertThat(image.acls().contains(SchemasClaim.ACL)).isTrue();

    controller.ask(
        1,
        new BrokerHeartbeatRequest()
            .brokerId(KAFKA)
            .brokerEpoch(registered.brokerEpoch())
            .currentMetadataOffset(Long.MAX_VALUE));
    cluster.world().runFor(SECOND_NS);

    assertThat(image.acls().byId()).isEmpty();
  }

  private BrokerRegistrationRequest registration() {
    return new BrokerRegistrationRequest()
        .brokerId(KAFKA)
        .clusterId(image.clusterId())
        .incarnationId(new Uuid(1, KAFKA))
        .features(
            KnownFeature.finalized().stream()
                .map(
                    it ->
                        new BrokerRegistrationRequest.Feature()
                            .name(it.featureName())
                            .maxSupportedVersion(it.highestLevel()))
                .toList())
        .listeners(
            List.of(
                new BrokerRegistrationRequest.Listener()
                    .name("PLAINTEXT")
                    .host("127.0.0.1")
                    .port(SimulatedCluster.port(KAFKA))));
  }
}
