package io.barnabas.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.quota.QuotaEntity;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDifference;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.image.TopicsImage;
import io.barnabas.protocol.metadata.FeatureLevelRecord;
import io.barnabas.protocol.metadata.PartitionRecord;
import io.barnabas.zookeeper.session.Znodes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A controller meets what Kafka, its tools and people leave in ZooKeeper. */
class ParticipantTest {
  private static final String ORDERS = "/brokers/topics/orders";

  private final MemoryEnsemble ensemble = new MemoryEnsemble();
  private final MemoryEnsemble.Client tool = ensemble.connect();
  private final SteppedBroker first = new SteppedBroker(ensemble, 0, 1);
  private final SteppedBroker second = new SteppedBroker(ensemble, 1, 1);

  @BeforeEach
  void lead() {
    first.review();
    first.admitBrokers();
    first.submit(Wishes.create("orders", 1, 2));
    first.review();
  }

  private ClusterImage image() {
    return first.controller().image();
  }

  private ClusterImage successorsImage() {
    tool.deleteAll("/controller");
    second.review();
    return second.controller().image();
  }

  @Test
  void ofTwoThatThinkTheyLeadOnlyTheLaterWrites() {
    successorsImage();
    assertThat(List.of(first, second)).allMatch(it -> it.controller().isLeading());
    assertThat(first.submit(Wishes.create("stale", 1, 1))).isFalse();
    assertThat(tool.read("/brokers/topics/stale")).isEmpty();
    assertThat(second.submit(Wishes.create("fresh", 1, 1))).isTrue();
  }

  @Test
  void onlyTheLaterOfTwoConfirmsALeaderThatProposesItsIsrUnchanged() {
    Command<?> unchanged = Wishes.catchUp(image(), image().topics().find("orders"));
    assertThat(first.submit(unchanged)).isTrue();

    successorsImage();

    assertThat(first.submit(unchanged)).isFalse();
  }

  @Test
  void whatAToolHasJustWrittenIsNotOverwritten() {
    tool.put("/config/topics/orders", "{'version':1,'config':{'retention.ms':'5'}}");
    assertThat(
            first.submit(Wishes.configure(ConfigResource.ofTopic("orders"), "retention.ms", "6")))
        .isFalse();
    first.review();
    assertThat(image().configs(ConfigResource.ofTopic("orders")))
        .containsEntry("retention.ms", "5");
  }

  @Test
  void aTopicKeepsItsIdWhenAnOldToolDropsIt() {
    tool.put(ORDERS, "{'version':1,'partitions':{'0':[0,1,2],'1':[2,0]}}");
    TopicImage widened = successorsImage().topics().find(image().topics().find("orders").id());
    assertThat(widened.partition(1).leader()).isEqualTo(2);
  }

  @Test
  void aTopicWhoseZnodesAreDeletedByHandIsWrittenAnew() {
    TopicsImage before = image().topics();
    tool.deleteAll(ORDERS);
    first.review();
    assertThat(successorsImage().topics()).isEqualTo(before);
  }

  @Test
  void nonsenseHarmsNothingElse() {
    tool.put("/brokers/topics/broken", "{'partitions':{'1':[0]}}");
    tool.put("/admin/reassign_partitions", "please");
    tool.put("/isr_change_notification/isr_change_0000000001", "?");
    first.review();
    assertThat(
            tool.read(
                List.of(
                    "/admin/reassign_partitions", "/isr_change_notification/isr_change_0000000001"),
                _ -> false))
        .isEmpty();
    assertThat(successorsImage().topics().all())
        .extracting(TopicImage::name)
        .containsExactly("orders");
  }

  @Test
  void configsThatCantBeReadAreNotTakenForNone() {
    tool.put("/config/topics/orders", "{'version':1,");
    first.review();
    assertThat(image().configs(ConfigResource.ofTopic("orders")))
        .containsEntry("retention.ms", "-1");
    assertThatThrownBy(this::successorsImage)
        .hasMessageContainingAll("/config/topics/orders", "not valid JSON", "correct it");
  }

  @Test
  void nobodyLeadsOnAZooKeeperThatHasLostItsData() {
    List.of("/cluster", "/brokers").forEach(tool::deleteAll);
    assertThatThrownBy(this::successorsImage).hasMessageContaining("no longer has cluster castle");
  }

  @Test
  void whatZooKeeperCantHoldIsRefusedAndTheControllerGoesOn() {
    assertThatThrownBy(
            () ->
                first.submit(
                    Wishes.configure(
                        ConfigResource.ofGroup(".."), "consumer.session.timeout.ms", "50000")))
        .hasMessageContaining("allows no znode");
    assertThatThrownBy(
            () ->
                first.submit(
                    Wishes.configure(
                        ConfigResource.ofBroker(0),
                        "listener.name.ssl.ssl.key.password",
                        "secret")))
        .hasMessageContaining("server.properties");
    assertThat(first.submit(Wishes.create("next", 1, 1))).isTrue();
  }

  @Test
  void aWriteThatBreaksOffAnywhereLeavesAWholeTopicOrNone() {
    for (int messages = 0; messages < 5; messages++) {
      first.session().loseAfter(messages);
      assertThat(first.submit(Wishes.create("large", 1_500, 1))).isFalse();
      first.review();
      assertThat(
              Optional.ofNullable(image().topics().find("large"))
                  .map(it -> it.partitions().size())
                  .orElse(0))
          .isEqualTo(messages == 0 ? 0 : 1_500);
      first.session().loseAfter(1);
      first.submit(Wishes.delete("large"));
      first.review();
      assertThat(tool.read("/brokers/topics/large")).isEmpty();
    }
  }

  @Test
  void allThatKafkaKeepsOfClientsMovesOutAndIn() {
    tool.put(
        "/config/users/CN%3Dk%20a/clients/<default>",
        "{'version':1,'config':{'request_percentage':'1.5'}}");
    tool.put(
        "/config/users/olga",
        "{'version':1,'config':{'SCRAM-SHA-512':'salt=AQ==,stored_key=Ag==,server_key=Aw==,iterations=4096'}}");
    tool.put("/config/clients/till", "{'version':1,'config':{'producer_byte_rate':'1024'}}");
    tool.put(
        "/kafka-acl/Group/a/b",
        "{'version':1,'acls':[{'principal':'User:olga','permissionType':'Deny','operation':'Read','host':'*'}]}");
    tool.put(
        "/delegation_token/tokens/t",
        "{'version':1,'owner':'User%3Aolga','renewers':['User%3Ak'],'issueTimestamp':1,'maxTimestamp':3,'expiryTimestamp':2,'tokenId':'t'}");
    ClusterImage moved = moveOut();
    assertThat(moved.quotas().byEntity())
        .containsOnlyKeys(new QuotaEntity("CN=k a", "", null), new QuotaEntity(null, "till", null));
    assertThat(List.of(moved.users().byName(), moved.acls().byId(), moved.tokens()))
        .allMatch(it -> it.size() == 1);
    assertThat(moveOut()).isEqualTo(moved);
    assertThatThrownBy(second::review).hasMessageContaining("has left ZooKeeper");

    assertThat(moveIn(new MetadataMove.Copy(0, moved, 7, Set.of(0, 1, 2)))).isFalse();
    assertThatThrownBy(second::review).hasMessageContaining("on their way");
    assertThat(
            moveIn(
                new MetadataMove.Copy(
                    1, ClusterImage.empty(SteppedBroker.CLUSTER), 6, Set.of(0, 1, 2))))
        .isTrue();
    assertThat(ImageDifference.records(moved, successorsImage()))
        .hasOnlyElementsOfTypes(FeatureLevelRecord.class, PartitionRecord.class);
  }

  @Test
  void whatKafkasOwnMigrationHasLeftIsNotTakenForCurrent() {
    assertThatThrownBy(() -> moveIn(new MetadataMove.Copy(0, image(), 1, Set.of(0))))
        .hasMessageContaining("name a new chroot");
  }

  private ClusterImage moveOut() {
    first.session().close();
    try (Znodes znodes = ensemble.connect()) {
      return new MetadataMove(znodes, SteppedBroker.CLUSTER).out(SteppedBroker.config(0));
    }
  }

  private boolean moveIn(MetadataMove.Copy copy) {
    try (Znodes znodes = ensemble.connect()) {
      return new MetadataMove(znodes, SteppedBroker.CLUSTER).in(copy);
    }
  }
}
