package io.barnabas.cli.rehearsal;

import io.barnabas.client.ServerErrorException;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.network.BrokerConnection;
import io.barnabas.protocol.channel.Fetches;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;

/** Consumers of one partition at a time: behind its end, and waiting at it. */
record FetchScene(BrokerConnection connection, int times) {
  private static final int SMALL_BYTES = 20_000;
  private static final int LARGE_BYTES = 1 << 20;
  private static final int IN_FLIGHT = 3;

  /** Fetches begin as far apart, in records. */
  private static final int STRIDE = 997;

  private static final int MAX_WAIT_MS = 500;

  /** Reads what is there, in small pieces and in large ones. */
  void catchUp(TopicView topic) {
    read(topic, times / 4, SMALL_BYTES);
    read(topic, times / 50, LARGE_BYTES);
  }

  private void read(TopicView topic, int count, int maxBytes) {
    FetchResponse first = connection.ask(request(topic, 0, 0, maxBytes), FetchResponse.class);
    long end = answer(first).highWatermark();
    int partitions = topic.partitions().size();
    new RequestStream<>(
            connection, FetchResponse.class, FetchRequest.HIGHEST_VERSION, FetchScene::errorCode)
        .send(
            count,
            IN_FLIGHT,
            number -> request(topic, number % partitions, (long) number * STRIDE % end, maxBytes));
  }

  /** Waits for each next record: first without a session, then in one (KIP-227). */
  void follow(TopicView topic, BrokerConnection producing) {
    ByteBuffer batch = ProduceScene.batch(new RecordBatchBuilder(), 1);
    LongSupplier produce = () -> ProduceScene.produceOne(producing, topic, batch);
    long offset = produce.getAsLong() + 1;
    for (int round = 0; round < times; round++) {
      await(request(topic, 0, offset++, LARGE_BYTES), produce);
    }
    // A new session is answered at once if there is anything; here it waits in vain.
    FetchRequest opening = request(topic, 0, offset, LARGE_BYTES).sessionEpoch(0).maxWaitMs(1);
    FetchResponse session = connection.ask(opening, FetchResponse.class);
    ServerErrorException.check(session.errorCode(), null);
    for (int epoch = 1; epoch < times; epoch++) {
      FetchRequest next = request(topic, 0, offset++, LARGE_BYTES);
      await(next.sessionId(session.sessionId()).sessionEpoch(epoch), produce);
    }
  }

  private void await(FetchRequest request, LongSupplier produce) {
    var waiting = connection.send(request, FetchResponse.class, FetchRequest.HIGHEST_VERSION);
    long _ = produce.getAsLong();
    ServerErrorException.check((short) errorCode(waiting.await()), null);
  }

  private static FetchRequest request(TopicView topic, int partition, long offset, int maxBytes) {
    return Fetches.of(topic.id(), topic.name(), Fetches.at(partition, offset, maxBytes))
        .minBytes(1)
        .maxWaitMs(MAX_WAIT_MS);
  }

  private static int errorCode(FetchResponse response) {
    return response.errorCode() != 0 ? response.errorCode() : answer(response).errorCode();
  }

  private static FetchResponse.PartitionData answer(FetchResponse response) {
    return response.responses().getFirst().partitions().getFirst();
  }
}
