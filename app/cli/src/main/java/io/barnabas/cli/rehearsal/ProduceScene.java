package io.barnabas.cli.rehearsal;

import io.barnabas.client.ServerErrorException;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.network.BrokerConnection;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntFunction;

/** Producers, idempotent and not, with single records and with full batches. */
record ProduceScene(BrokerConnection connection, int times) {
  private static final int BATCH_RECORDS = 160;
  private static final int MANY = 20;
  private static final int SOME = 5;
  private static final int VALUE_BYTES = 100;
  private static final int TIMEOUT_MS = 30_000;
  private static final short ALL = -1;

  void play(TopicView singles, TopicView batches) {
    produce(singles, 1, times, MANY);
    produce(singles, 1, times / 16, 1);
    produceIdempotently(singles, 1, times / 2, MANY);
    produce(batches, BATCH_RECORDS, times / 25, SOME);
    produceIdempotently(batches, BATCH_RECORDS, times / 25, SOME);
  }

  private void produce(TopicView topic, int records, int count, int inFlight) {
    ByteBuffer batch = batch(new RecordBatchBuilder(), records);
    send(topic, count, inFlight, _ -> batch);
  }

  private void produceIdempotently(TopicView topic, int records, int count, int inFlight) {
    InitProducerIdResponse producer =
        connection.ask(
            new InitProducerIdRequest().transactionalId(null), InitProducerIdResponse.class);
    long id = producer.producerId();
    short epoch = producer.producerEpoch();
    send(
        topic,
        count,
        inFlight,
        inPartition ->
            batch(new RecordBatchBuilder().producer(id, epoch, inPartition * records), records));
  }

  /**
   * Sends to the partitions in turn.
   *
   * @param batch makes the batch that is so many batches behind a partition's first
   */
  private void send(TopicView topic, int count, int inFlight, IntFunction<ByteBuffer> batch) {
    int partitions = topic.partitions().size();
    new RequestStream<>(
            connection,
            ProduceResponse.class,
            ProduceRequest.HIGHEST_VERSION,
            it -> answer(it).errorCode())
        .send(
            count,
            inFlight,
            number -> request(topic, number % partitions, batch.apply(number / partitions)));
  }

  /** Writes a batch to partition 0, and gives its offset. */
  static long produceOne(BrokerConnection connection, TopicView topic, ByteBuffer batch) {
    var written = answer(connection.ask(request(topic, 0, batch), ProduceResponse.class));
    ServerErrorException.check(written.errorCode(), null);
    return written.baseOffset();
  }

  /** Adds records of one size to a batch. */
  static ByteBuffer batch(RecordBatchBuilder builder, int records) {
    long nowMs = System.currentTimeMillis();
    for (int record = 0; record < records; record++) {
      builder.add(nowMs, null, ByteBuffer.allocate(VALUE_BYTES));
    }
    return builder.build();
  }

  private static ProduceRequest request(TopicView topic, int partition, ByteBuffer batch) {
    ProduceRequest.PartitionProduceData data =
        new ProduceRequest.PartitionProduceData()
            .index(partition)
            .records(Outbound.of(batch.duplicate()));
    ProduceRequest.TopicProduceData topicData =
        new ProduceRequest.TopicProduceData().topicId(topic.id()).partitionData(List.of(data));
    return new ProduceRequest().acks(ALL).timeoutMs(TIMEOUT_MS).topicData(List.of(topicData));
  }

  private static ProduceResponse.PartitionProduceResponse answer(ProduceResponse response) {
    return response.responses().getFirst().partitionResponses().getFirst();
  }
}
