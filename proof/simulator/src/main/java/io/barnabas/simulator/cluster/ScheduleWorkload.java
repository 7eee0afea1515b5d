package io.barnabas.simulator.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.EndTxnRequest;
import io.barnabas.protocol.message.EndTxnResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordHeader;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.SavedState;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;
import io.barnabas.simulator.cluster.ScheduleLedger.Fate;
import io.barnabas.simulator.cluster.ScheduleLedger.Item;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Schedules, cancels and replaces records, inside and outside transactions, and watches the target
 * for early ones.
 */
public final class ScheduleWorkload implements ClusterWorkload {
  private static final int TIMEOUT_MS = 1_000;
  private static final String ID = "scheduler";
  private final Site site;
  private final ScheduleLedger ledger;
  private final ClusterClients clients;
  private final SeededRandomness chance;
  private final List<Item> cancellable = new ArrayList<>();
  private final int maxDelayMs;
  private int producers = 2;
  private boolean isFinished;

  /** A batch that is never retried, so that each record belongs to exactly one produce attempt. */
  private record Batch(
      int partition, RecordBatchBuilder records, List<Item> added, List<Item> ended) {}

  public ScheduleWorkload(Site site, ScheduleLedger ledger, int maxDelayMs) {
    this.maxDelayMs = maxDelayMs;
    this.site = site;
    this.ledger = ledger;
    clients = site.newClients();
    chance = clients.newChance();
  }

  /**
   * Returns the target and the schedule topic. With {@code spreads}, the target has three
   * partitions and the schedule topic has one. Otherwise both have two.
   */
  public static List<CreateTopicsRequest.CreatableTopic> topics(Mix mix, boolean spreads) {
    return List.of(
        mix.topic(ScheduleLedger.TARGET, spreads ? 3 : 2, "cleanup.policy", "delete"),
        Mix.topic(
            ScheduleLedger.SOURCE,
            spreads ? 1 : 2,
            new TreeMap<>(
                Map.of(
                    "schedule.target",
                    ScheduleLedger.TARGET,
                    "schedule.partitioner",
                    spreads ? "murmur2" : "custom"))));
  }

  private int partitionsOf(String topic) {
    return site.cluster().topic(topic).partitions().size();
  }

  @Override
  public void start() {
    write(clients.newConnections());
    transact(clients.newConnections());
    IntStream.range(0, partitionsOf(ScheduleLedger.TARGET))
        .forEach(it -> watch(clients.newConnections(), it, 0));
  }

  private void again(int maxPauseMs, Runnable step) {
    clients.later(
        chance.nextLong(maxPauseMs * 1_000_000L), clients.isRunning() ? step : () -> producers--);
  }

  /** With {@code mayStray}, it may cancel or replace a record of another partition. */
  private Batch nextBatch(boolean mayStray) {
    Item old = cancellable.isEmpty() || chance.chance(400) ? null : cancellable.removeLast();
    Batch batch =
        new Batch(
            old == null || (mayStray && chance.chance(300))
                ? chance.nextInt(partitionsOf(ScheduleLedger.SOURCE))
                : old.partition,
            new RecordBatchBuilder(),
            new ArrayList<>(),
            Stream.ofNullable(old).toList());
    for (int left = chance.nextInt(4); left >= 0; left--) {
      boolean isDelay = chance.chance(500);
      long delayMs = chance.nextInt(chance.oneOf(List.of(20, 1_000, 1_000, maxDelayMs)));
      Item item =
          ledger.add(
              batch.partition,
              isDelay ? clients.nowMs() + delayMs : (clients.nowMs() + delayMs) / 500 * 500,
              isDelay);
      List<RecordHeader> headers =
          new ArrayList<>(
              List.of(
                  isDelay
                      ? header("schedule-delay", delayMs + "ms")
                      : header("schedule-at", item.earliestMs)));
      if (ScheduleLedger.hasId(item.number)) {
        item.key = ScheduleLedger.keyFor(item, partitionsOf(ScheduleLedger.SOURCE));
        headers.add(header("schedule-id", ID));
      } else if (old != null && chance.chance(300)) {
        item.key = old.key;
        headers.add(header("schedule-id", ID));
        old = null;
      }
      batch.records.add(
          clients.nowMs(),
          item.key,
          ByteBuffer.allocate(Integer.BYTES).putInt(0, item.number),
          headers);
      batch.added.add(item);
    }
    if (old != null) {
      batch.records.add(clients.nowMs(), old.key, null, List.of(header("schedule-cancel", ID)));
    }
    return batch;
  }

  private static RecordHeader header(String name, Object value) {
    return new RecordHeader(name, UTF_8.encode(value.toString()));
  }

  private static void doubt(Batch batch) {
    Stream.concat(batch.added.stream(), batch.ended.stream())
        .forEach(
            it -> {
              it.fate = Fate.MAY_COME;
              it.isUncopied = true;
            });
  }

  private void confirm(Batch batch) {
    doubt(batch);
    batch.added.forEach(it -> it.fate = Fate.MUST_COME);
    batch.added.stream().filter(it -> ScheduleLedger.hasId(it.number)).forEach(cancellable::add);
    batch.ended.stream()
        .filter(it -> ledger.isBeforeDue(it, clients.nowMs()))
        .forEach(it -> it.fate = Fate.MUST_NOT_COME);
  }

  private void write(ClusterClients.Connections connections) {
    Batch batch = nextBatch(true);
    doubt(batch);
    produce(
        connections,
        batch,
        null,
        offset -> {
          if (offset >= 0) {
            confirm(batch);
            IntStream.range(0, batch.added.size())
                .forEach(it -> batch.added.get(it).offset = offset + it);
          }
          again(400, () -> write(connections));
        });
  }

  /** Produces the batch, and passes its base offset to {@code then}, or -1 after any failure. */
  private void produce(
      ClusterClients.Connections connections, Batch batch, @Nullable String id, LongConsumer then) {
    var data =
        new ProduceRequest.PartitionProduceData()
            .index(batch.partition)
            .records(Outbound.of(batch.records.build()));
    var request =
        new ProduceRequest()
            .transactionalId(id)
            .acks((short) -1)
            .timeoutMs(TIMEOUT_MS)
            .topicData(
                List.of(
                    new ProduceRequest.TopicProduceData()
                        .name(ScheduleLedger.SOURCE)
                        .partitionData(List.of(data))));
    connections
        .at(site.routes().leader(ScheduleLedger.SOURCE, batch.partition))
        .ask(
            12,
            request,
            ProduceResponse.class,
            response -> {
              var result = response.responses().getFirst().partitionResponses().getFirst();
              if (result.errorCode() == ErrorCode.INVALID_RECORD.code()) {
                throw new Violation("A valid batch is refused: " + result.errorMessage());
              }
              then.accept(result.baseOffset());
            },
            () -> then.accept(-1));
  }

  /** A transaction that is not committed is aborted by the next one, or by its time-out. */
  private void transact(ClusterClients.Connections connections) {
    Runnable next = () -> again(800, () -> transact(connections));
    WireClient coordinator =
        connections.at(site.routes().coordinator(InternalTopics.TRANSACTIONS, ID));
    coordinator.ask(
        5,
        new InitProducerIdRequest().transactionalId(ID).transactionTimeoutMs(TIMEOUT_MS),
        InitProducerIdResponse.class,
        producer -> {
          if (producer.errorCode() != 0) {
            next.run();
            return;
          }
          Batch batch = nextBatch(false);
          batch.added.forEach(it -> it.fate = Fate.MUST_NOT_COME);
          batch
              .records
              .producer(producer.producerId(), producer.producerEpoch(), 0)
              .transactional();
          var end =
              new EndTxnRequest()
                  .transactionalId(ID)
                  .producerId(producer.producerId())
                  .producerEpoch(producer.producerEpoch())
                  .committed(true);
          Runnable commit =
              () -> {
                doubt(batch);
                coordinator.ask(
                    5,
                    end,
                    EndTxnResponse.class,
                    it -> {
                      if (it.errorCode() == 0) {
                        confirm(batch);
                      }
                      next.run();
                    },
                    next);
              };
          produce(
              connections,
              batch,
              ID,
              offset ->
                  clients.later(
                      chance.nextInt(300_000_000),
                      offset < 0 || chance.chance(300) ? next : commit));
        },
        next);
  }

  private void watch(ClusterClients.Connections connections, int partition, long offset) {
    if (isFinished) {
      return;
    }
    LongConsumer next =
        from -> clients.later(20_000_000, () -> watch(connections, partition, from));
    var topic =
        new FetchRequest.FetchTopic()
            .topic(ScheduleLedger.TARGET)
            .partitions(
                List.of(
                    new FetchRequest.FetchPartition()
                        .partition(partition)
                        .fetchOffset(offset)
                        .partitionMaxBytes(1 << 20)));
    connections
        .at(site.routes().leader(ScheduleLedger.TARGET, partition))
        .ask(
            12,
            new FetchRequest().sessionEpoch(-1).minBytes(1).maxWaitMs(500).topics(List.of(topic)),
            FetchResponse.class,
            response -> {
              StoredLog read = new StoredLog(ScheduleLedger.TARGET, new ArrayList<>());
              next.accept(
                  read.addFetched(offset, response.responses().getFirst().partitions().getFirst()));
              read.records(Long.MAX_VALUE).stream()
                  .filter(it -> !it.isMarker())
                  .forEach(it -> ledger.requireDue(it, clients.nowMs()));
            },
            () -> next.accept(offset));
  }

  @Override
  public void calm() {
    clients.stop();
  }

  @Override
  public void finish(Patience patience) {
    patience.require(() -> producers == 0, "A producer of the schedule topic hangs");
  }

  public long nowMs() {
    return clients.nowMs();
  }

  public void stopWatching() {
    isFinished = true;
  }

  @Override
  public SavedState.Rule promised() {
    return ledger.promised();
  }
}
