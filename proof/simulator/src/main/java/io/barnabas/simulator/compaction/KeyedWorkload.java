package io.barnabas.simulator.compaction;

import io.barnabas.environment.Outbound;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceRequest.PartitionProduceData;
import io.barnabas.protocol.message.ProduceRequest.TopicProduceData;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Routes;
import io.barnabas.simulator.SavedState;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.WireClient;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Overwrites and deletes a few keys in a compacted partition of a cluster. */
public final class KeyedWorkload implements ClusterWorkload {
  public static final String TOPIC = "keyed";

  /** A topic in which old keys are permanently deleted, and their tombstones expire. */
  public static final String ERASED_TOPIC = "erased";

  private static final int VERSION = 9;
  private static final int QUIET_OFFSET = 13;
  private static final int TIMEOUT_MS = 300;
  private static final int MAX_PAUSE_NS = 150_000_000;

  private final SimulatedWorld world;
  private final SeededRandomness chance;
  private final WireClient client;
  private final KeyHistory history = new KeyHistory(Long.MAX_VALUE, true);
  private final String topic;
  private final long quietFromOffset;
  private final long producerId;
  private final long firstOffset;
  private final List<Entry> sent = new ArrayList<>();
  private long acknowledgedEnd;
  private Runnable onCalm = () -> {};
  private boolean calm;
  private boolean finished;

  /**
   * Continues a log that ends at {@code firstOffset}. Offsets in the history are relative to it.
   */
  public KeyedWorkload(
      SimulatedWorld world,
      Watch watch,
      Routes routes,
      String topic,
      long producerId,
      long firstOffset) {
    this.topic = topic;
    this.producerId = producerId;
    this.firstOffset = firstOffset;
    this.world = world;
    chance = world.randomness().fork();
    // Sometimes pause writing, so that a new replica's active segment is a compacted segment for a
    // long time.
    quietFromOffset = topic.equals(TOPIC) && chance.chance(500) ? QUIET_OFFSET : Long.MAX_VALUE;
    client = new WireClient(world, watch, () -> routes.leader(topic, 0));
  }

  @Override
  public void start() {
    write(0);
  }

  /** The only producer is idempotent, so its sequence numbers are the offsets. */
  private void write(long offset) {
    Entry entry = next(offset);
    sent.add(entry);
    history.sent(List.of(entry));
    sendLater(entry);
  }

  private Entry next(long offset) {
    if (topic.equals(ERASED_TOPIC) && offset % 2 == 1) {
      return new Entry(offset, chance.oneOf(sent).key(), null, world.wallMs());
    }
    String key =
        "key" + (topic.equals(ERASED_TOPIC) || chance.chance(100) ? offset : chance.nextInt(3));
    return new Entry(offset, key, chance.chance(100) ? null : "value" + offset, world.wallMs());
  }

  private void sendLater(Entry entry) {
    world.schedule(
        chance.nextInt(MAX_PAUSE_NS),
        "keyed record",
        () ->
            client.ask(
                VERSION,
                request(entry),
                ProduceResponse.class,
                answer ->
                    onAnswer(entry, answer.responses().getFirst().partitionResponses().getFirst()),
                () -> sendLater(entry)));
  }

  private ProduceRequest request(Entry entry) {
    ByteBuffer batch =
        new RecordBatchBuilder()
            .producer(producerId, (short) 0, (int) entry.offset())
            .add(entry.timestampMs(), bytes(entry.key()), bytes(entry.value()))
            .build();
    PartitionProduceData data = new PartitionProduceData().records(Outbound.of(batch));
    return new ProduceRequest()
        .acks((short) -1)
        .timeoutMs(TIMEOUT_MS)
        .topicData(List.of(new TopicProduceData().name(topic).partitionData(List.of(data))));
  }

  private void onAnswer(Entry entry, PartitionProduceResponse answer) {
    switch (WireClient.errorOf(answer.errorCode())) {
      case NONE -> onAcknowledged(entry, answer.baseOffset() - firstOffset);
      case NOT_LEADER_OR_FOLLOWER, REQUEST_TIMED_OUT, NOT_ENOUGH_REPLICAS, KAFKA_STORAGE_ERROR ->
          sendLater(entry);
      default ->
          throw new Violation(
              "A keyed record is refused: %s: %s".formatted(answer.errorMessage(), answer));
    }
  }

  private void onAcknowledged(Entry entry, long offset) {
    if (offset != entry.offset()) {
      throw new Violation(entry + " is acknowledged at " + offset);
    }
    history.acknowledged(offset + 1);
    acknowledgedEnd = firstOffset + offset + 1;
    finished = calm;
    if (!finished && offset == quietFromOffset) {
      onCalm = () -> write(offset + 1);
    } else if (!finished) {
      write(offset + 1);
    }
  }

  @Override
  public void calm() {
    calm = true;
    onCalm.run();
    onCalm = () -> {};
  }

  @Override
  public void finish(Patience patience) {
    patience.require(() -> finished, "A keyed record is never acknowledged");
  }

  /**
   * Checks that a replica's batches, from {@code firstOffset} on, contain the latest record of each
   * key.
   */
  public void audit(List<RecordBatch> batches) {
    List<Entry> present = new ArrayList<>();
    long endOffset = 0;
    for (RecordBatch batch : batches) {
      for (Record record : batch.records(batch.sizeBytes())) {
        present.add(
            new Entry(
                record.offset() - firstOffset,
                String.valueOf(text(record.key())),
                text(record.value()),
                record.timestampMs()));
      }
      endOffset = batch.nextOffset() - firstOffset;
    }
    history.readWhole(new WholeLog(0, present, endOffset, 0, world.wallMs()));
  }

  @Override
  public SavedState.Rule promised() {
    long end = acknowledgedEnd;
    return state -> {
      state.requireAcknowledged(topic, 0, end);
      SavedState.Log log = state.log(topic, 0);
      Map<String, String> expected = new TreeMap<>();
      sent.stream()
          .filter(it -> firstOffset + it.offset() < log.endOffset())
          .forEach(it -> expected.compute(it.key(), (_, _) -> it.value()));
      Map<String, String> found = new TreeMap<>();
      log.records()
          .tailMap(firstOffset)
          .values()
          .forEach(it -> found.compute(String.valueOf(text(it.key())), (_, _) -> text(it.value())));
      state.require(
          found.equals(expected),
          () -> "has the keys %s in %s, not %s".formatted(found, topic, expected));
    };
  }

  private static @Nullable ByteBuffer bytes(@Nullable String text) {
    return text == null ? null : StandardCharsets.UTF_8.encode(text);
  }

  private static @Nullable String text(@Nullable ByteBuffer bytes) {
    return bytes == null ? null : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
  }
}
