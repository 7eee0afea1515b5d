package io.barnabas.broker.cluster;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.environment.Clock;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.JoinGroupRequest;
import io.barnabas.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.barnabas.protocol.message.JoinGroupResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopic;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs a named scenario against a broker that has a topic "t", and reports what a client observes.
 */
record SettingProbe(SimulatedBroker broker, Clock clock) {
  private static final long HOUR_MS = 3_600_000;

  SettingProbe(SimulatedBroker broker) {
    this(
        broker,
        broker
            .world()
            .start(broker.world().newVolume(Path.of("/client")), 1)
            .shards()
            .getFirst()
            .clock());
  }

  Object observe(String probe) {
    return switch (probe) {
      case "8 hours ahead" -> Topics.error(produce(8 * HOUR_MS, 10));
      case "8 hours behind" -> Topics.error(produce(-8 * HOUR_MS, 10));
      case "large keyless record" -> Topics.error(produce(0, 700_000));
      case "append time" -> produce(0, 10).logAppendTimeMs() > 0;
      case "start after 6 min" -> logStartAfter(0, 0, 360_000);
      case "start of old records" -> logStartAfter(-2 * HOUR_MS, -2 * HOUR_MS, 360_000);
      case "start of old and new" -> logStartAfter(-175 * HOUR_MS, -160 * HOUR_MS, 360_000);
      case "start of expired" -> logStartAfter(-200 * HOUR_MS, -200 * HOUR_MS, 360_000);
      case "advertised address" -> advertisedAddress();
      case "fetch session" -> broker.connect().<FetchResponse>ask(11, fetch()).sessionId() != 0;
      case "join for 10 s" -> join();
      case "second classic member" -> secondClassicMember();
      case "commit on a slow disk" -> commitOnSlowDisk();
      case "commit" -> commit();
      case "offset after 11 min" -> committedAfter(660_000);

      case "second member" -> secondMember();
      case "transaction of 1 min" -> ErrorCode.forCode(initTransactions().errorCode());
      case "epoch after 2 min" -> epochAfter(120_000);
      case "oldest record of one key" -> oldestOfOneKey();
      case "sequence gap after 11 min" -> gapAfter(660_000);
      default -> throw new IllegalArgumentException(probe);
    };
  }

  private RecordBatchBuilder record(long shiftMs, int bytes) {
    return new RecordBatchBuilder().add(clock.wallMs() + shiftMs, null, ByteBuffer.allocate(bytes));
  }

  private PartitionProduceResponse produce(long shiftMs, int bytes) {
    return produce(record(shiftMs, bytes));
  }

  private PartitionProduceResponse produce(RecordBatchBuilder batch) {
    return new Topics(broker.connect()).produce("t", 0, batch.build());
  }

  private long logStartAfter(long firstShiftMs, long secondShiftMs, long waitMs) {
    produce(0, 700_000);
    pause(secondShiftMs - firstShiftMs);
    produce(0, 700_000);
    pause(-secondShiftMs);
    broker.runForMs(waitMs);
    return produce(0, 10).logStartOffset();
  }

  private void pause(long durationMs) {
    if (durationMs > 0) {
      broker.stop();
      broker.crash();
      broker.runForMs(durationMs);
      broker.start();
    }
  }

  private ErrorCode gapAfter(long waitMs) {
    produce(record(0, 1).producer(7, (short) 0, 0));
    broker.runForMs(waitMs);
    return Topics.error(produce(record(0, 1).producer(7, (short) 0, 5)));
  }

  private String advertisedAddress() {
    MetadataResponse response = broker.connect().ask(9, new MetadataRequest());
    return response.brokers().getFirst().host() + ":" + response.brokers().getFirst().port();
  }

  private static FetchRequest fetch() {
    return new FetchRequest()
        .sessionEpoch(0)
        .topics(List.of(new FetchTopic().topic("t").partitions(List.of(new FetchPartition()))));
  }

  private WireClient coordinator(int type) {
    WireClient client = broker.connect();
    client.ask(3, new FindCoordinatorRequest().keyType((byte) type).key("g"));
    broker.runForMs(1_000);
    return client;
  }

  private ErrorCode join() {
    JoinGroupResponse response =
        coordinator(0)
            .ask(
                3,
                new JoinGroupRequest()
                    .groupId("g")
                    .sessionTimeoutMs(10_000)
                    .rebalanceTimeoutMs(10_000)
                    .protocolType("x")
                    .protocols(List.of(new JoinGroupRequestProtocol().name("y"))));
    return ErrorCode.forCode(response.errorCode());
  }

  private ErrorCode secondClassicMember() {
    join();
    return join();
  }

  private ErrorCode commitOnSlowDisk() {
    WireClient client = coordinator(0);
    broker.volume().setHung(true);
    client.send(7, commitRequest());
    broker.runForMs(1_000);
    broker.volume().setHung(false);
    return errorOf(client.receive(7, commitRequest()));
  }

  private ErrorCode commit() {
    return errorOf(coordinator(0).ask(7, commitRequest()));
  }

  private static OffsetCommitRequest commitRequest() {
    var offset = new OffsetCommitRequestPartition().committedOffset(5).committedMetadata("a note");
    return new OffsetCommitRequest()
        .groupId("g")
        .topics(List.of(new OffsetCommitRequestTopic().name("t").partitions(List.of(offset))));
  }

  private static ErrorCode errorOf(OffsetCommitResponse response) {
    return ErrorCode.forCode(response.topics().getFirst().partitions().getFirst().errorCode());
  }

  private long committedAfter(long waitMs) {
    commit();
    broker.runForMs(waitMs);
    OffsetFetchResponse response =
        broker
            .connect()
            .ask(
                5,
                new OffsetFetchRequest()
                    .groupId("g")
                    .topics(
                        List.of(
                            new OffsetFetchRequestTopic().name("t").partitionIndexes(List.of(0)))));
    return response.topics().getFirst().partitions().getFirst().committedOffset();
  }

  private ConsumerGroupHeartbeatResponse heartbeat(String member, String assignor) {
    return coordinator(0)
        .ask(
            1,
            new ConsumerGroupHeartbeatRequest()
                .groupId("g")
                .memberId(member)
                .serverAssignor(assignor)
                .rebalanceTimeoutMs(10_000)
                .subscribedTopicNames(List.of("t"))
                .topicPartitions(List.of()));
  }

  private ErrorCode secondMember() {
    heartbeat("a", "range");
    return ErrorCode.forCode(heartbeat("b", "uniform").errorCode());
  }

  /** The timestamps are far enough apart that each record gets its own segment. */
  private long oldestOfOneKey() {
    for (int weeks = 4; weeks >= 0; weeks -= 2) {
      long timeMs = clock.wallMs() - weeks * 168 * HOUR_MS;
      produce(new RecordBatchBuilder().add(timeMs, ByteBuffer.allocate(1), ByteBuffer.allocate(1)));
    }
    broker.runForMs(60_000);
    FetchRequest request = fetch();
    request.topics().getFirst().partitions().getFirst().partitionMaxBytes(1000);
    FetchResponse response = broker.connect().ask(11, request);
    ByteBuffer records = response.responses().getFirst().partitions().getFirst().records().bytes();
    return RecordBatch.at(records, records.position()).baseOffset();
  }

  private int epochAfter(long waitMs) {
    initTransactions();
    broker.runForMs(waitMs);
    return initTransactions().producerEpoch();
  }

  private InitProducerIdResponse initTransactions() {
    return coordinator(1)
        .ask(2, new InitProducerIdRequest().transactionalId("g").transactionTimeoutMs(60_000));
  }
}
