package io.barnabas.simulator.cluster;

import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceRequest.PartitionProduceData;
import io.barnabas.protocol.message.ProduceRequest.TopicProduceData;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;
import io.barnabas.simulator.batch.BatchFormat;
import io.barnabas.simulator.batch.Sender;
import io.barnabas.simulator.batch.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Produces to one partition, idempotently and with acks=all. What is not acknowledged it sends
 * again, in order, to whoever leads by then.
 */
final class Writer {
  private static final int VERSION = 13;
  private static final int TIMEOUT_MS = 300;
  private static final long GIVE_UP_AFTER_TIMEOUT_NS = 600_000_000;
  private static final int MAX_PAUSE_NS = 40_000_000;
  private static final int MAX_IN_FLIGHT = 3;
  private static final int MAX_RECORDS = 4;

  /** Above all that the controller gives to transactional producers. */
  static final long FIRST_PRODUCER_ID = 1L << 32;

  private final ClusterClients clients;
  private final SimulatedPartition partition;
  private final int number;
  private final long producerId;
  private final SeededRandomness chance;
  private final ClusterClients.Connections connections;
  private final List<Batch> unacknowledged = new ArrayList<>();
  private final int maxPauseNs;
  private final @Nullable RetentionTracker retained;
  private IntSupplier route;
  private int leader;
  private int nextSequence;
  private int timeoutMs = TIMEOUT_MS;
  private long longestWaitNs;

  /** A log takes any sequence number from a producer that it does not know yet. */
  private int maxInFlight = 1;

  /**
   * @param number tells this writer's values and producer id from those of others
   */
  Writer(ClusterClients clients, SimulatedPartition partition, int number) {
    this(clients, partition, number, FIRST_PRODUCER_ID + number, MAX_PAUSE_NS, null);
  }

  /**
   * @param retained null without retention
   */
  Writer(
      ClusterClients clients,
      SimulatedPartition partition,
      int number,
      long producerId,
      int maxPauseNs,
      @Nullable RetentionTracker retained) {
    this.producerId = producerId;
    this.maxPauseNs = maxPauseNs;
    this.retained = retained;
    this.clients = clients;
    this.partition = partition;
    this.number = number;
    chance = clients.newChance();
    connections = clients.newConnections();
    route = () -> partition.image().leader();
    leader = route.getAsInt();
  }

  /** Some values on their way, once or again and again. */
  private static final class Batch {
    private final Sender sender;
    private final List<Value> values;
    private final long createdNs;
    private boolean underWay;
    private boolean failed;

    Batch(Sender sender, List<Value> values, long createdNs) {
      this.createdNs = createdNs;
      this.sender = sender;
      this.values = values;
    }
  }

  /** Where it looks up the leader after a failure, in place of the latest metadata of any node. */
  void routeBy(IntSupplier leaderId) {
    route = leaderId;
  }

  /** Waits for responses as long as Kafka's clients do by default. */
  void bePatient() {
    timeoutMs = 30_000;
  }

  /** The longest wait for an acknowledgement since the last call, those that go on included. */
  long takeLongestWaitNs() {
    long waitNs =
        Math.max(
            longestWaitNs, isIdle() ? 0 : clients.nowNs() - unacknowledged.getFirst().createdNs);
    longestWaitNs = 0;
    return waitNs;
  }

  int inFlight() {
    return unacknowledged.size();
  }

  boolean isIdle() {
    return unacknowledged.isEmpty();
  }

  void start() {
    clients.later(chance.nextInt(maxPauseNs), this::act);
  }

  private void act() {
    if (unacknowledged.stream().anyMatch(batch -> batch.failed)) {
      sendAgain();
    } else if (clients.isRunning()
        && unacknowledged.size() < maxInFlight
        && (retained == null || retained.hasRoom())) {
      send(newBatch());
    }
    if (clients.isRunning() || !isIdle()) {
      start();
    }
  }

  private void sendAgain() {
    if (unacknowledged.stream().noneMatch(batch -> batch.underWay)) {
      leader = route.getAsInt();
      unacknowledged.forEach(this::send);
    }
  }

  private Batch newBatch() {
    List<Value> values = new ArrayList<>();
    int count = 1 + chance.nextInt(MAX_RECORDS);
    Sender sender = new Sender(producerId, (short) 0, nextSequence);
    for (int i = 0; i < count; i++) {
      values.add(new Value(number, nextSequence++));
    }
    partition.history().sent(values);
    if (retained != null) {
      retained.add(values);
    }
    Batch batch = new Batch(sender, values, clients.nowNs());
    unacknowledged.add(batch);
    return batch;
  }

  private void send(Batch batch) {
    batch.failed = false;
    if (leader < 0) {
      batch.failed = true;
      return;
    }
    batch.underWay = true;
    WireClient client = connections.to(leader);
    client.ask(
        VERSION,
        request(batch),
        ProduceResponse.class,
        answer -> onAnswer(batch, answer.responses().getFirst().partitionResponses().getFirst()),
        () -> onFailed(batch));
    clients.later(
        timeoutMs * 1_000_000L + GIVE_UP_AFTER_TIMEOUT_NS,
        () -> {
          if (batch.underWay) {
            client.drop();
          }
        });
  }

  private ProduceRequest request(Batch batch) {
    PartitionProduceData data =
        new PartitionProduceData()
            .index(partition.index())
            .records(Outbound.of(BatchFormat.encode(batch.sender, clients.nowMs(), batch.values)));
    return new ProduceRequest()
        .acks((short) -1)
        .timeoutMs(timeoutMs)
        .topicData(
            List.of(
                new TopicProduceData().topicId(partition.topicId()).partitionData(List.of(data))));
  }

  private void onAnswer(Batch batch, PartitionProduceResponse answer) {
    ErrorCode error = WireClient.errorOf(answer.errorCode());
    switch (error) {
      case NONE -> {
        batch.underWay = false;
        partition.history().acknowledged(batch.values, answer.baseOffset());
        unacknowledged.remove(batch);
        longestWaitNs = Math.max(longestWaitNs, clients.nowNs() - batch.createdNs);
        maxInFlight = MAX_IN_FLIGHT;
        clients.countAcknowledged();
      }
      case NOT_LEADER_OR_FOLLOWER,
          REQUEST_TIMED_OUT,
          NOT_ENOUGH_REPLICAS,
          UNKNOWN_TOPIC_ID,
          KAFKA_STORAGE_ERROR ->
          onFailed(batch);
      case OUT_OF_ORDER_SEQUENCE_NUMBER -> {
        if (unacknowledged.getFirst() == batch) {
          throw new Violation(
              "%s has lost what was acknowledged before %s".formatted(partition, batch.values));
        }
        onFailed(batch);
      }
      default -> throw new Violation("%s to %s got %s".formatted(batch.values, partition, error));
    }
  }

  private static void onFailed(Batch batch) {
    batch.underWay = false;
    batch.failed = true;
  }
}
