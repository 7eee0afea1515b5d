package io.barnabas.simulator.cluster;

import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteRecordsResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.OffsetForLeaderEpochRequest;
import io.barnabas.protocol.message.OffsetForLeaderEpochResponse;
import io.barnabas.record.RecordBatch;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends DeleteRecords, and checks a leader's log start offset and its look-ups by timestamp and
 * leader epoch.
 */
final class OffsetProbe {
  private static final Logger LOG = LoggerFactory.getLogger(OffsetProbe.class);
  private static final long EARLIEST = -2;
  private static final long EARLIEST_LOCAL = -4;

  private final SimulatedPartition partition;
  private final ClusterClients.Connections connections;
  private final SeededRandomness chance;

  private long lastStart = -1;

  OffsetProbe(ClusterClients clients, SimulatedPartition partition) {
    this.partition = partition;
    connections = clients.newConnections();
    chance = clients.newChance();
  }

  /** Deletes up to the log end or to a random offset, which may be inside a batch. */
  void deleteRecords() {
    long offset =
        Math.clamp(
            partition.history().promisedEnd() - (chance.chance(300) ? 0 : chance.nextInt(60)),
            0,
            partition.history().deletionLimit());
    partition.history().deletionAsked(offset);
    var wanted =
        new DeleteRecordsRequest.DeleteRecordsTopic()
            .name(partition.topic())
            .partitions(
                List.of(
                    new DeleteRecordsRequest.DeleteRecordsPartition()
                        .partitionIndex(partition.index())
                        .offset(offset)));
    List<Integer> replicas = partition.image().replicas();
    int epoch = partition.image().partitionEpoch();
    ask(
        2,
        new DeleteRecordsRequest().timeoutMs(300).topics(List.of(wanted)),
        DeleteRecordsResponse.class,
        response -> {
          // Trust the deletion only with a full ISR: as in Kafka, the response waits only for live
          // replicas.
          if (response.topics().getFirst().partitions().getFirst().errorCode() == 0
              && partition.image().partitionEpoch() == epoch
              && partition.image().isr().containsAll(replicas)) {
            LOG.info("{} is deleted below {}", partition, offset);
            partition
                .history()
                .setConfirmedStart(Math.max(partition.history().confirmedStart(), offset));
          }
        });
  }

  void askAnything(BucketWitness witness) {
    Map.Entry<Long, RecordBatch> some =
        witness.batches().ceilingEntry(chance.nextLong(witness.catalog().endOffset() + 1));
    if (some == null
        || some.getValue().isControl()
        || some.getValue().recordCount() == 0
        || chance.chance(400)) {
      askStart(0);
    } else if (chance.chance(500)) {
      askTime(witness, some.getValue());
    } else {
      askEpoch(witness, some.getValue());
    }
  }

  /** Waits for a successful ListOffsets response that does not need the object store. */
  void requireServed(Patience patience) {
    List<Long> answers = new ArrayList<>();
    patience.poll(
        () -> {
          listOffset(EARLIEST_LOCAL, answers::add);
          return !answers.isEmpty();
        },
        () -> partition + " is not served without the store");
  }

  /**
   * Reports a mismatch between the leader's log start offset and the bucket's. They must agree once
   * the partition is idle.
   */
  Optional<String> staleStart(BucketWitness witness) {
    askStart(0);
    long start = witness.catalog().startOffset();
    return lastStart == start || !witness.isTiered()
        ? Optional.empty()
        : Optional.of(
            "%s has the stale start %d; the bucket has %d".formatted(partition, lastStart, start));
  }

  /** Checks that deleted records stay deleted. Valid only in the cluster that deleted them. */
  void askDeleted() {
    askStart(partition.history().confirmedStart());
  }

  private void askStart(long least) {
    listOffset(
        EARLIEST,
        start -> {
          lastStart = start;
          if (start < least) {
            throw new Violation(
                "%s has deleted records again: %d to %d".formatted(partition, start, least));
          }
          if (start > partition.history().everDeletedBelow()) {
            throw new Violation("%s starts at %d without a reason".formatted(partition, start));
          }
        });
  }

  /**
   * Checks a look-up by timestamp. The single writer's timestamps increase, and are equal within a
   * batch.
   */
  private void askTime(BucketWitness witness, RecordBatch batch) {
    listOffset(
        batch.maxTimestamp(),
        offset -> {
          RecordBatch found = witness.batches().getOrDefault(offset, batch);
          if (isKept(batch)
              && (offset < 0
                  || offset > batch.lastOffset()
                  || found.maxTimestamp() < batch.maxTimestamp())) {
            throw new Violation(
                "%s finds offset %d for the time of %d"
                    .formatted(partition, offset, batch.baseOffset()));
          }
        });
  }

  private void askEpoch(BucketWitness witness, RecordBatch batch) {
    int epoch = batch.partitionLeaderEpoch();
    long latestEnd =
        witness.batches().values().stream()
            .filter(it -> it.partitionLeaderEpoch() > epoch)
            .mapToLong(RecordBatch::baseOffset)
            .min()
            .orElse(Long.MAX_VALUE);
    var wanted =
        new OffsetForLeaderEpochRequest.OffsetForLeaderTopic()
            .topic(partition.topic())
            .partitions(
                List.of(
                    new OffsetForLeaderEpochRequest.OffsetForLeaderPartition()
                        .partition(partition.index())
                        .currentLeaderEpoch(partition.image().leaderEpoch())
                        .leaderEpoch(epoch)));
    ask(
        4,
        new OffsetForLeaderEpochRequest().replicaId(-1).topics(List.of(wanted)),
        OffsetForLeaderEpochResponse.class,
        response -> {
          var end = response.topics().getFirst().partitions().getFirst();
          if (end.errorCode() == 0
              && isKept(batch)
              && (end.endOffset() < batch.nextOffset() || end.endOffset() > latestEnd)) {
            throw new Violation(
                "%s has a wrong end of epoch %d: %s, not %d to %d"
                    .formatted(partition, epoch, end, batch.nextOffset(), latestEnd));
          }
        });
  }

  private boolean isKept(RecordBatch batch) {
    return batch.baseOffset() >= partition.history().everDeletedBelow();
  }

  private void listOffset(long timestamp, LongConsumer onOffset) {
    var wanted =
        new ListOffsetsRequest.ListOffsetsTopic()
            .name(partition.topic())
            .partitions(
                List.of(
                    new ListOffsetsRequest.ListOffsetsPartition()
                        .partitionIndex(partition.index())
                        .currentLeaderEpoch(partition.image().leaderEpoch())
                        .timestamp(timestamp)));
    ask(
        9,
        new ListOffsetsRequest().replicaId(-1).topics(List.of(wanted)),
        ListOffsetsResponse.class,
        response -> {
          var found = response.topics().getFirst().partitions().getFirst();
          if (found.errorCode() == 0) {
            onOffset.accept(found.offset());
          }
        });
  }

  /** Fetches the first batch with {@code read_committed}. */
  void readFirst() {
    var wanted =
        new FetchRequest.FetchTopic()
            .topic(partition.topic())
            .partitions(
                List.of(
                    new FetchRequest.FetchPartition()
                        .partition(partition.index())
                        .fetchOffset(lastStart)
                        .partitionMaxBytes(1)));
    ask(
        12,
        new FetchRequest().isolationLevel((byte) 1).sessionEpoch(-1).topics(List.of(wanted)),
        FetchResponse.class,
        _ -> {});
  }

  private <R extends Message> void ask(
      int version, Message request, Class<R> type, java.util.function.Consumer<R> onAnswer) {
    connections.to(partition.image().leader()).ask(version, request, type, onAnswer, () -> {});
  }
}
