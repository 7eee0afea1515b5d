package io.barnabas.broker.transaction;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.coordinator.transaction.MarkerWriter;
import io.barnabas.coordinator.transaction.Participant;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.record.TransactionMarker;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the markers of a shard's coordinators to the partitions' leaders, here or on other
 * brokers. What is due at the same time goes to a broker in one request.
 */
final class MarkerDelivery implements MarkerWriter {
  private static final Logger log = LoggerFactory.getLogger(MarkerDelivery.class);

  private final Shard shard;
  private final Markers own;
  private final OtherBrokers others;

  /** What goes out at the end of this turn, by the broker. */
  private final Map<Integer, MarkerBatch> due = new HashMap<>();

  MarkerDelivery(Shard shard, Markers own, OtherBrokers others) {
    this.shard = shard;
    this.own = own;
    this.others = others;
  }

  @Override
  public CompletionStage<Void> write(Participant participant, TransactionMarker marker) {
    TopicPartition partition = new TopicPartition(participant.topic(), participant.partition());
    if (!own.isKnown(partition)) {
      return CompletableFuture.completedStage(null);
    }
    OptionalInt leader = others.leaderOf(partition);
    CompletionStage<Void> written =
        leader.isPresent()
            ? send(leader.getAsInt(), partition, marker)
            : own.write(shard, partition, marker);
    return written.exceptionallyCompose(recovery(failure -> onRefused(partition, marker, failure)));
  }

  private CompletionStage<Void> send(
      int broker, TopicPartition partition, TransactionMarker marker) {
    MarkerBatch batch = due.get(broker);
    if (batch == null || !batch.hasRoomFor(partition, marker)) {
      batch = begin(broker);
    }
    return batch.add(partition, marker);
  }

  private MarkerBatch begin(int broker) {
    MarkerBatch begun = new MarkerBatch();
    due.put(broker, begun);
    shard.execute(
        () -> {
          due.remove(broker, begun);
          Stages.whenDone(
              others.ask(shard, broker, begun.request(), WriteTxnMarkersResponse.class),
              begun::onAnswer);
        });
    return begun;
  }

  /**
   * Sorts errors as Kafka does. A newer producer epoch is there only if somebody else has ended the
   * transaction. A newer coordinator epoch proves nothing of the kind, so a fenced coordinator
   * retries until it is unloaded. A log that can't hold a marker has no records of the transaction
   * either. What would be refused for ever is left until the coordinator is loaded anew.
   */
  static CompletionStage<Void> onRefused(
      TopicPartition partition, TransactionMarker marker, Throwable failure) {
    ErrorCode error = Failure.of(failure).error();
    return switch (error) {
      case INVALID_PRODUCER_EPOCH, UNSUPPORTED_FOR_MESSAGE_FORMAT, UNSUPPORTED_VERSION -> {
        log.warn("{} is not written to {}: {}", marker, partition, failure.toString());
        yield CompletableFuture.completedStage(null);
      }
      case CORRUPT_MESSAGE, MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE, INVALID_REQUIRED_ACKS -> {
        log.error(
            "{} can't be written to {}, whose transaction stays open", marker, partition, failure);
        yield new CompletableFuture<>();
      }
      default ->
          CompletableFuture.failedStage(
              new RefusedException(
                  error, "%s is not written to %s: %s".formatted(marker, partition, error)));
    };
  }
}
