package io.barnabas.simulator.cluster;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.SavedState;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Writes that depend on each other without a transaction. Each round registers a schema, writes an
 * input record that names it, writes an output record, and commits the input's offset. Some rounds
 * then delete the input, as Kafka Streams does.
 */
public final class PipelineWorkload implements ClusterWorkload {
  private static final String SCHEMAS = "_schemas";
  private static final String TOPIC = "pipeline";
  private static final int INPUT = 0;
  private static final int OUTPUT = 1;
  private static final SavedState.Bookmark PROGRESS = new SavedState.Bookmark("job", TOPIC, INPUT);
  private static final int TIMEOUT_MS = 300;
  private static final int MAX_PAUSE_NS = 200_000_000;

  private final Site site;
  private final ClusterClients clients;
  private final ClusterClients.Connections connections;
  private final SeededRandomness chance;

  /** The round of each acknowledged input record, by offset. */
  private final NavigableMap<Long, Long> rounds = new TreeMap<>();

  private long committedOffset = -1;
  private boolean isFinished;

  public PipelineWorkload(Site site) {
    this.site = site;
    clients = site.newClients();
    connections = clients.newConnections();
    chance = clients.newChance();
  }

  public static List<CreateTopicsRequest.CreatableTopic> topics(Mix mix) {
    return List.of(
        mix.topic(SCHEMAS, 1, "cleanup.policy", "compact"),
        mix.topic(TOPIC, 2, "cleanup.policy", "delete"));
  }

  @Override
  public void start() {
    long round = rounds.size();
    write(SCHEMAS, 0, round, _ -> write(TOPIC, INPUT, round, offset -> process(round, offset)));
  }

  private void process(long round, long offset) {
    rounds.put(offset, round);
    write(TOPIC, OUTPUT, round, _ -> commit(offset + 1));
  }

  private void write(String topic, int partition, long round, LongConsumer onOffset) {
    ByteBuffer key = topic.equals(SCHEMAS) ? bytesOf(round) : null;
    ByteBuffer batch = new RecordBatchBuilder().add(clients.nowMs(), key, bytesOf(round)).build();
    var data =
        new ProduceRequest.PartitionProduceData().index(partition).records(Outbound.of(batch));
    var topicData = new ProduceRequest.TopicProduceData().name(topic).partitionData(List.of(data));
    Runnable again = () -> later(() -> write(topic, partition, round, onOffset));
    connections
        .at(site.routes().leader(topic, partition))
        .ask(
            9,
            new ProduceRequest()
                .acks((short) -1)
                .timeoutMs(TIMEOUT_MS)
                .topicData(List.of(topicData)),
            ProduceResponse.class,
            response -> {
              var result = response.responses().getFirst().partitionResponses().getFirst();
              if (result.errorCode() == 0) {
                onOffset.accept(result.baseOffset());
              } else {
                again.run();
              }
            },
            again);
  }

  private void commit(long offset) {
    var partition =
        new OffsetCommitRequest.OffsetCommitRequestPartition()
            .partitionIndex(INPUT)
            .committedOffset(offset);
    var topic =
        new OffsetCommitRequest.OffsetCommitRequestTopic()
            .name(TOPIC)
            .partitions(List.of(partition));
    Runnable again = () -> later(() -> commit(offset));
    connections
        .at(site.routes().coordinator(InternalTopics.OFFSETS, PROGRESS.group()))
        .ask(
            8,
            new OffsetCommitRequest().groupId(PROGRESS.group()).topics(List.of(topic)),
            OffsetCommitResponse.class,
            response -> {
              if (response.topics().getFirst().partitions().getFirst().errorCode() == 0) {
                onCommitted(offset);
              } else {
                again.run();
              }
            },
            again);
  }

  private void onCommitted(long offset) {
    committedOffset = offset;
    if (!clients.isRunning()) {
      isFinished = true;
    } else if (site.mix().has(Mix.Feature.DELETE_RECORDS) && chance.chance(200)) {
      deleteInput();
    } else {
      later(this::start);
    }
  }

  private void deleteInput() {
    site.historyOf(TOPIC + "-" + INPUT).deletionAsked(committedOffset);
    var partition =
        new DeleteRecordsRequest.DeleteRecordsPartition()
            .partitionIndex(INPUT)
            .offset(committedOffset);
    var topic =
        new DeleteRecordsRequest.DeleteRecordsTopic().name(TOPIC).partitions(List.of(partition));
    connections
        .at(site.routes().leader(TOPIC, INPUT))
        .ask(
            2,
            new DeleteRecordsRequest().topics(List.of(topic)).timeoutMs(TIMEOUT_MS),
            Message.class,
            _ -> later(this::start),
            () -> later(this::start));
  }

  private void later(Runnable step) {
    clients.later(chance.nextInt(MAX_PAUSE_NS), step);
  }

  private static ByteBuffer bytesOf(long round) {
    return ByteBuffer.allocate(Long.BYTES).putLong(0, round);
  }

  @Override
  public void calm() {
    clients.stop();
  }

  @Override
  public void finish(Patience patience) {
    patience.require(() -> isFinished, "The pipeline makes no progress");
  }

  @Override
  public SavedState.Rule promised() {
    long committed = committedOffset;
    long inputEnd = rounds.isEmpty() ? 0 : rounds.lastKey() + 1;
    return state -> {
      if (state.isComplete()) {
        state.requireAcknowledged(TOPIC, INPUT, inputEnd);
        state.require(
            state.offset(PROGRESS) >= committed,
            () -> "lacks the acknowledged offset " + committed);
        requireInOrder(state);
      }
    };
  }

  private void requireInOrder(SavedState state) {
    SavedState.Log input = state.log(TOPIC, INPUT);
    Set<Long> schemas = roundsIn(state.log(SCHEMAS, 0));
    Set<Long> inputs = roundsIn(input);
    Set<Long> outputs = roundsIn(state.log(TOPIC, OUTPUT));
    long offset = Math.max(0, state.offset(PROGRESS));
    state.require(
        schemas.containsAll(inputs) && schemas.containsAll(outputs),
        () -> "has a record without its schema");
    state.require(offset <= input.endOffset(), () -> "has a group ahead of its input");
    state.require(
        outputs.containsAll(rounds.headMap(offset).values()),
        () -> "has a group ahead of its output");
    state.require(
        inputs.containsAll(rounds.subMap(offset, input.endOffset()).values()),
        () -> "lacks input that a group at %d has yet to read".formatted(offset));
  }

  private static Set<Long> roundsIn(SavedState.Log log) {
    return log.records().values().stream()
        .map(it -> Objects.requireNonNull(it.value()).duplicate().getLong())
        .collect(Collectors.toSet());
  }
}
