package io.barnabas.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.coordinator.group.GroupRecordTypes;
import io.barnabas.protocol.MessageReader;
import io.barnabas.protocol.coordinator.OffsetCommitKey;
import io.barnabas.protocol.coordinator.OffsetCommitValue;
import io.barnabas.protocol.primitive.RawTaggedField;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordDialectTest {
  private static OffsetCommitValue stored(OffsetCommitValue value, int version) {
    var key = new OffsetCommitKey().group("g").topic("t");
    var record = new CoordinatorRecord(key, value, (short) version);
    var bytes = EncodedRecords.of(List.of(record), RecordDialect.KAFKA_2).records().getFirst();
    return (OffsetCommitValue)
        new RecordCodec(new GroupRecordTypes()).decode(bytes.key(), bytes.value()).value();
  }

  @Test
  void anOffsetLosesItsTagsAndKeepsItsTime() {
    var copy = new OffsetCommitValue().offset(7).metadata("m").commitTimestamp(3);
    copy.unknownTaggedFields(List.of(new RawTaggedField(10_000, MessageReader.NO_BYTES)));

    assertThat(stored(copy, OffsetCommitValue.HIGHEST_VERSION))
        .isEqualTo(new OffsetCommitValue().offset(7).metadata("m").commitTimestamp(3));
  }

  @Test
  void theExpiryThatMarksAJumpIsKept() {
    var jump = new OffsetCommitValue().offset(7).leaderEpoch(2).expireTimestamp(Long.MAX_VALUE);

    assertThat(stored(jump, 1).expireTimestamp()).isEqualTo(Long.MAX_VALUE);
  }
}
