package io.barnabas.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.acl.Acl;
import io.barnabas.metadata.controller.node.FeatureUpdate;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterPartitionRequest;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.ControllerRegistrationRequest;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.UnregisterBrokerRequest;
import io.barnabas.protocol.message.UnregisterControllerRequest;
import io.barnabas.protocol.message.UpdateFeaturesRequest;
import io.barnabas.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.barnabas.protocol.message.UpdateFeaturesResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Features, and what nodes say of themselves. */
class NodeCommandsTest {
  private final ControllerFixture fixture = new ControllerFixture();

  private UpdateFeaturesResponse update(String name, int level, byte type) {
    return fixture.run(
        new Command.UpdateFeatures(
            new UpdateFeaturesRequest()
                .featureUpdates(
                    List.of(
                        new FeatureUpdateKey()
                            .feature(name)
                            .maxVersionLevel((short) level)
                            .upgradeType(type)))));
  }

  private void beAt(MetadataVersion release) {
    fixture.simulation.await(
        () -> fixture.store.append(1, List.copyOf(KnownFeature.recordsAt(release))));
  }

  private short registerBrokerOf(MetadataVersion release) {
    Command.RegisterBroker registration = ControllerFixture.registration(7);
    registration
        .request()
        .features(
            KnownFeature.recordsAt(release).stream()
                .map(
                    it ->
                        new BrokerRegistrationRequest.Feature()
                            .name(it.name())
                            .maxSupportedVersion(it.featureLevel()))
                .toList());
    return fixture.run(registration).errorCode();
  }

  @Test
  void aFeatureThatIsSwitchedOffStaysOff() {
    assertThat(update("group.version", 0, FeatureUpdate.SAFE_DOWNGRADE).errorCode()).isZero();
    fixture.crashAndReopen();
    assertThat(fixture.controller.image().features()).doesNotContainKey("group.version");
  }

  @Test
  void anOlderBrokerHoldsTheLevelBackAndCannotJoinAfterwards() {
    beAt(MetadataVersion.V4_3_IV0);
    assertThat(registerBrokerOf(MetadataVersion.V4_3_IV0)).isZero();
    assertThat(update("metadata.version", 33, FeatureUpdate.UPGRADE).errorMessage())
        .contains("broker 7 only has the levels 0 to 30");
    fixture.run(new Command.UnregisterBroker(new UnregisterBrokerRequest().brokerId(7)));
    assertThat(update("metadata.version", 33, FeatureUpdate.UPGRADE).errorCode()).isZero();
    assertThat(registerBrokerOf(MetadataVersion.V4_3_IV0))
        .isEqualTo(ErrorCode.UNSUPPORTED_VERSION.code());
  }

  @Test
  void aControllerHoldsALevelBackUntilItIsUnregistered() {
    update("group.version", 0, FeatureUpdate.SAFE_DOWNGRADE);
    fixture.run(
        new Command.RegisterController(new ControllerRegistrationRequest().controllerId(8)));
    fixture.simulation.await(() -> fixture.store.writeSnapshot(fixture.controller.image()));
    fixture.crashAndReopen();
    assertThat(update("group.version", 1, FeatureUpdate.UPGRADE).errorMessage())
        .contains("controller 8");
    var farewell =
        new Command.UnregisterController(new UnregisterControllerRequest().controllerId(8));
    assertThat(fixture.run(farewell).errorCode()).isZero();
    assertThat(fixture.run(farewell).errorCode())
        .isEqualTo(ErrorCode.CONTROLLER_ID_NOT_REGISTERED.code());
    assertThat(update("group.version", 1, FeatureUpdate.UPGRADE).errorCode()).isZero();
  }

  @Test
  void anEarlierLevelGetsNoRecordThatItDoesNotKnow() {
    beAt(MetadataVersion.V3_9_IV0);
    assertThat(update("eligible.leader.replicas.version", 1, FeatureUpdate.UPGRADE).errorMessage())
        .contains("4.0-IV1");
    fixture.registerBrokers(1);
    fixture.run(
        new Command.RegisterController(new ControllerRegistrationRequest().controllerId(8)));
    long offset = fixture.controller.image().offset();
    cordon(1);
    fixture.run(
        new Command.UnregisterController(new UnregisterControllerRequest().controllerId(8)));
    var network =
        new CreateAclsRequest.AclCreation()
            .resourceType((byte) 2)
            .resourceName("t")
            .principal("User:a")
            .host("10.0.0.0/8")
            .operation((byte) 2)
            .permissionType(Acl.ALLOW_ID);
    assertThat(
            fixture
                .run(new Command.CreateAcls(new CreateAclsRequest().creations(List.of(network))))
                .results()
                .getFirst()
                .errorMessage())
        .contains("4.4-IV1");
    assertThat(fixture.controller.image().offset()).isEqualTo(offset);
  }

  private void cordon(int id) {
    BrokerRegistration broker = fixture.controller.image().brokers().get(id);
    fixture.run(
        new Command.BrokerHeartbeat(
            ControllerFixture.heartbeat(id, broker.epoch()).cordonedLogDirs(broker.logDirs())));
  }

  @Test
  void aCordonedBrokerGetsNoNewReplicas() {
    fixture.registerBrokers(1, 2);
    cordon(1);
    fixture.create(ControllerFixture.topic("t", 4, 1));
    assertThat(fixture.controller.image().topics().find("t").partitions())
        .extracting(PartitionImage::leader)
        .containsOnly(2);
  }

  @Test
  void anEligibleReplicaStillLeadsAfterTheFeatureIsSwitchedOff() {
    fixture.registerBrokers(1, 2);
    fixture.create(ControllerFixture.topic("t", 1, 2));
    fixture
        .controller
        .image()
        .brokers()
        .forEach(
            (id, it) ->
                fixture.run(
                    new Command.BrokerHeartbeat(
                        ControllerFixture.heartbeat(id, it.epoch()).wantFence(true))));
    assertThat(
            update("eligible.leader.replicas.version", 0, FeatureUpdate.SAFE_DOWNGRADE).errorCode())
        .isZero();
    fixture.registerBrokers(1, 2);
    assertThat(fixture.controller.image().topics().find("t").partition(0).leader()).isEqualTo(2);
  }

  @Test
  void aBrokerThatMigratesFromZooKeeperIsNotRegistered() {
    Command.RegisterBroker registration = ControllerFixture.registration(1);
    registration.request().isMigratingZkBroker(true);

    assertThat(fixture.run(registration).errorCode())
        .isEqualTo(ErrorCode.BROKER_ID_NOT_REGISTERED.code());
    assertThat(fixture.controller.image().brokers()).isEmpty();
  }

  @Test
  void theFirstVersionsOfAlterPartitionNameTheTopic() {
    fixture.registerBrokers(1);
    fixture.create(ControllerFixture.topic("orders", 1, 1));
    var wish = new AlterPartitionRequest.PartitionData().newIsr(List.of(1));
    var topic = new AlterPartitionRequest.TopicData().topicName("orders").partitions(List.of(wish));
    long epoch = fixture.controller.image().brokers().get(1).epoch();
    var request = new AlterPartitionRequest().brokerId(1).brokerEpoch(epoch).topics(List.of(topic));

    var answer = fixture.run(new Command.AlterPartition(request)).topics().getFirst();

    assertThat(answer.topicName()).isEqualTo("orders");
    assertThat(answer.partitions().getFirst().errorCode()).isZero();
  }
}
