package io.barnabas.remotelog.backup;

import static io.barnabas.remotelog.backup.BackupFixture.PRODUCER;
import static io.barnabas.remotelog.backup.BackupFixture.data;
import static io.barnabas.remotelog.backup.BackupFixture.marker;
import static io.barnabas.remotelog.backup.BackupFixture.transactional;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.producer.ProducerStates;
import io.barnabas.record.RecordBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TornTransactionsTest {
  private final ProducerStates producers = new ProducerStates();
  private final TornTransactions torn = new TornTransactions(producers);

  private boolean take(RecordBatch batch) {
    boolean isEnded = torn.isEndedBy(batch);
    producers.update(batch);
    return isEnded;
  }

  @Test
  void withoutAGapNothingIsTorn() {
    assertThat(take(transactional(0, 9))).isFalse();
    assertThat(take(marker(1, true))).isFalse();
  }

  @Test
  void aTransactionThatIsOpenAtTheGapIsTornUpToItsMarker() {
    take(transactional(0, 0));
    torn.onGap();
    assertThat(torn.contains(PRODUCER)).isTrue();

    assertThat(take(transactional(5, 1))).isFalse();
    assertThat(take(data(6))).isFalse();
    assertThat(take(marker(7, true))).isTrue();

    take(transactional(8, 2));
    assertThat(take(marker(9, true))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"0,1,false", "0,2,true", "1,0,false", "1,1,true"})
  void onlySequenceNumbersProveTheFirstTransactionWhole(int epoch, int sequence, boolean isTorn) {
    take(transactional(0, 0));
    take(marker(1, true));
    torn.onGap();

    take(transactional(5, epoch, sequence));

    assertThat(torn.contains(PRODUCER)).isEqualTo(isTorn);
  }

  @Test
  void aNewProducerEpochEndsTheDoubt() {
    take(transactional(0, 0));
    torn.onGap();
    take(transactional(5, 1, 0));
    assertThat(torn.contains(PRODUCER)).isFalse();
  }

  @Test
  void aMarkerBehindTheGapProvesTheNextTransactionWhole() {
    torn.onGap();
    assertThat(take(marker(5, true))).isFalse();
    take(transactional(6, 9));
    assertThat(torn.contains(PRODUCER)).isFalse();
  }

  @Test
  void eachGapRenewsTheDoubt() {
    torn.onGap();
    take(transactional(5, 0));
    assertThat(take(marker(6, true))).isFalse();
    torn.onGap();
    take(transactional(9, 2));
    assertThat(take(marker(10, true))).isTrue();
  }
}
