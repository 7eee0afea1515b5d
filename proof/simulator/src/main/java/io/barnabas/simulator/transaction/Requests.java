package io.barnabas.simulator.transaction;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AddOffsetsToTxnRequest;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.barnabas.protocol.message.EndTxnRequest;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceRequest.PartitionProduceData;
import io.barnabas.protocol.message.ProduceRequest.TopicProduceData;
import io.barnabas.protocol.message.TxnOffsetCommitRequest;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.barnabas.protocol.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.simulator.Routes;
import java.nio.ByteBuffer;
import java.util.List;

/** The requests of one transactional producer in one epoch. */
record Requests(String transactionalId, long producerId, short producerEpoch) {
  static final int TIMEOUT_MS = 3_000;

  static InitProducerIdRequest init(String transactionalId) {
    return new InitProducerIdRequest()
        .transactionalId(transactionalId)
        .transactionTimeoutMs(TIMEOUT_MS);
  }

  /** The group whose offsets the producer commits. */
  static String group(String transactionalId) {
    return "group of " + transactionalId;
  }

  AddPartitionsToTxnRequest addPartitions(List<Integer> partitions) {
    return new AddPartitionsToTxnRequest()
        .v3AndBelowTransactionalId(transactionalId)
        .v3AndBelowProducerId(producerId)
        .v3AndBelowProducerEpoch(producerEpoch)
        .v3AndBelowTopics(
            List.of(
                new AddPartitionsToTxnTopic().name(TransactionWorld.TOPIC).partitions(partitions)));
  }

  AddOffsetsToTxnRequest addOffsets() {
    return new AddOffsetsToTxnRequest()
        .transactionalId(transactionalId)
        .producerId(producerId)
        .producerEpoch(producerEpoch)
        .groupId(group(transactionalId));
  }

  ProduceRequest produce(int partition, int sequence, Entry entry, long nowMs) {
    // Workloads that follow each other in a compacted topic number their entries alike.
    ByteBuffer key = entry.toBytes().putInt(0, transactionalId.hashCode());
    PartitionProduceData data =
        new PartitionProduceData()
            .index(partition)
            .records(
                Outbound.of(
                    new RecordBatchBuilder()
                        .producer(producerId, producerEpoch, sequence)
                        .transactional()
                        .add(nowMs, key, entry.toBytes())
                        .build()));
    return new ProduceRequest()
        .transactionalId(transactionalId)
        .acks((short) -1)
        .timeoutMs(TIMEOUT_MS / 10)
        .topicData(
            List.of(
                new TopicProduceData().name(TransactionWorld.TOPIC).partitionData(List.of(data))));
  }

  TxnOffsetCommitRequest commitOffset(long offset) {
    TxnOffsetCommitRequestPartition partition =
        new TxnOffsetCommitRequestPartition()
            .partitionIndex(0)
            .committedOffset(offset)
            .committedMetadata("");
    return new TxnOffsetCommitRequest()
        .transactionalId(transactionalId)
        .groupId(group(transactionalId))
        .producerId(producerId)
        .producerEpoch(producerEpoch)
        .topics(
            List.of(
                new TxnOffsetCommitRequestTopic()
                    .name(TransactionWorld.TOPIC)
                    .partitions(List.of(partition))));
  }

  EndTxnRequest end(boolean commit) {
    return new EndTxnRequest()
        .transactionalId(transactionalId)
        .producerId(producerId)
        .producerEpoch(producerEpoch)
        .committed(commit);
  }

  /** The port of the broker that serves one of these requests. */
  int route(Message request, Routes routes) {
    return switch (request) {
      case ProduceRequest produce ->
          routes.leader(
              TransactionWorld.TOPIC,
              produce.topicData().getFirst().partitionData().getFirst().index());
      case TxnOffsetCommitRequest commit ->
          routes.coordinator(InternalTopics.OFFSETS, commit.groupId());
      default -> routes.coordinator(InternalTopics.TRANSACTIONS, transactionalId);
    };
  }

  /** An abort marker from a coordinator that is older than any other. */
  WriteTxnMarkersRequest staleAbort(int offsetsPartition) {
    WritableTxnMarkerTopic topic =
        new WritableTxnMarkerTopic()
            .name(InternalTopics.OFFSETS)
            .partitionIndexes(List.of(offsetsPartition));
    return new WriteTxnMarkersRequest()
        .markers(
            List.of(
                new WritableTxnMarker()
                    .producerId(producerId)
                    .producerEpoch(producerEpoch)
                    .coordinatorEpoch(-1)
                    .topics(List.of(topic))));
  }
}
