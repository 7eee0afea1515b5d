package io.barnabas.simulator.transaction;

import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AddOffsetsToTxnResponse;
import io.barnabas.protocol.message.AddPartitionsToTxnResponse;
import io.barnabas.protocol.message.EndTxnResponse;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.message.TxnOffsetCommitResponse;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.WireClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A producer that writes one transaction after the other, each with records in several partitions
 * and an offset of its group. It asks again when an answer is lost. It may crash, and another with
 * its transactional id begin while it goes on as if nothing had been.
 */
final class TransactionalProducer {
  private static final int MAX_PAUSE_MS = 30;
  private static final int CLUSTER_PAUSE_MS = 250;
  private static final int MAX_RECORDS = 4;
  private static final int INIT_VERSION = 4;
  private static final int ADD_PARTITIONS_VERSION = 3;
  private static final int ADD_OFFSETS_VERSION = 3;

  private final TransactionWorld world;
  private final String transactionalId;
  private final Generation generation;
  private final SeededRandomness chance;
  private final WireClient client;
  private final Map<Integer, Integer> nextSequences = new HashMap<>();
  private final OffsetCheck offsets;
  private Requests requests;
  private Message inFlight;
  private long lastCommitted = -1;
  private boolean stopped;
  private long transaction = -1;
  private int commits;
  private boolean shutOut;

  TransactionalProducer(TransactionWorld world, String transactionalId, Generation generation) {
    this.world = world;
    this.transactionalId = transactionalId;
    this.generation = generation;
    this.chance = world.newChance();

    this.requests = new Requests(transactionalId, -1, (short) -1);
    this.inFlight = Requests.init(transactionalId);
    this.offsets = new OffsetCheck(world, transactionalId);
    this.client = world.newClient(routes -> requests.route(inFlight, routes));
  }

  void start() {
    world.later(chance, MAX_PAUSE_MS, this::init);
  }

  String transactionalId() {
    return transactionalId;
  }

  /** Transactions of this producer that were committed. */
  int commits() {
    return commits;
  }

  /** Whether it has nothing more to do. */
  boolean isFinished() {
    return shutOut || (world.isEnding() && transaction < 0);
  }

  /** Whether it has no request in flight, and will send none. */
  boolean isStopped() {
    return stopped;
  }

  Requests requests() {
    return requests;
  }

  @Override
  public String toString() {
    return transactionalId
        + (offsets.isWaiting()
            ? " waits for stable offsets"
            : " sent " + inFlight.getClass().getSimpleName());
  }

  /** Another with its transactional id begins; this one is told when it asks next. */
  void replace() {
    shutOut = true;
  }

  private void init() {
    ask(
        INIT_VERSION,
        Requests.init(transactionalId),
        InitProducerIdResponse.class,
        InitProducerIdResponse::errorCode,
        answer -> {
          identify(answer.producerId(), answer.producerEpoch());
          begin();
        });
  }

  private void identify(long producerId, short producerEpoch) {
    if (requests.producerId() != producerId || requests.producerEpoch() != producerEpoch) {
      nextSequences.clear();
    }
    requests = new Requests(transactionalId, producerId, producerEpoch);
  }

  private void begin() {
    if (world.isEnding()) {
      stopped = true;
      return;
    }
    if (!world.isRunning()) {
      world.later(chance, MAX_PAUSE_MS, this::begin);
      return;
    }
    transaction = world.history().begin(transactionalId);
    List<Integer> partitions =
        chance.chance(500)
            ? List.of(0, 1, 2)
            : List.of(chance.nextInt(TransactionWorld.PARTITIONS));
    int records = 1 + chance.nextInt(MAX_RECORDS);
    if (generation == Generation.NAMES_PARTITIONS) {
      ask(
          ADD_PARTITIONS_VERSION,
          requests.addPartitions(partitions),
          AddPartitionsToTxnResponse.class,
          answer ->
              answer
                  .resultsByTopicV3AndBelow()
                  .getFirst()
                  .resultsByPartition()
                  .getFirst()
                  .partitionErrorCode(),
          _ -> produce(partitions, records));
    } else {
      produce(partitions, records);
    }
  }

  private void produce(List<Integer> partitions, int left) {
    if (left == 0) {
      addOffsets();
      return;
    }
    int partition = partitions.get(chance.nextInt(partitions.size()));
    int sequence = nextSequences.merge(partition, 1, Integer::sum) - 1;
    Entry entry = world.history().next(transaction);
    ask(
        generation.produce,
        requests.produce(partition, sequence, entry, world.nowMs()),
        ProduceResponse.class,
        answer -> answer.responses().getFirst().partitionResponses().getFirst().errorCode(),
        _ -> produce(partitions, left - 1));
  }

  private void addOffsets() {
    if (generation == Generation.NAMES_PARTITIONS) {
      ask(
          ADD_OFFSETS_VERSION,
          requests.addOffsets(),
          AddOffsetsToTxnResponse.class,
          AddOffsetsToTxnResponse::errorCode,
          _ -> commitOffset());
    } else {
      commitOffset();
    }
  }

  private void commitOffset() {
    ask(
        generation.commitOffsets,
        requests.commitOffset(transaction),
        TxnOffsetCommitResponse.class,
        answer -> answer.topics().getFirst().partitions().getFirst().errorCode(),
        _ -> end(chance.chance(700)));
  }

  private void end(boolean commit) {
    if (commit) {
      world.history().commitSent(transaction);
    } else {
      world.history().abandoned(transaction);
    }
    ask(
        generation.end,
        requests.end(commit),
        EndTxnResponse.class,
        EndTxnResponse::errorCode,
        answer -> onEnded(commit, answer));
  }

  private void onEnded(boolean commit, EndTxnResponse answer) {
    if (commit) {
      world.history().committed(transaction);
      world.freshness.onAcknowledged(
          Requests.group(transactionalId), TransactionWorld.TOPIC, 0, transaction);
      commits++;
      lastCommitted = transaction;
    }
    transaction = -1;
    if (generation == Generation.LEAVES_THEM_TO_BROKER) {
      identify(answer.producerId(), answer.producerEpoch());
    }
    if (world.isCluster()) {
      offsets.requireAtLeast(
          lastCommitted, () -> world.later(chance, CLUSTER_PAUSE_MS, this::begin));
    } else {
      world.later(chance, MAX_PAUSE_MS, this::begin);
    }
  }

  private <R extends Message> void ask(
      int version,
      Message request,
      Class<R> answers,
      Function<R, Short> errorOf,
      java.util.function.Consumer<R> onDone) {
    if (!world.isRunning()) {
      world.later(chance, MAX_PAUSE_MS, () -> ask(version, request, answers, errorOf, onDone));
      return;
    }
    Runnable again =
        () ->
            world.later(
                chance, MAX_PAUSE_MS, () -> ask(version, request, answers, errorOf, onDone));
    inFlight = request;
    client.ask(
        version,
        request,
        answers,
        answer -> {
          switch (Answers.of(errorOf.apply(answer), answer)) {
            case DONE -> onDone.accept(answer);
            case TRY_AGAIN -> again.run();
            case GIVE_UP -> giveUp();
          }
        },
        again);
  }

  private void giveUp() {
    if (transaction >= 0) {
      world.history().abandoned(transaction);
      transaction = -1;
    }
    stopped = shutOut;
    if (!shutOut) {
      start();
    }
  }
}
