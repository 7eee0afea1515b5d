package io.barnabas.broker.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.EndTxnRequest;
import io.barnabas.protocol.message.EndTxnResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/** Writes in transactions as the newest clients do, one request after the other. */
public final class TransactionalProducer {
  /** The broker adds the partitions of a transaction to it. */
  public static final int PRODUCE_VERSION = 12;

  /** The broker only verifies that the client has added them. */
  public static final int OLD_PRODUCE_VERSION = 9;

  private static final int END_VERSION = 5;
  private static final byte TRANSACTION = 1;

  private final WireClient client;
  private final String id;
  private long producerId;
  private short epoch;

  /** What comes next, by partition. */
  private final Map<TopicPartition, Integer> sequences = new HashMap<>();

  public TransactionalProducer(SimulatedBroker broker, String id) {
    this(broker.world(), broker.connect(), id);
  }

  /**
   * @param client to the broker that coordinates the transactions of this id
   */
  public TransactionalProducer(SimulatedWorld world, WireClient client, String id) {
    this.client = client;
    this.id = id;
    client.ask(3, new FindCoordinatorRequest().key(id).keyType(TRANSACTION));
    InitProducerIdResponse found = init();
    for (int tries = 0; found.errorCode() != 0; tries++) {
      assertThat(tries).as("InitProducerId fails with %d", found.errorCode()).isLessThan(10_000);
      world.runFor(10_000_000); // its coordinator is being loaded
      found = init();
    }
    producerId = found.producerId();
    epoch = found.producerEpoch();
  }

  private InitProducerIdResponse init() {
    return client.ask(
        4, new InitProducerIdRequest().transactionalId(id).transactionTimeoutMs(60_000));
  }

  public long producerId() {
    return producerId;
  }

  public short epoch() {
    return epoch;
  }

  /** Writes one record of 100 bytes to a partition; gives the error. */
  public ErrorCode write(String topic, int partition) {
    return write(PRODUCE_VERSION, id, topic, partition);
  }

  /**
   * @param transactionalId as the request says, null for none
   */
  public ErrorCode write(int version, String transactionalId, String topic, int partition) {
    return write(client, version, transactionalId, new TopicPartition(topic, partition));
  }

  /** Writes to a partition that another broker leads than the one that coordinates. */
  public ErrorCode write(WireClient leader, int version, TopicPartition partition) {
    return write(leader, version, id, partition);
  }

  private ErrorCode write(
      WireClient leader, int version, String transactionalId, TopicPartition partition) {
    int sequence = sequences.getOrDefault(partition, 0);
    ByteBuffer batch =
        new RecordBatchBuilder()
            .producer(producerId, epoch, sequence)
            .transactional()
            .add(0, null, ByteBuffer.allocate(100))
            .build();
    ProduceRequest request =
        Topics.request(-1, partition.topic(), Map.of(partition.partition(), batch))
            .transactionalId(transactionalId);
    ProduceResponse answer = leader.ask(version, request);
    ErrorCode error = Topics.error(answer.responses().getFirst().partitionResponses().getFirst());
    sequences.put(partition, error == ErrorCode.NONE ? sequence + 1 : sequence);
    return error;
  }

  public void end(boolean commits) {
    EndTxnResponse ended =
        client.ask(
            END_VERSION,
            new EndTxnRequest()
                .transactionalId(id)
                .producerId(producerId)
                .producerEpoch(epoch)
                .committed(commits));
    assertThat(ErrorCode.forCode(ended.errorCode())).isEqualTo(ErrorCode.NONE);
    producerId = ended.producerId();
    epoch = ended.producerEpoch();
    sequences.clear();
  }
}
