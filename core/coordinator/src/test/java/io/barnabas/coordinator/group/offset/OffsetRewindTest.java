package io.barnabas.coordinator.group.offset;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.protocol.primitive.Uuid;
import org.junit.jupiter.api.Test;

class OffsetRewindTest {
  private static CoordinatorRecord commit(String group, long offset) {
    return OffsetRecords.commit(
        group, "t", 0, new CommittedOffset(offset, -1, "", 0, -1, Uuid.ZERO));
  }

  @Test
  void onlyOffsetsThatCountAreMovedBack() {
    OffsetRewind rewind = new OffsetRewind((_, _) -> 6);
    rewind.replay(commit("committed", 9), 1);
    rewind.replay(commit("aborted", 9), 2);
    rewind.replay(commit("overwritten", 9), 1);
    rewind.replay(commit("overwritten", 2), -1);
    rewind.replay(commit("deleted", 9), -1);
    rewind.replay(OffsetRecords.tombstone("deleted", "t", 0), -1);
    rewind.replayTransactionEnd(1, true);
    rewind.replayTransactionEnd(2, false);

    assertThat(rewind.corrections()).containsExactly(commit("committed", 6));
  }
}
