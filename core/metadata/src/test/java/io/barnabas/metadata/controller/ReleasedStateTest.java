package io.barnabas.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.controller.node.ReplicaDirectories;
import io.barnabas.metadata.election.Remainder;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.RetentionHold;
import io.barnabas.metadata.image.SchemaIdGaps;
import io.barnabas.metadata.mirror.MirrorPlaceholder;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.metadata.TopicRecord;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Pins the cluster state entries that 0.4.0 to 0.7.0 added, and the tagged fields that their
 * brokers send to a controller. These must never change.
 */
class ReleasedStateTest {
  @Test
  void theCountOfDeletedSchemaTopics() {
    String name = "barnabas.state.schemas.deletions";
    assertThat(ClusterState.SCHEMA_DELETIONS.record(2))
        .isEqualTo(ConfigResource.ALL_BROKERS.record(name, "2"));
    assertThat(ClusterState.SCHEMA_DELETIONS.read(Map.of(name, "2"))).isEqualTo(2);
  }

  @Test
  void theSumOfTheSchemaIdGaps() {
    String name = "barnabas.state.schemas.id.gaps";
    assertThat(ClusterState.SCHEMA_ID_GAPS.record(2))
        .isEqualTo(ConfigResource.ALL_BROKERS.record(name, "2"));
    assertThat(ClusterState.SCHEMA_ID_GAPS.read(Map.of(name, "2"))).isEqualTo(2);
  }

  /** {@code ReleasedInterfacesTest} sees only the features that every broker registers with. */
  @Test
  void theFeaturesThatDescribeABrokersFiles() {
    assertThat(
            List.of(
                SchemaIdGaps.COPIED_FILES,
                FeatureRange.caseInsensitiveFiles(),
                FeatureRange.reservedFileNames()))
        .map(it -> it.name() + " " + it.lowest() + "-" + it.highest())
        .containsExactly(
            "barnabas.copied.files 0-1",
            "barnabas.case.insensitive.files 0-1",
            "barnabas.reserved.file.names 0-1");
  }

  @Test
  void theVersionOfTheState() {
    assertThat(ClusterState.VERSION.name()).isEqualTo("barnabas.state.version");
    assertThat(ClusterState.VERSION.read(Map.of())).isEqualTo(1);
  }

  @Test
  void aRetentionHold() {
    Map<String, String> configs =
        new HashMap<>(Map.of("retention.ms", "3", "retention.bytes", "4"));
    RetentionHold.addTo(configs, Map.of(), 1, 2);
    assertThat(configs).containsEntry("barnabas.state.restored", "1 2 3_4");
    assertThat(RetentionHold.of(imageOfTopicWith(configs), "t"))
        .isEqualTo(new RetentionHold(1, 2, "3_4"));
  }

  @Test
  void theGapsAndThePromotionOfAMirrorTopic() {
    ClusterImage image =
        imageOfTopicWith(
            Map.of(
                "barnabas.mirror.state", "east PROMOTED 1 AAAAAAAAAAEAAAAAAAAAAg 2 false source",
                "barnabas.mirror.gaps.3", "4 5 6",
                "barnabas.mirror.promoted.ms", "7"));
    MirrorTopic topic = MirrorTopic.of(image, "t").orElseThrow();
    assertThat(topic.gaps(3)).isEqualTo(new MirrorProgress.Gaps(4, 5, 6));
    assertThat(topic.promotedMs()).isEqualTo(7);
  }

  @Test
  void theSizeOfARestoredTopic() {
    var topic =
        new CreatableTopic()
            .unknownTaggedFields(
                List.of(
                    field(10_000, "0000000000000001000000000000000200000003"),
                    field(10_010, "0000000000000004")));
    assertThat(new RestoredTopic(new Uuid(1, 2), 3).addTo(new CreatableTopic(), 4))
        .isEqualTo(topic);
    assertThat(RestoredTopic.restoredBytes(topic)).isEqualTo(4);
  }

  @Test
  void theConditionOfADirectoryAssignment() {
    assertThat(ReplicaDirectories.ifSpare(Remainder.TWO)).isEqualTo(field(10_000, ""));
    assertThat(ReplicaDirectories.ifSpare(Remainder.MINIMUM)).isEqualTo(field(10_001, ""));
    assertThat(ReplicaDirectories.ifSpare(Remainder.ONE)).isEqualTo(field(10_002, ""));
  }

  @Test
  void thePlaceholderOfAMirrorTopic() {
    var topic = new CreatableTopic();
    MirrorPlaceholder.mark(topic, "east");
    assertThat(topic.unknownTaggedFields()).containsExactly(field(10_020, "65617374"));

    ClusterImage image = imageOfTopicWith(Map.of("barnabas.state.mirror.placeholder", "east"));
    assertThat(MirrorPlaceholder.isFor("east", image, "t")).isTrue();
  }

  private static ClusterImage imageOfTopicWith(Map<String, String> entries) {
    ImageDelta delta = new ImageDelta(ClusterImage.empty("cluster"));
    delta.replay(new TopicRecord().name("t").topicId(new Uuid(8, 9)));
    ConfigResource.ofTopic("t").changes(Map.of(), entries).forEach(delta::replay);
    return delta.apply();
  }

  private static RawTaggedField field(int tag, String hex) {
    return new RawTaggedField(tag, ByteBuffer.wrap(HexFormat.of().parseHex(hex)));
  }
}
