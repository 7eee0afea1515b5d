package io.barnabas.coordinator.group.offset;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.coordinator.share.state.StateBatch;
import io.barnabas.protocol.coordinator.OffsetCommitValue;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Pins the tagged fields that the coordinators of 0.4.0 add to Kafka's requests and records. These
 * bytes must never change.
 */
class ReleasedTaggedFieldsTest {
  @Test
  void theCommitOfALink() {
    var request =
        new OffsetCommitRequest()
            .unknownTaggedFields(List.of(field(10_000, "65617374"), field(10_001, "")));
    assertThat(OffsetCopies.tagged(new OffsetCommitRequest(), "east")).isEqualTo(request);
    assertThat(OffsetCopies.linkOf(request)).contains("east");
    assertThat(OffsetCopies.UNNAMED.code()).isEqualTo((short) 78);
  }

  @Test
  void theRecordOfACopiedOffset() {
    assertStoredAs(CommittedOffset.COPY, value().unknownTaggedFields(List.of(field(10_000, ""))));
  }

  @Test
  void theRecordOfAnOffsetThatNoConsumerHasReached() {
    assertStoredAs(CommittedOffset.JUMP, value().expireTimestamp(Long.MAX_VALUE));
  }

  private static OffsetCommitValue value() {
    return new OffsetCommitValue()
        .offset(1)
        .leaderEpoch(2)
        .metadata("a")
        .commitTimestamp(3)
        .topicId(new Uuid(4, 5));
  }

  private static void assertStoredAs(long expiry, OffsetCommitValue value) {
    var offset = new CommittedOffset(1, 2, "a", 3, expiry, new Uuid(4, 5));
    assertThat(OffsetRecords.commit("g", "t", 0, offset).value()).isEqualTo(value);
    assertThat(CommittedOffset.of(value)).isEqualTo(offset);
  }

  @Test
  void theDueTimeOfAShareStateBatch() {
    var batch = new StateBatch(1, 2, (byte) 0, (short) 3, 4);
    List<RawTaggedField> fields = List.of(field(10_000, "0000000000000004"));
    assertThat(batch.taggedFields()).isEqualTo(fields);
    assertThat(StateBatch.of(1, 2, (byte) 0, (short) 3, fields)).isEqualTo(batch);
  }

  private static RawTaggedField field(int tag, String hex) {
    return new RawTaggedField(tag, ByteBuffer.wrap(HexFormat.of().parseHex(hex)));
  }
}
