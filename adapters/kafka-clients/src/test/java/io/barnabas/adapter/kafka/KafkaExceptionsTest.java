package io.barnabas.adapter.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.protocol.ErrorCode;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaExceptionsTest {
  private static ClientException refusal(ErrorCode code) {
    return ServerErrorException.ofTopic(code, "t", "inner");
  }

  @ParameterizedTest
  @CsvSource({
    "TIMEOUT, TimeoutException",
    "ILLEGAL_STATE, IllegalStateException",
    "RECORD_TOO_LARGE, RecordTooLargeException",
    "BUFFER_FULL, BufferExhaustedException",
    "TRANSACTION_ABORTED, TransactionAbortedException",
    "OTHER, KafkaException"
  })
  void aFailureOfTheLibraryHasKafkasTypeAndKeepsItsMessage(ClientException.Kind kind, String type) {
    var thrown = KafkaExceptions.of(new CompletionException(new ClientException(kind, "why")));
    assertThat(thrown.getClass().getSimpleName()).isEqualTo(type);
    assertThat(thrown).hasMessage("why");
  }

  @ParameterizedTest
  @CsvSource({
    "ILLEGAL_GENERATION, CommitFailedException",
    "STALE_MEMBER_EPOCH, CommitFailedException",
    "FENCED_INSTANCE_ID, FencedInstanceIdException",
    "OFFSET_METADATA_TOO_LARGE, OffsetMetadataTooLarge",
    "NOT_COORDINATOR, TimeoutException"
  })
  void aWrappedRefusalHasKafkasTypeAndTheOuterMessage(ErrorCode code, String type) {
    var thrown = KafkaExceptions.of(new ClientException("outer", refusal(code)));
    assertThat(thrown.getClass().getSimpleName()).isEqualTo(type);
    assertThat(thrown).hasMessage("outer");
  }

  @Test
  void aRefusedTopicIsNamed() {
    var denied =
        (TopicAuthorizationException)
            KafkaExceptions.of(refusal(ErrorCode.TOPIC_AUTHORIZATION_FAILED));
    var invalid =
        (InvalidTopicException) KafkaExceptions.of(refusal(ErrorCode.INVALID_TOPIC_EXCEPTION));
    assertThat(denied.unauthorizedTopics()).containsExactly("t");
    assertThat(invalid.invalidTopics()).containsExactly("t");
  }

  @Test
  void aSpoiledTransactionIsNeverATimeoutWhichWouldInviteARetry() {
    Function<ErrorCode, RuntimeException> spoiledBy =
        code ->
            KafkaExceptions.of(
                new ClientException(ClientException.Kind.ABORT_REQUIRED, "abort", refusal(code)));
    assertThat(spoiledBy.apply(ErrorCode.REQUEST_TIMED_OUT))
        .isExactlyInstanceOf(KafkaException.class)
        .hasCauseInstanceOf(TimeoutException.class);
    assertThat(spoiledBy.apply(ErrorCode.PRODUCER_FENCED))
        .isInstanceOf(ProducerFencedException.class);
  }

  @Test
  void anInterruptStaysSet() {
    var thrown = KafkaExceptions.of(new ClientException("interrupted", new InterruptedException()));
    assertThat(Thread.interrupted()).isTrue();
    assertThat(thrown).isInstanceOf(InterruptException.class);
  }
}
