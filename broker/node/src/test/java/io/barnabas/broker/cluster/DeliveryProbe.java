package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.InitializeShareGroupStateRequest;
import io.barnabas.protocol.message.InitializeShareGroupStateResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.ShareFetchRequest.AcknowledgementBatch;
import io.barnabas.protocol.message.ShareFetchResponse;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.record.RecordBatchBuilder;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Acts as the only member of the share group "g", and reports what is delivered to it. */
final class DeliveryProbe {
  private static final byte RELEASE = 2;
  private static final byte REJECT = 3;
  private static final byte RENEW = 4;
  private static final String STATE_TOPIC = "__share_group_state";

  private final SettingTrial trial;
  private final WireClient client;
  private int sessionEpoch;

  DeliveryProbe(SettingTrial trial) {
    this.trial = trial.set("share.auto.offset.reset=earliest");
    this.client = trial.broker().connect();
    trial.findCoordinator(0, "g");
  }

  Object observe(String probe) {
    if (probe.equals("assigned soon after an outage")) {
      return isAssignedAfterOutage();
    }
    produce(probe.equals("records held") ? 100 : 1);
    heartbeat(0);
    long held = fetch(1_000);
    return switch (probe) {
      case "records held" -> held + fetch(0) + fetch(0);
      case "deliveries in 5 s" -> deliveriesWithin(5_000);
      case "redelivered in 20 s" -> fetch(20_000) > 0;
      case "second session" -> secondSession();
      case "renewal" -> renew();
      case "dead letter topic made" -> isDeadLetterTopicMade();
      case "write on a slow disk" -> writeOnSlowDisk();
      case "codec of the state" -> trial.batches(STATE_TOPIC).getFirst().compression();
      default -> throw new IllegalArgumentException(probe);
    };
  }

  /**
   * Produces one record if {@code records} is 1, and otherwise up to three batches of that size.
   */
  private void produce(int records) {
    for (int i = 0; i < Math.min(3, records); i++) {
      RecordBatchBuilder batch = new RecordBatchBuilder();
      IntStream.range(0, records)
          .forEach(_ -> batch.add(trial.broker().world().wallMs(), null, null));
      trial.produce(batch);
    }
  }

  private int deliveriesWithin(long spanMs) {
    long endMs = trial.broker().world().wallMs() + spanMs;
    int deliveries = 1;
    while (fetch((int) (endMs - trial.broker().world().wallMs()), RELEASE) > 0) {
      deliveries++;
    }
    return deliveries;
  }

  private ErrorCode secondSession() {
    ShareFetchResponse response = trial.ask(2, request(0).memberId("b").shareSessionEpoch(0));
    return ErrorCode.forCode(response.errorCode());
  }

  private ErrorCode renew() {
    return acknowledged(
        client.ask(2, request(0, RENEW).isRenewAck(true).maxRecords(0).maxBytes(0)));
  }

  private boolean isDeadLetterTopicMade() {
    fetch(5_000, REJECT);
    MetadataResponse all = trial.ask(9, new MetadataRequest().topics(null));
    return all.topics().stream().anyMatch(it -> it.name().equals("dead.t"));
  }

  /** Calls the share coordinator directly, because a share partition would retry. */
  private ErrorCode writeOnSlowDisk() {
    var topic =
        new InitializeShareGroupStateRequest.InitializeStateData()
            .topicId(trial.topicId())
            .partitions(List.of(new InitializeShareGroupStateRequest.PartitionData()));
    var request = new InitializeShareGroupStateRequest().groupId("other").topics(List.of(topic));
    trial.broker().volume().setHung(true);
    client.send(0, request);
    trial.broker().runForMs(1_000);
    trial.broker().volume().setHung(false);
    InitializeShareGroupStateResponse response = client.receive(0, request);
    return ErrorCode.forCode(response.results().getFirst().partitions().getFirst().errorCode());
  }

  private boolean isAssignedAfterOutage() {
    trial.findCoordinator(2, "g:" + trial.topicId() + ":0");
    trial.alter(SettingTrial.TOPIC, STATE_TOPIC, "max.message.bytes=1");
    int epoch = heartbeat(0).memberEpoch();
    for (int i = 0; i < 35; i++) {
      trial.broker().runForMs(1_000);
      epoch = heartbeat(epoch).memberEpoch();
    }
    trial.alter(SettingTrial.TOPIC, STATE_TOPIC, "max.message.bytes=100000");
    for (int i = 0; i < 4; i++) {
      trial.broker().runForMs(1_000);
      ShareGroupHeartbeatResponse response = heartbeat(epoch);
      epoch = response.memberEpoch();
      if (response.assignment() != null && !response.assignment().topicPartitions().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private ShareGroupHeartbeatResponse heartbeat(int epoch) {
    return client.ask(
        1,
        new ShareGroupHeartbeatRequest()
            .groupId("g")
            .memberId("a")
            .memberEpoch(epoch)
            .subscribedTopicNames(List.of("t")));
  }

  private static ErrorCode acknowledged(ShareFetchResponse response) {
    assertThat(response.errorCode()).isZero();
    return ErrorCode.forCode(
        response.responses().getFirst().partitions().getFirst().acknowledgeErrorCode());
  }

  /** The number of records acquired. */
  private long fetch(int maxWaitMs, Byte... firstRecordsFate) {
    ShareFetchResponse response = client.ask(2, request(maxWaitMs, firstRecordsFate));
    assertThat(response.errorCode()).isZero();
    return response.responses().stream()
        .flatMap(it -> it.partitions().stream())
        .flatMap(it -> it.acquiredRecords().stream())
        .mapToLong(it -> it.lastOffset() - it.firstOffset() + 1)
        .sum();
  }

  private ShareFetchRequest request(int maxWaitMs, Byte... firstRecordsFate) {
    var partition =
        new ShareFetchRequest.FetchPartition()
            .acknowledgementBatches(
                Stream.of(firstRecordsFate)
                    .map(it -> new AcknowledgementBatch().acknowledgeTypes(List.of(it)))
                    .toList());
    var topic =
        new ShareFetchRequest.FetchTopic().topicId(trial.topicId()).partitions(List.of(partition));
    return new ShareFetchRequest()
        .groupId("g")
        .memberId("a")
        .shareSessionEpoch(sessionEpoch++)
        .maxWaitMs(maxWaitMs)
        .maxRecords(500)
        .topics(List.of(topic));
  }
}
