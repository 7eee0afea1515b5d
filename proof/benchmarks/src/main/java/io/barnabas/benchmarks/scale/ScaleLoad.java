package io.barnabas.benchmarks.scale;

import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.client.network.BrokerConnection;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.DeleteTopicsResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceRequest.PartitionProduceData;
import io.barnabas.protocol.message.ProduceRequest.TopicProduceData;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.record.RecordBatchBuilder;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Creates large numbers of partitions, groups, connections and the like on a broker. Every request
 * must succeed.
 */
final class ScaleLoad implements AutoCloseable {
  private static final int IN_FLIGHT = 200;
  private static final int PARTITIONS_PER_TOPIC = 100;
  private static final int PRODUCERS_PARTITIONS = 50;
  private static final int TIMEOUT_MS = 300_000;

  private final Node node;
  private final Barnabas client;
  private final BrokerConnection connection;
  private final List<Socket> sockets = new ArrayList<>();

  ScaleLoad(Node node) {
    this.node = node;
    client =
        Barnabas.connect(
            new ClientProperties(
                Map.of("bootstrap.servers", node.address(), "request.timeout.ms", "100000")));
    connection = client.cluster().anyConnection();
  }

  /** Creates partitions and writes one record to each. */
  void partitions(int count) {
    createPartitions(count);
    writeToEach(count);
  }

  /** Returns when all partitions serve requests. */
  void createPartitions(int count) {
    for (int i = 0; i < count / PARTITIONS_PER_TOPIC; i++) {
      create("t" + i, PARTITIONS_PER_TOPIC);
    }
    awaitEach(count, 0);
  }

  void writeToEach(int count) {
    askAll(
        count / PARTITIONS_PER_TOPIC,
        9,
        i -> produce("t" + i, PARTITIONS_PER_TOPIC, _ -> new RecordBatchBuilder()),
        ProduceResponse.class,
        ScaleLoad::errorOf);
  }

  /** Waits until every partition reports the given end offset. */
  void awaitEach(int count, long endOffset) {
    var latest = eachPartition(p -> new ListOffsetsPartition().partitionIndex(p).timestamp(-1));
    askAll(
        count / PARTITIONS_PER_TOPIC,
        6,
        i ->
            new ListOffsetsRequest()
                .replicaId(-1)
                .topics(List.of(new ListOffsetsTopic().name("t" + i).partitions(latest))),
        ListOffsetsResponse.class,
        it ->
            lacking(
                it.topics().getFirst().partitions(),
                p -> p.errorCode() == 0 && p.offset() == endOffset));
  }

  void readEach(int count) {
    var fromStart = eachPartition(p -> new FetchPartition().partition(p).partitionMaxBytes(1024));
    askAll(
        count / PARTITIONS_PER_TOPIC,
        12,
        i ->
            new FetchRequest()
                .topics(List.of(new FetchTopic().topic("t" + i).partitions(fromStart))),
        FetchResponse.class,
        it ->
            lacking(
                it.responses().getFirst().partitions(),
                p -> p.records() != null && p.records().sizeBytes() > 0));
  }

  private static <T> List<T> eachPartition(IntFunction<T> part) {
    return IntStream.range(0, PARTITIONS_PER_TOPIC).mapToObj(part).toList();
  }

  private static <T> int lacking(List<T> partitions, Predicate<T> isGood) {
    return PARTITIONS_PER_TOPIC - (int) partitions.stream().filter(isGood).count();
  }

  /** Writes one batch with each of {@code count} producer ids. */
  void producerIds(int count) {
    create("t", PRODUCERS_PARTITIONS);
    askAll(
        count / PRODUCERS_PARTITIONS,
        9,
        i ->
            produce(
                "t",
                PRODUCERS_PARTITIONS,
                p ->
                    new RecordBatchBuilder()
                        .producer((long) i * PRODUCERS_PARTITIONS + p, (short) 0, 0)),
        ProduceResponse.class,
        ScaleLoad::errorOf);
  }

  /** Commits one offset for each of {@code count} groups. */
  void groups(int count) {
    create("t", 1);
    findCoordinator(0);
    var offsets =
        List.of(
            new OffsetCommitRequestTopic()
                .name("t")
                .partitions(List.of(new OffsetCommitRequestPartition())));
    askAll(
        count,
        8,
        i -> new OffsetCommitRequest().groupId("group-" + i).topics(offsets),
        OffsetCommitResponse.class,
        it -> it.topics().getFirst().partitions().getFirst().errorCode());
  }

  void transactionalIds(int count) {
    findCoordinator(1);
    askAll(
        count,
        4,
        i -> new InitProducerIdRequest().transactionalId("id-" + i).transactionTimeoutMs(60_000),
        InitProducerIdResponse.class,
        InitProducerIdResponse::errorCode);
  }

  /** Opens connections, sends ApiVersions on each, and leaves them open. */
  void connections(int count) {
    byte[] apiVersions = HexFormat.of().parseHex("0000000a00120000000000010000");
    try {
      for (int i = 0; i < count; i++) {
        sockets.add(new Socket(InetAddress.getLoopbackAddress(), node.port()));
        sockets.getLast().getOutputStream().write(apiVersions);
        DataInputStream in = new DataInputStream(sockets.getLast().getInputStream());
        in.skipNBytes(in.readInt());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Creates the topics, writes to them, and deletes them. Each request covers one topic. */
  void topics(int count) {
    askAll(
        count,
        7,
        i ->
            new CreateTopicsRequest()
                .topics(
                    List.of(
                        new CreatableTopic()
                            .name("t" + i)
                            .numPartitions(1)
                            .replicationFactor((short) 1))),
        CreateTopicsResponse.class,
        it -> it.topics().getFirst().errorCode());
    askAll(
        count,
        9,
        i -> produce("t" + i, 1, _ -> new RecordBatchBuilder()),
        ProduceResponse.class,
        ScaleLoad::errorOf);
    askAll(
        count,
        5,
        i -> new DeleteTopicsRequest().topicNames(List.of("t" + i)).timeoutMs(TIMEOUT_MS),
        DeleteTopicsResponse.class,
        it -> it.responses().getFirst().errorCode());
  }

  private void create(String topic, int partitions) {
    new TopicAdmin(client.cluster()).create(NewTopic.of(topic, partitions, 1));
  }

  private void findCoordinator(int type) {
    askAll(
        1,
        3,
        _ -> new FindCoordinatorRequest().key("any").keyType((byte) type),
        FindCoordinatorResponse.class,
        FindCoordinatorResponse::errorCode);
  }

  private static ProduceRequest produce(
      String topic, int partitions, IntFunction<RecordBatchBuilder> batch) {
    List<PartitionProduceData> data = new ArrayList<>();
    for (int p = 0; p < partitions; p++) {
      ByteBuffer records =
          batch.apply(p).add(System.currentTimeMillis(), null, ByteBuffer.allocate(10)).build();
      data.add(new PartitionProduceData().index(p).records(Outbound.of(records)));
    }
    return new ProduceRequest()
        .acks((short) -1)
        .timeoutMs(TIMEOUT_MS)
        .topicData(List.of(new TopicProduceData().name(topic).partitionData(data)));
  }

  private static short errorOf(ProduceResponse response) {
    return response.responses().getFirst().partitionResponses().stream()
        .map(it -> it.errorCode())
        .filter(code -> code != 0)
        .findFirst()
        .orElse((short) 0);
  }

  /**
   * Retries a failed request for half a minute, since a partition or coordinator may be loading.
   */
  private <R extends Message> void askAll(
      int count,
      int version,
      IntFunction<Message> request,
      Class<R> type,
      ToIntFunction<R> errorOf) {
    IntFunction<Supplier<R>> send =
        i -> connection.send(request.apply(i), type, (short) version)::await;
    for (int first = 0; first < count; first += IN_FLIGHT) {
      List<Supplier<R>> sent =
          IntStream.range(first, Math.min(count, first + IN_FLIGHT)).mapToObj(send).toList();
      for (int i = 0; i < sent.size(); i++) {
        R response = sent.get(i).get();
        for (int tries = 0; errorOf.applyAsInt(response) != 0; tries++) {
          if (tries == 25) {
            throw new IllegalStateException("Request " + (first + i) + " failed: " + response);
          }
          LockSupport.parkNanos(tries * 100_000_000L);
          response = send.apply(first + i).get();
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    client.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
