package io.barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterClientQuotasRequest.EntityData;
import io.barnabas.protocol.message.AlterClientQuotasRequest.EntryData;
import io.barnabas.protocol.message.AlterClientQuotasRequest.OpData;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorProgress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TopicSyncTest {
  @Test
  void aLinkWhoseSourceIsDownKeepsFailingUntilItIsFailedOver() {
    var both = new LinkedClusters();
    both.create("t", 1);
    both.link("t");
    both.killSource();
    both.passMs(70_000);
    assertThat(both.cluster.troubledTasks(1)).containsExactly("mirror link sync");
    both.change(MirrorCommand.Action.FAILOVER);
    both.awaitPromoted("t");
    both.passMs(40_000);
    assertThat(both.cluster.troubledTasks(1)).isEmpty();
  }

  @Test
  void newTopicsPartitionsAndEffectiveSettingsAreFollowed() {
    var both =
        new LinkedClusters(Map.of("log.retention.ms", "-1"), Map.of("message.max.bytes", "5000"));
    both.link("t.*");
    both.create("t", 1);
    both.create("other", 0);
    both.configure("t", "segment.ms", "77777");
    both.settle();
    assertThat(both.image().topics().find("other")).isNull();
    assertThat(both.configs("t"))
        .isEqualTo(
            Map.of(
                "retention.ms",
                "-1",
                "retention.bytes",
                "-1",
                "cleanup.policy",
                "delete",
                "max.message.bytes",
                "1048588",
                "segment.ms",
                "77777"));

    both.configure("t", "segment.ms", null);
    both.source.ask(
        2,
        new CreatePartitionsRequest()
            .topics(List.of(new CreatePartitionsTopic().name("t").count(3).assignments(null))));
    both.settle();
    assertThat(both.configs("t")).doesNotContainKey("segment.ms");
    assertThat(both.mirror("t").partitions()).hasSize(3).allMatch(it -> it.hasBegun());
    long offset = both.image().offset();
    both.settle();
    assertThat(both.image().offset()).as("an idle link writes nothing").isEqualTo(offset);
    assertThat(both.report().notCopied()).isEmpty();
  }

  @Test
  void withAConsumersRightsAMirrorKeepsEverythingAndIsCutOver() {
    Map<String, String> hasty = new HashMap<>(LinkedClusters.AUTHORIZER);
    hasty.putAll(
        Map.of(
            "log.retention.ms", "1", "log.retention.bytes", "1", "log.cleanup.policy", "compact"));
    var both = new LinkedClusters(LinkedClusters.AUTHORIZER, hasty);
    both.create("t", 3);
    both.commit(both.source, "g", "t", 2);
    both.addAcls(
        both.source,
        "ALLOW User:* READ TOPIC t",
        "ALLOW User:* READ GROUP g",
        "ALLOW User:x ALL TOPIC *",
        "ALLOW User:x ALL GROUP *",
        "ALLOW User:x ALL CLUSTER kafka-cluster");
    both.link("t,hidden", "mirror.acls.enable=true", "mirror.groups.include=.*,closed");
    both.assertListed("group closed:");
    assertThat(both.differences()).anyMatch(it -> it.startsWith("LASTING group closed"));
    both.command(new MirrorCommand.Alter(Map.of(), List.of("mirror.groups.include")));
    both.change(MirrorCommand.Action.CUTOVER);
    both.awaitPromoted("t");
    both.settle();

    assertThat(both.configs("t"))
        .isEqualTo(
            Map.of("retention.ms", "-1", "retention.bytes", "-1", "cleanup.policy", "delete"));
    assertThat(both.offset("g", "t")).isEqualTo(2);
    assertThat(both.report().problem()).isEmpty();
    both.assertListed("settings t:", "topic hidden:", "groups:", "acls:", "users:", "quotas:");
  }

  @Test
  void whatIsNotCopiedIsListed() {
    var both = new LinkedClusters();
    List.of("t", "taken", "_schemas", "__vendor").forEach(it -> both.create(it, 1));
    new Topics(both.destination).create("taken", 1);
    both.configure("t", "unclean.leader.election.enable", "true");
    both.source.ask(
        0,
        new AlterUserScramCredentialsRequest()
            .upsertions(
                List.of(
                    new ScramCredentialUpsertion()
                        .name("ann")
                        .mechanism((byte) 1)
                        .iterations(4096)
                        .salt(ByteBuffer.allocate(16))
                        .saltedPassword(ByteBuffer.allocate(32)))));
    both.source.ask(
        1,
        new AlterClientQuotasRequest()
            .entries(
                List.of(
                    new EntryData()
                        .entity(List.of(new EntityData().entityType("user").entityName("ann")))
                        .ops(List.of(new OpData().key("producer_byte_rate").value(1000))))));
    var join =
        new ShareGroupHeartbeatRequest()
            .groupId("queue")
            .memberId("m")
            .subscribedTopicNames(List.of("t"));
    both.cluster.await(
        () ->
            both.coordinator(both.source, "queue")
                    .<ShareGroupHeartbeatResponse>ask(1, join)
                    .errorCode()
                == 0);
    both.passMs(1_000); // lets the new offsets topic's other coordinators load
    both.link(".*,typo", "mirror.schemas.enable=false");

    assertThat(MirrorTopic.all(both.image())).extracting(MirrorTopic::name).containsExactly("t");
    assertThat(both.report().notCopied())
        .map(it -> it.substring(0, it.indexOf(':')))
        .containsExactlyInAnyOrder(
            "topic taken",
            "topic typo",
            "topic _schemas",
            "topic __vendor",
            "setting t",
            "user ann",
            "quota user=ann",
            "share group queue");
  }

  @Test
  void theSettingsOfAnOldKafkaAreTranslatedOrListed() {
    var described =
        new DescribeConfigsResult()
            .resourceName("t")
            .configs(
                Stream.of(
                        "cleanup.policy=compact",
                        "retention.ms=-5",
                        "retention.bytes=9",
                        "segment.bytes=100",
                        "message.timestamp.difference.max.ms=7",
                        "min.insync.replicas=2",
                        "vendor.tier=on",
                        "message.format.version=0.10.2")
                    .map(it -> it.split("=", 2))
                    .map(
                        it ->
                            new DescribeConfigsResourceResult()
                                .name(it[0])
                                .value(it[1])
                                .configSource((byte) 1))
                    .toList());
    var settings = new CopiedSettings(new SimulatedBroker(1).config());

    assertThat(settings.of(described, Map.of(), 3).overrides())
        .isEqualTo(
            Map.of(
                "cleanup.policy",
                "compact",
                "retention.ms",
                "-1",
                "retention.bytes",
                "9",
                "message.timestamp.before.max.ms",
                "7",
                "message.timestamp.after.max.ms",
                "7",
                "min.insync.replicas",
                "2"));
    assertThat(settings.of(described, Map.of(), 1).notCopied())
        .extracting(Note::name)
        .containsExactly(
            "t: message.format.version=0.10.2",
            "t: min.insync.replicas=2",
            "t: segment.bytes=100",
            "t: vendor.tier=on");
  }

  @Test
  void recordsThatTheSourceDeletedUncopiedAreNamedAfterElectionsAndThePromotion() {
    var both = new LinkedClusters();
    both.create("t", 2);
    both.link("t");
    both.change(MirrorCommand.Action.PAUSE);
    both.settle();
    both.produce("t", 3);
    new Topics(both.source).deleteRecords("t", 4);
    both.change(MirrorCommand.Action.RESUME);
    both.cluster.await(() -> both.progress().getFirst().highWatermark() == 5);
    both.restartBrokers();
    both.settle();

    String gap =
        "REMARK partition t-0: the source deleted 2 offsets before they were copied, last 2 to 3";
    assertThat(both.differences()).containsExactly(gap);
    assertThat(both.progress())
        .extracting(MirrorProgress::gaps)
        .containsExactly(new MirrorProgress.Gaps(2, 2, 4));
    both.change(MirrorCommand.Action.CUTOVER);
    both.awaitPromoted("t");
    assertThat(both.differences()).containsExactly(gap);
  }
}
