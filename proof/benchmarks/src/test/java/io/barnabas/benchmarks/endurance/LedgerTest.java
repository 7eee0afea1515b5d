package io.barnabas.benchmarks.endurance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class LedgerTest {
  private final Ledger ledger = new Ledger("orders", 0);
  private final List<String> values = ledger.next().values();

  @Test
  void itIsDrainedOnlyWhenTheLastAcknowledgedRecordIsRead() {
    for (int partition = 0; partition < Ledger.PARTITIONS; partition++) {
      List<String> batch = ledger.next().values();
      ledger.acknowledge();
      for (int i = 0; i < batch.size(); i++) {
        assertThat(ledger.isDrained()).isFalse();
        ledger.read(partition, 2L * i, batch.get(i));
      }
    }
    assertThat(ledger.isDrained()).isTrue();
    assertThatThrownBy(() -> ledger.requireProgressSince(Long.MAX_VALUE))
        .hasMessageContaining("stuck");
  }

  @Test
  void wrongRecordsFail() {
    assertThatThrownBy(() -> ledger.read(0, 0, values.get(1)))
        .hasMessageContaining("lost or reordered");
    assertThatThrownBy(() -> ledger.read(0, 1, values.get(0) + "0"))
        .hasMessageContaining("corrupt");
    assertThatThrownBy(() -> ledger.read(1, 0, values.get(0))).hasMessageContaining("corrupt");
    assertThatThrownBy(() -> ledger.read(0, 1, Ledger.WITHDRAWN)).hasMessageContaining("aborted");
    Ledger later = new Ledger("due", 3_600_000);
    assertThatThrownBy(() -> later.read(0, 0, later.next().values().get(0)))
        .hasMessageContaining("early");
  }

  @Test
  void eachResendAllowsOneCopy() {
    ledger.read(0, 0, values.get(0));
    ledger.allowCopy(values.get(0));
    ledger.read(0, 1, values.get(0));
    assertThatThrownBy(() -> ledger.read(0, 2, values.get(0))).hasMessageContaining("duplicated");
  }

  @Test
  void anOffsetMayBeReadAgainUntilItIsCommitted() {
    ledger.read(0, 0, values.get(0));
    ledger.read(0, 0, values.get(0));
    assertThatThrownBy(() -> ledger.read(0, 0, values.get(1)))
        .hasMessageContaining("another record");
    ledger.committed(0, 0);
    assertThatThrownBy(() -> ledger.read(0, 0, values.get(0)))
        .hasMessageContaining("after its commit");
  }
}
