package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeletedTopicTest {
  private final BackedUpNode node = new BackedUpNode();

  private Uuid createAndDelete(Map<String, String> configs) {
    Uuid id = node.topics.create("t", 2, configs);
    node.fill("t", 10);
    node.awaitMerge();
    node.put("t", "k", "v10");
    node.put("t", "k", "v11");
    node.awaitBackup();
    node.topics.delete("t");
    return id;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itComesBackWithItsIdConfigsAndOffsetsAndThenStays(boolean isTiered) {
    node.start();
    Map<String, String> configs = Map.of("remote.storage.enable", "" + isTiered);
    Uuid id = createAndDelete(configs);
    node.broker.crash();
    node.start().awaitBackup();

    var topic = node.prepare("t");
    assertThat(node.prepare("t")).isEqualTo(topic);
    assertThat(node.create(topic)).isEqualTo(ErrorCode.NONE);
    node.fill("t", 1);
    node.broker.runForMs(2 * BackedUpNode.GRACE_MS);

    assertThat(node.image.topics().find(id).partitions()).hasSize(2);
    assertThat(node.image.configs(ConfigResource.ofTopic("t"))).isEqualTo(configs);
    assertThat(node.keys("deleted/")).isEmpty();
    assertThat(node.create(topic.name("twin"))).isEqualTo(ErrorCode.INVALID_REQUEST);
    node.topics.delete("t");
    node.awaitBackup();
    node.create(node.prepare("t"));
    node.broker.crash();
    assertThat(node.start().read("t", 0)).hasSize(13).containsEntry(11L, "k=v11");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itsObjectsGoAfterTheGraceTimeDespiteRestarts(boolean isBackedUp) {
    node.broker
        .set("remote.backup.enable", "" + isBackedUp)
        .set("remote.log.manager.task.interval.ms", "500");
    node.start();
    createAndDelete(
        Map.of(
            "remote.storage.enable",
            "" + !isBackedUp,
            "index.interval.bytes",
            "0",
            "segment.index.bytes",
            "36"));
    List<String> keys = node.keys("topics/");
    node.broker.crash();
    node.start().broker.runForMs(BackedUpNode.GRACE_MS - 3_000);
    assertThat(node.keys("topics/")).isNotEmpty().containsAll(keys);

    node.broker.crash();
    node.start().awaitBackup();

    assertThat(node.keys("topics/")).isEmpty();
    assertThat(node.keys("deleted/")).isEmpty();
    assertThatThrownBy(() -> node.prepare("t")).hasMessageContaining("no deleted topic t");
  }

  @Test
  void ofTwoWithOneNameTheIdChoosesAndARestoreKeepsThePurgeAway() {
    node.broker.set("remote.deleted.topic.retention.ms", "" + 2 * BackedUpNode.GRACE_MS);
    node.start();
    Uuid first = createAndDelete(Map.of());
    Uuid second = createAndDelete(Map.of());
    node.awaitBackup();
    assertThatThrownBy(() -> node.prepare("t"))
        .hasMessageContainingAll(first.toString(), second.toString());

    var topic = node.prepare(first.toString());
    node.broker.runForMs(2 * BackedUpNode.GRACE_MS);
    node.create(topic);

    assertThat(node.read("t", 0)).hasSize(12);
    assertThat(node.keys("topics/t-" + second)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0,10000", "600000,100000"})
  void theLongerOfGraceTimeAndWindowCounts(String graceMs, int laterMs) {
    node.broker.set("remote.deleted.topic.retention.ms", graceMs);
    node.start();
    createAndDelete(Map.of());
    node.broker.runForMs(laterMs);

    node.create(node.prepare("t"));
    assertThat(node.read("t", 0)).hasSize(12);
  }

  @Test
  void aTopicThatWasCreatedAgainDoesNotPassForTheDeletedOne() {
    node.start();
    String id = createAndDelete(Map.of()).toString();
    node.topics.create("t", 1);
    node.awaitBackup();

    assertThatThrownBy(() -> node.prepare("t", Optional.of("old"))).hasMessageContaining(id);
    assertThatThrownBy(() -> node.prepare(id, Optional.of("__share_group_state")))
        .hasMessageContaining("internal topic");
    node.create(node.prepare(id, Optional.of("old")));
    assertThat(node.read("old", 0)).hasSize(12);
  }

  @Test
  void theRightToCreateTopicsIsNotEnough() {
    node.broker
        .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
        .set("allow.everyone.if.no.acl.found", "true");
    node.start();
    createAndDelete(Map.of());
    node.awaitBackup();
    var create =
        new CreateAclsRequest.AclCreation()
            .resourceType((byte) 4)
            .resourceName("kafka-cluster")
            .principal("User:*")
            .host("*")
            .operation((byte) 5)
            .permissionType((byte) 3);
    node.client.ask(2, new CreateAclsRequest().creations(List.of(create)));
    var topic = node.prepare("t");

    assertThat(node.create(topic)).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    assertThat(node.create(topic.unknownTaggedFields(List.of()))).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void aBackupNeedsAKeyAndABucket() {
    assertThatThrownBy(node.broker.set("remote.backup.key", "secret")::config)
        .hasMessageContaining("32 random bytes")
        .hasMessageNotContaining("secret");
    node.broker.unset("remote.storage.url");
    assertThatThrownBy(node.broker::config).hasMessageContaining("needs remote.storage.url");
  }
}
