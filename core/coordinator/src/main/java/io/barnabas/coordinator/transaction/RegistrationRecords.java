package io.barnabas.coordinator.transaction;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.transaction.TransactionState.Ended;
import io.barnabas.coordinator.transaction.TransactionState.Ending;
import io.barnabas.coordinator.transaction.TransactionState.Idle;
import io.barnabas.coordinator.transaction.TransactionState.Ongoing;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.coordinator.TransactionLogKey;
import io.barnabas.protocol.coordinator.TransactionLogValue;
import io.barnabas.protocol.coordinator.TransactionLogValue.PartitionsSchema;
import io.barnabas.protocol.primitive.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes registrations as records of {@code __transaction_state}, as Kafka 4 does, and reads them.
 */
final class RegistrationRecords {
  private static final byte EMPTY = 0;
  private static final byte ONGOING = 1;
  private static final byte PREPARE_COMMIT = 2;
  private static final byte PREPARE_ABORT = 3;
  private static final byte COMPLETE_COMMIT = 4;
  private static final byte COMPLETE_ABORT = 5;

  /** LastProducerEpoch, which is newer than our schemas (KAFKA-20357). */
  private static final int LAST_EPOCH_TAG = 4;

  private RegistrationRecords() {}

  /**
   * @param raisedFrom the identity under which the producer may ask again for its present one
   */
  static CoordinatorRecord of(Registration registration, @Nullable ProducerIdentity raisedFrom) {
    TransactionLogValue value = value(registration);
    if (raisedFrom != null && raisedFrom.id() == idOfLastEpoch(value)) {
      ByteBuffer epoch = ByteBuffer.allocate(Short.BYTES).putShort(0, raisedFrom.epoch());
      value.unknownTaggedFields(List.of(new RawTaggedField(LAST_EPOCH_TAG, epoch)));
    }
    return CoordinatorRecord.of(
        new TransactionLogKey().transactionalId(registration.transactionalId()), value);
  }

  static @Nullable ProducerIdentity raisedFrom(TransactionLogValue value) {
    for (RawTaggedField field : value.unknownTaggedFields()) {
      if (field.tag() == LAST_EPOCH_TAG && field.bytes().remaining() == Short.BYTES) {
        return new ProducerIdentity(idOfLastEpoch(value), field.bytes().duplicate().getShort());
      }
    }
    return null;
  }

  /** A new id begins only after the markers are written. */
  private static long idOfLastEpoch(TransactionLogValue value) {
    return value.transactionStatus() == PREPARE_ABORT
            || value.previousProducerId() == Registration.NO_PRODUCER_ID
        ? value.producerId()
        : value.previousProducerId();
  }

  static CoordinatorRecord tombstone(String transactionalId) {
    return CoordinatorRecord.tombstone(new TransactionLogKey().transactionalId(transactionalId));
  }

  private static TransactionLogValue value(Registration registration) {
    TransactionState state = registration.state();
    return new TransactionLogValue()
        .producerId(registration.producer().id())
        .producerEpoch(registration.producer().epoch())
        .previousProducerId(registration.previousProducerId())
        .nextProducerId(state instanceof Ending ending ? ending.nextProducerId() : Ending.SAME_ID)
        .transactionTimeoutMs(registration.timeoutMs())
        .transactionStatus(status(state))
        .transactionPartitions(state instanceof Idle ? null : partitions(state.openParticipants()))
        .transactionStartTimestampMs(state.transactionStartMs())
        .transactionLastUpdateTimestampMs(registration.updatedMs())
        .clientTransactionVersion(registration.generation());
  }

  private static byte status(TransactionState state) {
    return switch (state) {
      case Idle _ -> EMPTY;
      case Ongoing _ -> ONGOING;
      case Ending ending -> ending.committed() ? PREPARE_COMMIT : PREPARE_ABORT;
      case Ended ended -> ended.committed() ? COMPLETE_COMMIT : COMPLETE_ABORT;
    };
  }

  /** In the order of names, so that the same state is always the same record. */
  private static List<PartitionsSchema> partitions(Set<Participant> participants) {
    return Participant.byTopic(
        participants, (name, all) -> new PartitionsSchema().topic(name).partitionIds(all));
  }

  /**
   * Reads what a record says.
   *
   * @throws MalformedMessageException if its status is not known
   */
  static Registration registration(TransactionLogKey key, TransactionLogValue value) {
    return new Registration(
        key.transactionalId(),
        new ProducerIdentity(value.producerId(), value.producerEpoch()),
        value.previousProducerId(),
        value.transactionTimeoutMs(),
        state(value),
        value.transactionLastUpdateTimestampMs(),
        value.clientTransactionVersion());
  }

  private static TransactionState state(TransactionLogValue value) {
    byte status = value.transactionStatus();
    long startMs = value.transactionStartTimestampMs();
    return switch (status) {
      case EMPTY -> new Idle();
      case ONGOING -> new Ongoing(participants(value), startMs);
      case PREPARE_COMMIT, PREPARE_ABORT ->
          new Ending(
              status == PREPARE_COMMIT, participants(value), startMs, value.nextProducerId());
      case COMPLETE_COMMIT, COMPLETE_ABORT -> new Ended(status == COMPLETE_COMMIT, startMs);
      default -> throw new MalformedMessageException("there is no transaction status " + status);
    };
  }

  private static Set<Participant> participants(TransactionLogValue value) {
    Set<Participant> participants = new HashSet<>();
    List<PartitionsSchema> topics = value.transactionPartitions();
    if (topics != null) {
      for (PartitionsSchema topic : topics) {
        topic
            .partitionIds()
            .forEach(index -> participants.add(new Participant(topic.topic(), index)));
      }
    }
    return participants;
  }
}
