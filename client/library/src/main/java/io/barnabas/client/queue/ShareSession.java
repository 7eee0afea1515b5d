package io.barnabas.client.queue;

import io.barnabas.client.Deserializer;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.consume.Chunk;
import io.barnabas.client.consume.ChunkReader;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.network.BrokerConnection;
import io.barnabas.client.queue.HeldRecords.Delivery;
import io.barnabas.client.queue.HeldRecords.Partition;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.JobQueueTag;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.ShareFetchRequest.AcknowledgementBatch;
import io.barnabas.protocol.message.ShareFetchRequest.FetchPartition;
import io.barnabas.protocol.message.ShareFetchRequest.FetchTopic;
import io.barnabas.protocol.message.ShareFetchRequest.ForgottenTopic;
import io.barnabas.protocol.message.ShareFetchResponse;
import io.barnabas.protocol.message.ShareFetchResponse.PartitionData;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A share session with one broker: fetches only as many records as the handlers can take, renews
 * locks, and acknowledges. Closing the connection ends the session and releases the remaining
 * records.
 */
final class ShareSession {
  private static final Logger LOG = LoggerFactory.getLogger(ShareSession.class);
  private static final byte RECORD_LIMIT = 1;
  private static final int MAX_BYTES = 8 << 20;
  private static final int IDLE_WAIT_MS = 500;

  /**
   * A short fetch wait while handlers run, because acknowledgements queue behind the pending fetch.
   */
  private static final int BUSY_WAIT_MS = 50;

  private final BrokerConnection broker;
  private final ShareMembership member;
  private final Handlers handlers;
  private final HeldRecords held = new HeldRecords();
  private final Set<Partition> partitions = new HashSet<>();
  private volatile Set<Partition> wanted = Set.of();
  private volatile boolean isMisdirected;
  private volatile boolean isStopped;
  private int epoch;
  private long renewalIntervalNs = Long.MAX_VALUE;
  private long renewedNs = System.nanoTime();

  ShareSession(BrokerConnection broker, ShareMembership member, Handlers handlers) {
    this.broker = broker;
    this.member = member;
    this.handlers = handlers;
  }

  /** May be called from any thread. */
  void want(Set<Partition> led) {
    wanted = led;
    isMisdirected = false;
  }

  /** Whether a partition has failed since the last {@link #want}. May be called from any thread. */
  boolean isMisdirected() {
    return isMisdirected;
  }

  /**
   * Stops fetching; the session still waits for running handlers. May be called from any thread.
   */
  void stop() {
    isStopped = true;
  }

  void run() throws InterruptedException {
    try {
      while (!isStopped || !held.isEmpty()) {
        turn();
      }
    } finally {
      isStopped = true;
      broker.close();
    }
  }

  private void turn() throws InterruptedException {
    if (System.nanoTime() - renewedNs >= renewalIntervalNs) {
      renewedNs = System.nanoTime();
      send(held.renewals()).forEach(held::stopRenewing);
    }
    if (!canFetch()) {
      held.awaitFinished(BUSY_WAIT_MS);
    }
    if (canFetch()) {
      fetch(wanted);
    } else {
      send(held.takeAcknowledgements());
    }
  }

  private boolean canFetch() {
    return !isStopped && !isMisdirected && !wanted.isEmpty() && held.running() < handlers.atOnce();
  }

  /**
   * Sends acknowledgements, and returns the partitions that rejected them. {@code isRenewAck} keeps
   * the request from fetching.
   */
  private Set<Partition> send(Map<Partition, List<AcknowledgementBatch>> acks) {
    return acks.isEmpty()
        ? Set.of()
        : ask(new ShareFetchRequest().isRenewAck(true).maxBytes(0), acks);
  }

  private void fetch(Set<Partition> now) {
    int running = held.running();
    Map<Partition, List<AcknowledgementBatch>> named = new HashMap<>(held.takeAcknowledgements());
    now.forEach(it -> named.putIfAbsent(it, List.of()));
    List<Partition> gone = partitions.stream().filter(it -> !named.containsKey(it)).toList();
    gone.forEach(partitions::remove);
    int room = handlers.atOnce() - running;
    ask(
        new ShareFetchRequest()
            .maxWaitMs(running > 0 ? BUSY_WAIT_MS : IDLE_WAIT_MS)
            .minBytes(1)
            .maxBytes(MAX_BYTES)
            .maxRecords(room)
            .batchSize(room)
            .shareAcquireMode(RECORD_LIMIT)
            .forgottenTopicsData(gone.stream().map(ShareSession::forgotten).toList()),
        named);
  }

  private static ForgottenTopic forgotten(Partition it) {
    return new ForgottenTopic().topicId(it.topicId()).partitions(List.of(it.name().partition()));
  }

  private Set<Partition> ask(
      ShareFetchRequest request, Map<Partition, List<AcknowledgementBatch>> named) {
    partitions.addAll(named.keySet());
    request.groupId(member.groupId()).memberId(member.memberId()).topics(topicsOf(named));
    ShareFetchResponse response =
        broker.ask(JobQueueTag.addTo(request).shareSessionEpoch(epoch), ShareFetchResponse.class);
    ServerErrorException.check(response.errorCode(), response.errorMessage());
    epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    if (response.acquisitionLockTimeoutMs() > 0) {
      renewalIntervalNs = TimeUnit.MILLISECONDS.toNanos(response.acquisitionLockTimeoutMs()) / 3;
    }
    Set<Partition> refused = new HashSet<>();
    for (var topic : response.responses()) {
      for (PartitionData data : topic.partitions()) {
        partitions.stream()
            .filter(
                it ->
                    it.topicId().equals(topic.topicId())
                        && it.name().partition() == data.partitionIndex())
            .forEach(it -> onPartition(it, data, refused));
      }
    }
    return refused;
  }

  private static List<FetchTopic> topicsOf(Map<Partition, List<AcknowledgementBatch>> named) {
    Map<Uuid, FetchTopic> topics = new HashMap<>();
    named.forEach(
        (it, acks) ->
            topics
                .computeIfAbsent(
                    it.topicId(), id -> new FetchTopic().topicId(id).partitions(new ArrayList<>()))
                .partitions()
                .add(
                    new FetchPartition()
                        .partitionIndex(it.name().partition())
                        .acknowledgementBatches(acks)));
    return List.copyOf(topics.values());
  }

  private void onPartition(Partition partition, PartitionData data, Set<Partition> refused) {
    if (data.acknowledgeErrorCode() != 0) {
      refused.add(partition);
      LOG.warn(
          "Acknowledging records of {} failed, so they may be delivered again: {}",
          partition.name(),
          ServerErrorException.of(data.acknowledgeErrorCode(), data.acknowledgeErrorMessage())
              .getMessage());
    }
    if (data.errorCode() == 0) {
      deliver(partition, data);
      return;
    }
    ServerErrorException error = ServerErrorException.of(data.errorCode(), data.errorMessage());
    if (error.code() == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
      throw error;
    }
    if (error.code() != ErrorCode.NOT_LEADER_OR_FOLLOWER) {
      LOG.warn("Fetch from {} failed, retrying: {}", partition.name(), error.getMessage());
    }
    isMisdirected = true;
  }

  /**
   * A batch may contain records that were not acquired, and an acquired offset may have no record.
   */
  private void deliver(Partition partition, PartitionData data) {
    Outbound batches = data.records();
    if (batches == null || data.acquiredRecords().isEmpty()) {
      return;
    }
    Map<Long, Delivery> acquired = new HashMap<>();
    for (var range : data.acquiredRecords()) {
      for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
        acquired.put(offset, new Delivery(partition, offset, range.deliveryCount()));
      }
    }
    Chunk chunk = new Chunk(partition.name(), 0, 0, -1, batches.bytes(), List.of());
    ChunkReader<ByteBuffer, ByteBuffer> reader =
        new ChunkReader<>(chunk, Deserializer.buffers(), Deserializer.buffers(), false);
    for (var record = reader.next(); record != null; record = reader.next()) {
      Delivery delivery = acquired.remove(record.offset());
      if (delivery != null) {
        start(delivery, record);
      }
    }
    acquired.values().forEach(gap -> held.finish(gap, HeldRecords.GAP));
  }

  private void start(Delivery delivery, ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    held.begin(delivery);
    handlers.start(
        record,
        () -> !isStopped,
        isDone -> held.finish(delivery, isDone ? HeldRecords.ACCEPT : HeldRecords.RELEASE));
  }
}
