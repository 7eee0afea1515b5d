package io.barnabas.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.TransactionMarker;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Errors are sorted as Kafka's TransactionMarkerRequestCompletionHandler does. */
class MarkerDeliveryTest {
  private static CompletableFuture<Void> refusedWith(ErrorCode error) {
    return MarkerDelivery.onRefused(
            new TopicPartition("orders", 0),
            new TransactionMarker(100, (short) 1, true, 3, false),
            new RefusedException(error, "refused"))
        .toCompletableFuture();
  }

  @ParameterizedTest
  @EnumSource(names = {"INVALID_PRODUCER_EPOCH", "UNSUPPORTED_FOR_MESSAGE_FORMAT"})
  void aPartitionThatNeedsNoMarkerCountsAsMarked(ErrorCode error) {
    assertThat(refusedWith(error)).isCompleted();
  }

  @ParameterizedTest
  @EnumSource(names = {"NOT_LEADER_OR_FOLLOWER", "REQUEST_TIMED_OUT", "KAFKA_STORAGE_ERROR"})
  void whatPassesIsTriedAgain(ErrorCode error) {
    assertThat(refusedWith(error)).isCompletedExceptionally();
  }

  @ParameterizedTest
  @EnumSource(names = {"MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE"})
  void whatWouldBeRefusedForEverIsGivenUp(ErrorCode error) {
    assertThat(refusedWith(error)).isNotDone();
  }

  @Test
  void aMarkerThatIsRetriedNamesItsPartitionProducerAndError() {
    assertThat(refusedWith(ErrorCode.NOT_ENOUGH_REPLICAS).exceptionNow())
        .hasMessageContainingAll("orders-0", "100", "NOT_ENOUGH_REPLICAS");
  }

  @Test
  void aFencedCoordinatorDoesNotCompleteTheTransaction() {
    assertThat(refusedWith(ErrorCode.TRANSACTION_COORDINATOR_FENCED)).isCompletedExceptionally();
  }
}
