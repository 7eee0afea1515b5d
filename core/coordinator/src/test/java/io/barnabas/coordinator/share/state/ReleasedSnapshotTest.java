package io.barnabas.coordinator.share.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.protocol.coordinator.ShareSnapshotValue;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pins the tagged field that 0.5.0 adds to Kafka's share snapshot. It must never change. */
class ReleasedSnapshotTest {
  @Test
  void theFirstOffsetOfASharePartition() {
    ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex("0000000000000007"));
    var value =
        new ShareSnapshotValue().unknownTaggedFields(List.of(new RawTaggedField(10_000, bytes)));
    var key = new SharePartitionKey("g", new Uuid(1, 2), 3);

    StoredState stored = StoredState.of(value, 0);

    assertThat(stored.firstOffset()).isEqualTo(7);
    assertThat(StoredState.snapshot(key, stored.state(), 0, 0, 0, 7).value()).isEqualTo(value);
  }
}
