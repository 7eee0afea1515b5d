package io.barnabas.simulator.share;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.ShareFetchRequest.FetchPartition;
import io.barnabas.protocol.message.ShareFetchRequest.FetchTopic;
import io.barnabas.protocol.message.ShareFetchRequest.ForgottenTopic;
import io.barnabas.protocol.message.ShareFetchResponse;
import io.barnabas.protocol.message.ShareFetchResponse.PartitionData;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;
import io.barnabas.simulator.share.Acknowledgement.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Fetches and acknowledges for one member at one broker. Ignores the assignment, so that members
 * compete for records, and keeps fetching from a former leader until it gets an error.
 */
final class ShareFetcher {
  private static final int VERSION = 2;
  private static final int MAX_PAUSE_MS = 250;
  private static final int MAX_WAIT_MS = 400;
  private static final int ALWAYS_ACCEPTED_DELIVERY = 4;

  private final ShareGroupContext world;
  private final String memberId;
  private final int broker;
  private final SeededRandomness chance;
  private final boolean isExact;
  private final WireClient client;

  /** The session's partitions, with the deliveries that are not acknowledged. */
  private final Map<DeliveryHistory, Map<Long, Delivery>> held = new LinkedHashMap<>();

  private final List<ForgottenTopic> forgotten = new ArrayList<>();
  private ShareSession session;
  private int port;

  /** The state when a request was sent, used to check its response. */
  private record Asked(
      long atNs, Map<DeliveryHistory, Integer> epochs, List<Acknowledgement> acks) {}

  ShareFetcher(ShareGroupContext world, String memberId, int broker) {
    this.world = world;
    this.memberId = memberId;
    this.broker = broker;
    chance = world.newChance();
    isExact = chance.chance(500);
    client = world.newClient(() -> port);
    session = newSession();
  }

  private ShareSession newSession() {
    return new ShareSession(memberId + " at broker " + broker);
  }

  void start() {
    world.later(chance.nextInt(world.isCalm() ? MAX_PAUSE_MS / 5 : MAX_PAUSE_MS), this::fetch);
  }

  private void startOver() {
    held.clear();
    forgotten.clear();
    session = newSession();
    start();
  }

  private void fetch() {
    if (!world.isCalm() && chance.chance(40)) {
      world.later(chance.nextInt(MAX_WAIT_MS), client::drop);
    }
    if (forgotten.isEmpty()) {
      addLedPartitions();
    }
    if (held.isEmpty() && forgotten.isEmpty()) {
      world.later(MAX_PAUSE_MS, this::fetch);
      return;
    }
    Asked asked = new Asked(world.nowNs(), new HashMap<>(), new ArrayList<>());
    client.ask(
        VERSION,
        request(asked),
        ShareFetchResponse.class,
        response -> onResponse(asked, response),
        this::startOver);
  }

  private void addLedPartitions() {
    for (DeliveryHistory partition : world.partitions()) {
      if (partition.isInitialized() && world.latest(partition).leader() == broker) {
        port = world.routes().leader(partition.topic(), partition.index());
        held.computeIfAbsent(partition, _ -> new TreeMap<>());
      }
    }
  }

  private ShareFetchRequest request(Asked asked) {
    boolean renews = !world.isCalm() && chance.chance(50);
    Map<DeliveryHistory, FetchPartition> wanted = new LinkedHashMap<>();
    for (DeliveryHistory partition : held.keySet()) {
      asked.epochs().put(partition, world.epochAt(broker, partition));
      List<Acknowledgement> acks = decide(partition, renews);
      asked.acks().addAll(acks);
      wanted.put(
          partition,
          new FetchPartition()
              .partitionIndex(partition.index())
              .acknowledgementBatches(acks.stream().map(Acknowledgement::send).toList()));
    }
    ShareFetchRequest request =
        new ShareFetchRequest()
            .groupId(world.group())
            .memberId(memberId)
            .shareSessionEpoch(session.advance())
            .shareAcquireMode((byte) (isExact ? 1 : 0))
            .topics(byTopic(wanted))
            .forgottenTopicsData(List.copyOf(forgotten));
    forgotten.clear();
    return renews
        ? request.isRenewAck(true).maxBytes(0)
        : request.maxWaitMs(MAX_WAIT_MS).minBytes(1).maxRecords(1 + chance.nextInt(30));
  }

  private static List<FetchTopic> byTopic(Map<DeliveryHistory, FetchPartition> wanted) {
    Map<String, FetchTopic> topics = new LinkedHashMap<>();
    wanted.forEach(
        (partition, asked) ->
            topics
                .computeIfAbsent(
                    partition.topic(),
                    _ ->
                        new FetchTopic().topicId(partition.topicId()).partitions(new ArrayList<>()))
                .partitions()
                .add(asked));
    return List.copyOf(topics.values());
  }

  /**
   * Chooses the acknowledgements to send. Some deliveries are held for a later request, and some
   * until their lock expires.
   */
  private List<Acknowledgement> decide(DeliveryHistory partition, boolean renews) {
    Map<Long, Delivery> own = Objects.requireNonNull(held.get(partition));
    List<Acknowledgement> acks = new ArrayList<>();
    for (Delivery delivery : List.copyOf(own.values())) {
      boolean misbehaves = !world.isCalm() && delivery.count() < ALWAYS_ACCEPTED_DELIVERY;
      if (renews) {
        acks.add(new Acknowledgement(partition, delivery, Verdict.RENEW));
      } else if (misbehaves && chance.chance(20)) {
        own.remove(delivery.offset());
      } else if (!misbehaves || chance.chance(850)) {
        own.remove(delivery.offset());
        acks.add(new Acknowledgement(partition, delivery, verdict(delivery, misbehaves)));
      }
    }
    return acks;
  }

  private Verdict verdict(Delivery delivery, boolean misbehaves) {
    if (!delivery.isRecord()) {
      return Verdict.GAP;
    }
    if (misbehaves && chance.chance(250)) {
      return world.settings().hasDeadLetters() && chance.chance(300)
          ? Verdict.REJECT
          : Verdict.RELEASE;
    }
    return Verdict.ACCEPT;
  }

  private void onResponse(Asked asked, ShareFetchResponse response) {
    // Session errors are expected: a connection may have broken between requests, or its last
    // request may have arrived late.
    if (response.errorCode() == ErrorCode.SHARE_SESSION_NOT_FOUND.code()
        || response.errorCode() == ErrorCode.INVALID_SHARE_SESSION_EPOCH.code()) {
      startOver();
      return;
    }
    if (response.errorCode() != 0) {
      throw new Violation("The session of %s is refused: %s".formatted(session, response));
    }
    session.provedAlive();
    for (var topic : response.responses()) {
      for (PartitionData data : topic.partitions()) {
        onPartition(asked, world.partition(topic.topicId(), data.partitionIndex()), data);
      }
    }
    start();
  }

  private void onPartition(Asked asked, DeliveryHistory partition, PartitionData data) {
    ErrorCode ackError = WireClient.errorOf(data.acknowledgeErrorCode());
    asked.acks().stream()
        .filter(ack -> ack.partition().equals(partition))
        .forEach(ack -> ack.answered(ackError, world.nowNs()));
    switch (WireClient.errorOf(data.errorCode())) {
      case NONE -> take(asked, partition, data);
      case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR, CORRUPT_MESSAGE -> forget(partition);
      default -> throw new Violation("%s can't fetch %s: %s".formatted(session, partition, data));
    }
  }

  private void forget(DeliveryHistory partition) {
    held.remove(partition);
    forgotten.add(
        new ForgottenTopic().topicId(partition.topicId()).partitions(List.of(partition.index())));
  }

  private void take(Asked asked, DeliveryHistory partition, PartitionData data) {
    int epoch = Objects.requireNonNull(asked.epochs().get(partition));
    int sureEpoch = epoch == world.latest(partition).leaderEpoch() ? epoch : Delivery.DEPOSED;
    Map<Long, Record> records = recordsOf(data);
    for (var range : data.acquiredRecords()) {
      for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
        Record record = records.get(offset);
        Delivery delivery =
            new Delivery(
                session,
                offset,
                record != null,
                record == null ? null : record.value(),
                range.deliveryCount(),
                sureEpoch,
                asked.atNs());
        partition.delivered(delivery, world.nowNs());
        Objects.requireNonNull(held.get(partition)).put(offset, delivery);
      }
    }
  }

  private static Map<Long, Record> recordsOf(PartitionData data) {
    Map<Long, Record> records = new HashMap<>();
    for (RecordBatch batch :
        RecordBatches.whole(WireClient.bytes(Objects.requireNonNull(data.records())))) {
      if (!batch.isCrcValid() || batch.isControl()) {
        throw new Violation("A member is sent " + batch);
      }
      batch.records(batch.sizeBytes()).forEach(record -> records.put(record.offset(), record));
    }
    return records;
  }
}
