package io.barnabas.adapter.kafka;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.consume.NoOffsetException;
import io.barnabas.client.network.ConnectionException;
import io.barnabas.client.produce.DeliveryException;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionAbortedException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Translates the client library's exceptions into the types that Kafka's clients throw. */
final class KafkaExceptions {
  private KafkaExceptions() {}

  static <R> R asKafka(Supplier<R> work) {
    try {
      return work.get();
    } catch (ClientException e) {
      throw of(e);
    }
  }

  static void asKafka(Runnable work) {
    try {
      work.run();
    } catch (ClientException e) {
      throw of(e);
    }
  }

  /** Translates an exception thrown while constructing a client. */
  static RuntimeException ofConstructor(RuntimeException failure) {
    return switch (failure) {
      case KafkaException known -> known;
      case ClientException invalid -> caused(new ConfigException(invalid.getMessage()), invalid);
      default ->
          new KafkaException("the client can't be constructed: " + failure.getMessage(), failure);
    };
  }

  /** Translates a failure by its outermost cause that has an equivalent Kafka exception. */
  static RuntimeException of(Throwable wrapped) {
    Throwable failure = ClientException.causeOf(wrapped);
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      RuntimeException known = counterpart(cause, failure);
      if (known != null) {
        return known;
      }
    }
    return new KafkaException(failure.getMessage(), failure);
  }

  private static @Nullable RuntimeException counterpart(Throwable cause, Throwable failure) {
    String message = failure.getMessage();
    return switch (cause) {
      case KafkaException known -> known;
      case InterruptedException interrupt -> new InterruptException(interrupt);
      case io.barnabas.client.consume.WakeupException ignored -> new WakeupException();
      case NoOffsetException lacking -> ofOffsets(lacking);
      case ServerErrorException refused -> ofCode(refused, failure);
      case ConnectionException broken when broken.isRetriable() ->
          new TimeoutException(message, failure);
      case ConnectionException refused when refused.getCause() instanceof SSLException ->
          new SslAuthenticationException(message, failure);
      case ConnectionException ignored -> new SaslAuthenticationException(message, failure);
      case ClientException own -> ofKind(own, failure);
      default -> null;
    };
  }

  private static @Nullable RuntimeException ofKind(ClientException cause, Throwable failure) {
    String message = failure.getMessage();
    return switch (cause.kind()) {
      case TIMEOUT -> new TimeoutException(message, failure);
      case ILLEGAL_STATE -> new IllegalStateException(message, failure);
      case RECORD_TOO_LARGE -> new RecordTooLargeException(message, failure);
      case BUFFER_FULL -> new BufferExhaustedException(message);
      case TRANSACTION_ABORTED -> new TransactionAbortedException(message, failure);
      case ABORT_REQUIRED -> abortRequired(of(Objects.requireNonNull(cause.getCause())));
      case OTHER -> null;
    };
  }

  /** Never returns a TimeoutException, which would tell the caller to retry the commit. */
  static RuntimeException abortRequired(Exception cause) {
    return switch (cause) {
      case ProducerFencedException fenced -> new ProducerFencedException(fenced.getMessage());
      case InvalidProducerEpochException stale ->
          new InvalidProducerEpochException(stale.getMessage());
      default ->
          new KafkaException("the transaction can only be aborted: " + cause.getMessage(), cause);
    };
  }

  private static RuntimeException ofCode(ServerErrorException refused, Throwable failure) {
    String message = failure.getMessage();
    Set<String> topics = refused.topic().map(Set::of).orElse(Set.of());
    return switch (refused.code()) {
      case ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID, STALE_MEMBER_EPOCH ->
          new CommitFailedException(message);
      case TOPIC_AUTHORIZATION_FAILED -> new TopicAuthorizationException(message, topics);
      case INVALID_TOPIC_EXCEPTION -> new InvalidTopicException(message, topics);
      default -> {
        RuntimeException named = Errors.forCode(refused.code().code()).exception(message);
        // Only a produce batch can exhaust its retries. Other requests are retried until they time
        // out.
        yield refused.isRetriable() && !(failure instanceof DeliveryException)
            ? new TimeoutException(message, named)
            : named;
      }
    };
  }

  private static RuntimeException ofOffsets(NoOffsetException lacking) {
    Set<TopicPartition> partitions = Conversions.kafkas(lacking.partitions());
    return lacking.outOfRange().isEmpty()
        ? new NoOffsetForPartitionException(partitions)
        : new OffsetOutOfRangeException(
            lacking.getMessage(),
            partitions.stream()
                .collect(
                    Collectors.toMap(one -> one, ignored -> lacking.outOfRange().getAsLong())));
  }

  private static RuntimeException caused(RuntimeException failure, Throwable cause) {
    failure.initCause(cause);
    return failure;
  }
}
