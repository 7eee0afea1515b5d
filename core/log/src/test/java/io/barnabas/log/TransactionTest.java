package io.barnabas.log;

import static io.barnabas.log.LogFixture.produced;
import static io.barnabas.log.LogFixture.transactional;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.LogException.UnverifiedTransaction;
import io.barnabas.log.partition.FutureEnd;
import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.producer.ActiveProducer;
import io.barnabas.log.read.ReadResult;
import io.barnabas.record.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TransactionTest {
  private static final long PRODUCER = 4000;
  private static final long OTHER = 5000;

  private final LogFixture fixture = new LogFixture(1);
  private PartitionLog log = fixture.open(LogFixture.segmentsOf(400), StartPoint.UNKNOWN);

  private void write(long producer, int sequence, String... values) {
    fixture.appendInTransaction(log, transactional(producer, 0, sequence, values));
  }

  private void end(long producer, boolean committed) {
    fixture.end(log, producer, 0, committed);
  }

  private List<AbortedTransaction> abortedFrom(long offset) {
    ReadResult read = fixture.await(log.readStable(offset, 1 << 20));
    return read.aborted();
  }

  /** What readers are told, whatever offset they begin at. */
  private Set<AbortedTransaction> aborted() {
    Set<AbortedTransaction> found = new LinkedHashSet<>();
    for (long offset = log.logStartOffset(); offset < log.lastStableOffset(); offset++) {
      found.addAll(abortedFrom(offset));
    }
    return found;
  }

  @Test
  void committedReadersWaitForTheEndOfTheOldestTransaction() {
    fixture.append(log, LogFixture.batch("before"));
    write(PRODUCER, 0, "a");
    write(OTHER, 0, "b");
    assertThat(log.lastStableOffset()).isEqualTo(1);
    end(OTHER, true);
    assertThat(log.lastStableOffset()).isEqualTo(1);
    assertThat(fixture.await(log.readStable(1, 1000)).isEmpty()).isTrue();
    end(PRODUCER, true);
    assertThat(log.lastStableOffset()).isEqualTo(5);
    assertThat(abortedFrom(0)).isEmpty();
  }

  @Test
  void aMarkerCountsWhenItIsCommitted() {
    write(PRODUCER, 0, "a");
    ByteBuffer marker =
        new io.barnabas.record.EndTransactionMarker(true, 1).toBatch(PRODUCER, (short) 0, 1000);
    fixture.await(log.append(marker, 0, AppendOrigin.COORDINATOR));
    assertThat(log.highWatermark()).isEqualTo(1);
    assertThat(log.lastStableOffset()).isZero();
    log.advanceHighWatermark(2);
    assertThat(log.lastStableOffset()).isEqualTo(2);
  }

  @Test
  void abortedTransactionsAreToldToReadersOfTheirRecords() {
    write(PRODUCER, 0, "a");
    write(OTHER, 0, "b");
    end(PRODUCER, false);
    end(OTHER, false);
    write(PRODUCER, 1, "c");
    end(PRODUCER, true);
    AbortedTransaction first = new AbortedTransaction(PRODUCER, 0, 2, 1);
    AbortedTransaction second = new AbortedTransaction(OTHER, 1, 3, 4);
    assertThat(abortedFrom(0)).containsExactly(first, second);
    assertThat(abortedFrom(3)).containsExactly(second);
    assertThat(abortedFrom(4)).isEmpty();
  }

  @Test
  void transactionsAreKnownAfterARestartAndACrash() {
    for (int i = 0; i < 12; i++) {
      write(PRODUCER, i, "a" + i);
      write(OTHER, i, "b" + i);
      end(PRODUCER, i % 3 == 0);
      end(OTHER, i % 2 == 0);
    }
    write(PRODUCER, 12, "open");
    Set<AbortedTransaction> aborted = aborted();
    List<ActiveProducer> producers = log.activeProducers();
    assertThat(aborted).hasSize(14);
    log = fixture.restart(log);
    checkSame(aborted, producers);
    fixture.await(log.flush());
    log = fixture.crash(log);
    checkSame(aborted, producers);
    end(PRODUCER, false);
    assertThat(log.lastStableOffset()).isEqualTo(log.logEndOffset());
  }

  private void checkSame(Set<AbortedTransaction> aborted, List<ActiveProducer> producers) {
    log.advanceHighWatermark(log.writtenOffset());
    assertThat(aborted()).isEqualTo(aborted);
    assertThat(log.activeProducers()).isEqualTo(producers);
    assertThat(log.lastStableOffset()).isEqualTo(48);
  }

  @Test
  void readersAreToldOfNoMoreThanTheDataCanHold() {
    log.configure(LogFixture.CONFIG);
    for (int i = 0; i < 50; i++) {
      write(PRODUCER, i, "a" + i);
      end(PRODUCER, false);
    }
    ReadResult first = fixture.await(log.readStable(0, 200));
    assertThat(first.aborted())
        .hasSizeBetween(1, 5)
        .contains(new AbortedTransaction(PRODUCER, 0, 1, 2));
  }

  @Test
  void whatIsTruncatedOpensATransactionAgain() {
    write(PRODUCER, 0, "a");
    end(PRODUCER, false);
    write(PRODUCER, 1, "b");
    end(PRODUCER, false);
    fixture.await(log.truncateTo(3));
    log.advanceHighWatermark(3);
    assertThat(log.lastStableOffset()).isEqualTo(2);
    assertThat(abortedFrom(0)).containsExactly(new AbortedTransaction(PRODUCER, 0, 1, 2));
    end(PRODUCER, true);
    assertThat(abortedFrom(0)).containsExactly(new AbortedTransaction(PRODUCER, 0, 1, 2));
  }

  @Test
  void aCopyOfTheLogKnowsItsTransactions() {
    for (int i = 0; i < 6; i++) {
      write(PRODUCER, 2 * i, "a" + i);
      write(OTHER, i, "b" + i);
      write(PRODUCER, 2 * i + 1, "c" + i);
      end(PRODUCER, false);
      end(OTHER, i % 2 == 0);
    }
    write(OTHER, 6, "open");
    fixture.await(log.deleteRecordsBefore(11)); // amid a transaction
    Set<AbortedTransaction> aborted = aborted();
    List<ActiveProducer> producers = log.activeProducers();
    LogIdentity identity =
        new LogIdentity(
            LogFixture.DATA.resolve("topic-0-copy"),
            log.topicPartition(),
            log.identity().topicId());
    PartitionLog copy =
        fixture.await(
            PartitionLog.open(
                fixture.shard(),
                identity,
                log.config(),
                new StartPoint(11, 11, false),
                new LogListener() {},
                null)); // a future log bypasses the journal
    while (copy.logEndOffset() < log.logEndOffset()) {
      ByteBuffer batch = fixture.await(log.readBytes(copy.logEndOffset(), 1, Long.MAX_VALUE, true));
      fixture.await(copy.append(batch, -1, AppendOrigin.REPLICATION));
    }
    StartPoint start = fixture.await(FutureEnd.close(fixture.shard(), log, copy, 0));
    log =
        fixture.await(
            PartitionLog.open(
                fixture.shard(),
                identity,
                log.config(),
                start,
                new LogListener() {},
                fixture.journal()));
    log.advanceHighWatermark(log.writtenOffset());
    assertThat(log.activeProducers()).isEqualTo(producers);
    assertThat(log.lastStableOffset()).isEqualTo(30);
    // Of the first it has no more than the second record.
    assertThat(aborted())
        .contains(new AbortedTransaction(PRODUCER, 12, 13, 11))
        .hasSameSizeAs(aborted)
        .containsAll(aborted.stream().skip(1).toList());
  }

  @Test
  void aTransactionBeginsOnlyIfItsCoordinatorKnowsOfIt() {
    ByteBuffer batch = transactional(PRODUCER, 0, 0, "a");
    assertThatThrownBy(() -> fixture.append(log, batch)).isInstanceOf(UnverifiedTransaction.class);
    assertThat(log.logEndOffset()).isZero();
    assertThat(fixture.appendInTransaction(log, batch).baseOffset()).isZero();
    assertThat(fixture.append(log, transactional(PRODUCER, 0, 1, "b")).baseOffset()).isEqualTo(1);
    end(PRODUCER, true);
    assertThatThrownBy(() -> fixture.append(log, transactional(PRODUCER, 0, 2, "c")))
        .isInstanceOf(UnverifiedTransaction.class);
  }

  @Test
  void aConfirmationIsVoidWhenTheTransactionHasEnded() {
    ByteBuffer batch = transactional(PRODUCER, 0, 0, "a");
    Verification verification = refused(batch);
    end(PRODUCER, false);
    assertThatThrownBy(() -> fixture.await(log.appendVerified(batch, 0, verification)))
        .isInstanceOf(UnverifiedTransaction.class);
  }

  private Verification refused(ByteBuffer batch) {
    try {
      fixture.append(log, batch);
    } catch (UnverifiedTransaction e) {
      return e.verification();
    }
    throw new AssertionError("The batch was taken");
  }

  @Test
  void theFirstBatchOfATransactionComesFirst() {
    ByteBuffer first = transactional(PRODUCER, 0, 0, "a");
    ByteBuffer second = transactional(PRODUCER, 0, 1, "b");
    Verification verification = refused(first);
    assertThat(refused(second)).isSameAs(verification);
    assertThatThrownBy(() -> fixture.await(log.appendVerified(second, 0, verification)))
        .isInstanceOf(LogException.OutOfOrderSequence.class);
    fixture.await(log.appendVerified(first, 0, verification));
    assertThat(fixture.append(log, second).baseOffset()).isEqualTo(1);
  }

  @Test
  void aBatchOutsideOfTheOpenTransactionIsRefused() {
    write(PRODUCER, 0, "a");
    assertThatThrownBy(() -> fixture.append(log, produced(PRODUCER, 0, 1, "b")))
        .isInstanceOf(LogException.InvalidTransactionState.class);
  }

  @Test
  void aMarkerShutsOutOlderEpochsOfTheProducerAndTheCoordinator() {
    write(PRODUCER, 0, "a");
    fixture.end(log, PRODUCER, 1, false);
    assertThatThrownBy(() -> write(PRODUCER, 1, "b"))
        .isInstanceOf(LogException.InvalidProducerEpoch.class);
    assertThatThrownBy(() -> end(PRODUCER, true))
        .isInstanceOf(LogException.InvalidProducerEpoch.class);
    assertThatThrownBy(() -> log.check(new TransactionMarker(PRODUCER, (short) 1, true, 0, false)))
        .isInstanceOf(LogException.CoordinatorFenced.class);
    fixture.appendInTransaction(log, transactional(PRODUCER, 1, 0, "c"));
    assertThatThrownBy(() -> log.check(new TransactionMarker(PRODUCER, (short) 1, true, 1, true)))
        .isInstanceOf(LogException.InvalidProducerEpoch.class);
  }

  @Test
  void producersInATransactionDoNotExpire() {
    write(PRODUCER, 0, "a");
    fixture.append(log, produced(OTHER, 0, 0, "b"));
    fixture.world.runFor(log.config().producerIdExpirationMs() * 2_000_000);
    log.expireProducers();
    assertThat(log.activeProducers())
        .extracting(ActiveProducer::producerId)
        .containsExactly(PRODUCER);
  }
}
