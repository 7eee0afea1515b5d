package io.barnabas.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.TransactionMarker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class TransactionalDecisionTest {
  private static final ProducerIdentity PRODUCER = new ProducerIdentity(100, (short) 1);
  private static final ProducerIdentity OLDER = new ProducerIdentity(100, (short) 0);

  private final RuntimeWorld world = RuntimeWorld.loaded(5);

  private CompletableFuture<Long> raise(ProducerIdentity producer, String name) {
    return raise(producer, name, () -> CompletableFuture.completedStage(null));
  }

  private CompletableFuture<Long> raise(
      ProducerIdentity producer, String name, Supplier<CompletionStage<Void>> confirmation) {
    return world.onShard(
        () -> world.runtime().askInTransaction(producer, confirmation, it -> it.raise(name)));
  }

  private CompletableFuture<Void> end(ProducerIdentity producer, boolean committed) {
    TransactionMarker marker =
        new TransactionMarker(producer.id(), producer.epoch(), committed, 3, false);
    return world.onShard(() -> world.runtime().endTransaction(marker));
  }

  private List<RecordBatch> batches() {
    return world.stored.all().stream().map(bytes -> RecordBatch.at(bytes, 0)).toList();
  }

  @Test
  void whatIsDecidedInATransactionIsWrittenInABatchOfItsOwn() {
    world.ask(it -> it.raise("before"));
    raise(PRODUCER, "offset");
    world.await(world.ask(it -> it.raise("after")));

    assertThat(batches())
        .extracting(RecordBatch::isTransactional)
        .containsExactly(false, true, false);
    assertThat(batches().get(1).producerId()).isEqualTo(PRODUCER.id());
    assertThat(batches().get(1).producerEpoch()).isEqualTo(PRODUCER.epoch());
  }

  @Test
  void theMachineHearsOfATransactionsEndAtOnceAndAfterALoad() {
    raise(PRODUCER, "offset");
    world.await(end(PRODUCER, true));

    assertThat(world.machine().events).contains("transaction of 100 committed");
    assertThat(batches().getLast().isControl()).isTrue();

    world.crash();
    world.start();
    world.load();
    assertThat(world.machine().events).contains("transaction of 100 committed");
  }

  @Test
  void whoConfirmsATransactionIsAskedAgainWhenOneHasEndedMeanwhile() {
    List<CompletableFuture<Void>> questions = new ArrayList<>();
    CompletableFuture<Long> raised =
        raise(
            PRODUCER,
            "offset",
            () -> {
              questions.add(new CompletableFuture<>());
              return questions.getLast();
            });
    world.await(end(new ProducerIdentity(200, (short) 0), true));
    world.await(end(PRODUCER, true));
    world.onShard(() -> completed(questions.getFirst()));
    world.world.runFor(1_000_000);
    assertThat(questions).hasSize(2);
    assertThat(world.machine().count("offset")).isZero();

    world.await(end(new ProducerIdentity(200, (short) 0), true));
    world.onShard(() -> completed(questions.getLast()));
    assertThat(world.await(raised)).isEqualTo(1);
    assertThat(questions).hasSize(2);
  }

  private static CompletionStage<Void> completed(CompletableFuture<Void> question) {
    question.complete(null);
    return question;
  }

  @Test
  void aProducerThatIsShutOutIsRefusedAndNobodyElse() {
    CompletableFuture<Void> ended = end(PRODUCER, false);
    CompletableFuture<Long> late = raise(OLDER, "offset");
    CompletableFuture<Long> other = world.ask(it -> it.raise("other"));

    assertThat(world.refusal(late)).isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH);
    assertThat(world.await(other)).isEqualTo(1);
    world.await(ended);
    assertThat(world.refusal(raise(OLDER, "offset"))).isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH);
    assertThat(world.machine().count("offset")).isZero();
  }

  @Test
  void nobodyGetsTheErrorOfAnotherProducersBatch() {
    world.log().delayAppends(100);
    world.log().refuseMarkersOf(200);
    CompletableFuture<Long> before = raise(PRODUCER, "offset");
    CompletableFuture<Void> refused = end(new ProducerIdentity(200, (short) 0), false);
    CompletableFuture<Long> read = world.ask(it -> it.read("offset"));
    CompletableFuture<Void> commit = end(PRODUCER, true);

    assertThat(world.await(before)).isEqualTo(1);
    assertThat(world.refusal(refused)).isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH);
    assertThat(world.refusal(read)).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    assertThat(world.refusal(commit)).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
  }

  @Test
  void aMarkerIsNotFencedByABatchThatIsNeverCommitted() {
    world.log().delayAppends(100);
    world.log().failAppends(1000);
    end(PRODUCER, false);

    assertThat(world.refusal(end(OLDER, true))).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
  }

  @Test
  void markersAreCheckedAgainstBatchesThatAreNotWrittenYet() {
    world.log().delayAppends(100);
    end(PRODUCER, true);
    raise(PRODUCER, "offset");
    TransactionMarker ofOldCoordinator =
        new TransactionMarker(PRODUCER.id(), PRODUCER.epoch(), false, 2, false);
    TransactionMarker ofLastTransaction =
        new TransactionMarker(PRODUCER.id(), PRODUCER.epoch(), false, 3, true);
    var fenced = world.onShard(() -> world.runtime().endTransaction(ofOldCoordinator));
    var late = world.onShard(() -> world.runtime().endTransaction(ofLastTransaction));

    assertThat(world.refusal(fenced)).isEqualTo(ErrorCode.TRANSACTION_COORDINATOR_FENCED);
    assertThat(world.refusal(late)).isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH);
    assertThat(world.machine().events).doesNotContain("transaction of 100 aborted");
  }
}
