package io.barnabas.simulator.cluster;

import io.barnabas.environment.Outbound;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceRequest.PartitionProduceData;
import io.barnabas.protocol.message.ProduceRequest.TopicProduceData;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.simulator.batch.BatchFormat;
import io.barnabas.simulator.batch.Sender;
import io.barnabas.simulator.batch.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Produces to one partition at a fixed rate, without idempotence and with sarama's few retries. So
 * a leader change can cost it records.
 */
final class PlainProducer {
  static final String TOPIC = "plain";
  static final int RECORDS_PER_SECOND = 10;
  private static final int VERSION = 13;
  private static final int RETRIES = 3;
  private static final long BACK_OFF_NS = 100_000_000;
  private static final int TIMEOUT_MS = 10_000;

  private final ClusterClients clients;
  private final SimulatedPartition partition;
  private final short acks;
  private final KnownLeaders leaders;
  private final ClusterClients.Connections connections;
  private final Set<Value> acknowledged = new TreeSet<>();
  private int recordsPerSecond = RECORDS_PER_SECOND;
  private int sent;
  private int failed;

  /**
   * @param lost acknowledged, or sent with {@code acks=0}, and not in the log
   * @param failed given up by the producer
   * @param repeated in the log more than once
   */
  record Losses(int lost, int failed, int repeated) {}

  PlainProducer(ClusterClients clients, SimulatedPartition partition, short acks) {
    this.clients = clients;
    this.partition = partition;
    this.acks = acks;
    leaders = new KnownLeaders(clients, partition.cluster().shape().brokers(), partition.topic());
    connections = clients.newConnections();
  }

  void start() {
    leaders.keepRefreshing();
    clients.later(1_000_000_000, this::produce);
  }

  /** 0 ends the production. */
  void setRate(int newRecordsPerSecond) {
    recordsPerSecond = newRecordsPerSecond;
  }

  boolean isIdle() {
    return acknowledged.size() + failed == sent;
  }

  private void produce() {
    if (recordsPerSecond > 0) {
      send(new Value(0, sent++), RETRIES);
      clients.later(1_000_000_000L / recordsPerSecond, this::produce);
    }
  }

  private void send(Value value, int retries) {
    int leader = leaders.of(partition.index());
    if (leader < 0) {
      retry(value, retries);
    } else if (acks == 0) {
      connections.to(leader).tell(VERSION, request(value));
      acknowledged.add(value);
    } else {
      connections
          .to(leader)
          .ask(
              VERSION,
              request(value),
              ProduceResponse.class,
              response -> {
                if (response.responses().getFirst().partitionResponses().getFirst().errorCode()
                    == 0) {
                  acknowledged.add(value);
                } else {
                  retry(value, retries);
                }
              },
              () -> retry(value, retries));
    }
  }

  private void retry(Value value, int retries) {
    if (retries == 0) {
      failed++;
    } else {
      clients.later(BACK_OFF_NS, () -> send(value, retries - 1));
    }
  }

  private ProduceRequest request(Value value) {
    PartitionProduceData data =
        new PartitionProduceData()
            .index(partition.index())
            .records(
                Outbound.of(BatchFormat.encode(Sender.ANONYMOUS, clients.nowMs(), List.of(value))));
    return new ProduceRequest()
        .acks(acks)
        .timeoutMs(TIMEOUT_MS)
        .topicData(
            List.of(
                new TopicProduceData().topicId(partition.topicId()).partitionData(List.of(data))));
  }

  /** Compares with the longest log, once the brokers have stopped. */
  Losses losses() {
    ReplicaAudit audit = new ReplicaAudit(partition, partition.cluster());
    List<Value> stored =
        partition.image().replicas().stream()
            .map(audit::batchesOn)
            .max(Comparator.comparingInt(List::size))
            .orElseThrow()
            .stream()
            .flatMap(it -> it.values().stream())
            .toList();
    Set<Value> distinct = new TreeSet<>(stored);
    int lost = (int) acknowledged.stream().filter(it -> !distinct.contains(it)).count();
    return new Losses(lost, failed, stored.size() - distinct.size());
  }
}
