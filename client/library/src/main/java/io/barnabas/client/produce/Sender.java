package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.produce.ProduceParts.Part;
import io.barnabas.environment.DeadlineTimer;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.message.ProduceResponse.PartitionProduceResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Brings batches to the leaders of their partitions: a few requests at a time to each broker, in
 * each the next batch of all its partitions. One shard.
 */
final class Sender {
  /** Of later versions brokers expect that partitions take part without being told. */
  private static final short TRANSACTIONAL_CEILING = 11;

  private static final int CONFIRMED_EVERY_BYTES = 1 << 20;

  private final Shard shard;
  private final Brokers brokers;
  private final Topics topics;
  private final Retries retries;
  private final ProducerConfig config;
  private final Identities identities;
  private final @Nullable Transactions transactions;
  private final DeadlineTimer timer;
  private final Map<TopicPartition, PartitionLine> lines = new HashMap<>();
  private final SequencedSet<PartitionLine> active = new LinkedHashSet<>();
  private final Map<Integer, Integer> inFlight = new HashMap<>();
  private final Map<Integer, Integer> unconfirmedBytes = new HashMap<>();
  private final List<CompletableFuture<Void>> awaitingQuiet = new ArrayList<>();
  private final ProducerMetrics.Counters counters = new ProducerMetrics.Counters();
  private @Nullable ClientException closed;
  private int requests;
  private int flushes;
  private boolean isPumpDue;

  Sender(Shard shard, Brokers brokers, Topics topics, Retries retries, ProducerConfig config) {
    this.shard = shard;
    this.brokers = brokers;
    this.topics = topics;
    this.retries = retries;
    this.config = config;
    this.identities =
        new Identities(brokers, retries, config.delivery(), this::pumpSoon, this::abandon);
    ProducerConfig.Transactional transactional = config.transactional();
    this.transactions =
        transactional == null ? null : new Transactions(transactional, brokers, retries);
    this.timer = new DeadlineTimer(shard, ignored -> pump());
    topics.onNews(this::pumpSoon);
  }

  /** The queue has something to send, now or after a while. */
  void onReady(PartitionQueue queue) {
    active.add(lines.computeIfAbsent(queue.partition(), ignored -> new PartitionLine(queue)));
    pumpSoon();
  }

  /** All that became ready in one turn of the shard is sent together. */
  private void pumpSoon() {
    if (!isPumpDue) {
      isPumpDue = true;
      shard.execute(
          () -> {
            isPumpDue = false;
            long nextNs = pump();
            if (nextNs != DeadlineTimer.NONE) {
              timer.watch(nextNs);
            }
          });
    }
  }

  /** Sends what is due, and says when to look again if nothing else happens. */
  private long pump() {
    long nowNs = shard.clock().monotonicNs();
    if (closed != null) {
      abandon(closed);
    } else if (transactions != null && transactions.failure() != null) {
      abandon(transactions.failure());
    }
    active.forEach(line -> giveUpWhatIsLate(line, nowNs));
    active.forEach(this::giveUpIfRefused);
    active.removeIf(PartitionLine::isIdle);
    byLeader(nowNs)
        .forEach(
            (leader, led) -> {
              while (inFlight.getOrDefault(leader, 0) < config.delivery().maxInFlight()
                  && led.stream().anyMatch(line -> line.maySend(nowNs) && isDue(line, nowNs))) {
                send(leader, led, nowNs);
              }
            });
    return active.stream()
        .mapToLong(line -> nextDeadlineNs(line, nowNs))
        .min()
        .orElse(DeadlineTimer.NONE);
  }

  private Map<Integer, List<PartitionLine>> byLeader(long nowNs) {
    Map<Integer, List<PartitionLine>> byLeader = new LinkedHashMap<>();
    for (PartitionLine line : active) {
      if (line.maySend(nowNs) && identities.identify(line) && takesPart(line)) {
        int leader = topics.leaderOf(line.partition());
        if (leader < 0) {
          topics.renew();
        } else {
          byLeader.computeIfAbsent(leader, ignored -> new ArrayList<>()).add(line);
        }
      }
    }
    return byLeader;
  }

  private boolean takesPart(PartitionLine line) {
    return transactions == null || transactions.enlist(line.partition(), this::pumpSoon);
  }

  private boolean isDue(PartitionLine line, long nowNs) {
    if (line.hasToRepeat()) {
      return true;
    }
    PartitionQueue queue = line.queue();
    synchronized (queue) {
      Batch first = queue.first();
      return first != null && (flushes > 0 || queue.hasFull() || nowNs - lingerEndNs(first) >= 0);
    }
  }

  private long lingerEndNs(Batch batch) {
    return batch.createdNs() + TimeUnit.MILLISECONDS.toNanos(config.batching().lingerMs());
  }

  private long lateNs(Batch batch) {
    return batch.createdNs() + TimeUnit.MILLISECONDS.toNanos(config.delivery().timeoutMs());
  }

  /** What is due already waits for an answer, which is an event of its own. */
  private long nextDeadlineNs(PartitionLine line, long nowNs) {
    if (line.notBeforeNs() > nowNs) {
      return line.notBeforeNs();
    }
    if (line.hasToRepeat()) {
      return Math.max(lateNs(line.waitingToRepeat().getFirst().batch()), nowNs + 1);
    }
    PartitionQueue queue = line.queue();
    synchronized (queue) {
      Batch first = queue.first();
      if (first == null) {
        return DeadlineTimer.NONE;
      }
      return lingerEndNs(first) > nowNs ? lingerEndNs(first) : Math.max(lateNs(first), nowNs + 1);
    }
  }

  private void send(int leader, List<PartitionLine> led, long nowNs) {
    ProduceParts parts = new ProduceParts();
    for (PartitionLine line : led) {
      boolean hasRoom =
          parts.sizeBytes() + config.batching().grownBatchBytes()
              <= config.batching().maxRequestBytes();
      if ((parts.isEmpty() || hasRoom) && line.maySend(nowNs)) {
        PartitionLine.Outstanding next = line.next();
        if (next != null) {
          parts.add(new Part(line, next, nowNs));
        }
      }
    }
    parts.all().forEach(part -> active.addLast(part.line()));
    ask(leader, parts);
  }

  private void ask(int leader, ProduceParts parts) {
    inFlight.merge(leader, 1, Integer::sum);
    requests++;
    counters.requests.increment();
    counters.bytes.add(parts.sizeBytes());
    Stages.whenDone(
        answer(leader, parts),
        (ignored, failure) -> {
          inFlight.merge(leader, -1, Integer::sum);
          requests--;
          if (failure != null) {
            ClientException cause = ClientException.of(failure);
            parts.all().forEach(part -> onFailure(part, cause));
          }
          tellQuiet();
          pumpSoon();
        });
  }

  /** Completes when all parts are settled. Without acknowledgements, what has left is written. */
  private CompletionStage<Void> answer(int leader, ProduceParts parts) {
    short acks = config.delivery().acks();
    ProduceRequest request = parts.request(acks, brokers.config().requestTimeoutMs(), topics);
    if (acks == 0) {
      return brokers
          .tell(leader, request)
          .thenRun(() -> parts.all().forEach(part -> written(part, -1, -1)))
          .thenCompose(ignored -> awaitReading(leader, parts.sizeBytes()));
    }
    short ceiling = request.highestVersion();
    if (transactions != null) {
      request.transactionalId(transactions.id());
      ceiling = TRANSACTIONAL_CEILING;
    }
    return brokers
        .ask(leader, request, ceiling, ProduceResponse.class)
        .thenAccept(response -> parts.answered(response, this::settle));
  }

  /**
   * Without acknowledgements nothing tells that a broker reads, and what it does not read piles up
   * here. So now and then a request stays in flight until a question behind it is answered.
   */
  private CompletionStage<Void> awaitReading(int leader, int sentBytes) {
    if (unconfirmedBytes.merge(leader, sentBytes, Integer::sum) < CONFIRMED_EVERY_BYTES) {
      return CompletableFuture.completedStage(null);
    }
    unconfirmedBytes.remove(leader);
    return brokers
        .ask(leader, new ApiVersionsRequest(), (short) 0, ApiVersionsResponse.class)
        .handle((ignored, ignored2) -> null);
  }

  private void tellQuiet() {
    if (requests == 0) {
      List<CompletableFuture<Void>> waiting = List.copyOf(awaitingQuiet);
      awaitingQuiet.clear();
      waiting.forEach(one -> one.complete(null));
    }
  }

  /** Completes when no request is under way. */
  private CompletionStage<Void> quiet() {
    CompletableFuture<Void> quiet = new CompletableFuture<>();
    awaitingQuiet.add(quiet);
    tellQuiet();
    return quiet;
  }

  private void settle(Part part, @Nullable PartitionProduceResponse answer) {
    if (answer == null) {
      onFailure(part, new ClientException("the broker's answer leaves the batch out"));
      return;
    }
    ErrorCode error = ServerErrorException.codeOf(answer.errorCode());
    switch (error) {
      case NONE -> written(part, answer.baseOffset(), answer.logAppendTimeMs());
      case DUPLICATE_SEQUENCE_NUMBER -> written(part, -1, -1);
      case OUT_OF_ORDER_SEQUENCE_NUMBER, UNKNOWN_PRODUCER_ID -> onGap(part);
      default ->
          onRefusal(
              part, error, Objects.requireNonNullElse(answer.errorMessage(), error.message()));
    }
  }

  private void onRefusal(Part part, ErrorCode error, String message) {
    boolean isTooLarge =
        error == ErrorCode.MESSAGE_TOO_LARGE || error == ErrorCode.RECORD_LIST_TOO_LARGE;
    // A bad record must not take more good ones with it than a batch of batch.size holds.
    boolean isForOneRecord =
        error == ErrorCode.INVALID_RECORD || error == ErrorCode.INVALID_TIMESTAMP;
    boolean hasGrown = config.batching().isGrown(part.batch().bytes().limit());
    if ((isTooLarge || (isForOneRecord && hasGrown)) && part.batch().recordCount() > 1) {
      counters.splits.increment();
      part.line().queue().stopGrowing();
      part.line().split(part.outstanding(), config::newBatch);
    } else {
      onFailure(
          part, ServerErrorException.ofTopic(error, part.line().partition().topic(), message));
    }
  }

  /** Without the right to a topic there will be no leader to say so. */
  private void giveUpIfRefused(PartitionLine line) {
    ClientException refusal = topics.refusal(line.partition().topic());
    if (refusal != null && topics.leaderOf(line.partition()) < 0 && !line.isIdle()) {
      line.waitingToRepeat().forEach(one -> giveUp(line, one, refusal));
      line.dropUnsent().forEach(batch -> fail(batch, refusal));
      topics.renew();
    }
  }

  private void written(Part part, long baseOffset, long appendTimeMs) {
    counters.sent.add(part.batch().recordCount());
    part.line().acknowledge(part.outstanding());
    part.line().queue().acknowledgedAfter(shard.clock().monotonicNs() - part.sentNs());
    part.batch().complete(new Batch.Place(baseOffset, appendTimeMs));
  }

  /**
   * The broker lacks the batch before. Either that is to be repeated first, or it will never come:
   * then this one, which is not written, begins anew under another identity.
   */
  private void onGap(Part part) {
    if (part.line().isFirst(part.outstanding()) && transactions != null) {
      giveUp(
          part.line(),
          part.outstanding(),
          ServerErrorException.of(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER.code(), null));
      return;
    }
    if (part.line().isFirst(part.outstanding())) {
      identities.replace(part.line());
    }
    part.line().repeat(part.outstanding());
  }

  private void onFailure(Part part, ClientException failure) {
    long nowNs = shard.clock().monotonicNs();
    int failures = part.outstanding().countFailure();
    if (!failure.isRetriable()
        || failures > config.delivery().retries()
        || nowNs - lateNs(part.batch()) >= 0) {
      giveUp(part.line(), part.outstanding(), failure);
      return;
    }
    counters.retried.add(part.batch().recordCount());
    topics.onRetry(
        part.sentNs(),
        () -> "can't write to " + part.line().partition() + ": " + failure.getMessage());
    topics.renew();
    part.line().repeat(part.outstanding());
    long pauseNs = TimeUnit.MILLISECONDS.toNanos(retries.pauseMs(failures));
    part.line().backOff(nowNs + pauseNs, failure);
  }

  private void giveUp(
      PartitionLine line, PartitionLine.Outstanding outstanding, ClientException failure) {
    line.remove(outstanding);
    fail(outstanding.batch(), failure);
  }

  /** A transaction that has lost a record can only be aborted. */
  private void fail(Batch batch, ClientException failure) {
    if (transactions != null) {
      transactions.fail(failure);
    }
    counters.failed.add(batch.recordCount());
    batch.fail(new DeliveryException(batch, failure));
  }

  private void giveUpWhatIsLate(PartitionLine line, long nowNs) {
    for (PartitionLine.Outstanding one : line.waitingToRepeat()) {
      if (nowNs - lateNs(one.batch()) >= 0) {
        giveUp(line, one, tooLate(line));
      }
    }
    PartitionQueue queue = line.queue();
    List<Batch> late = new ArrayList<>();
    synchronized (queue) {
      Batch first = queue.first();
      while (first != null && nowNs - lateNs(first) >= 0) {
        late.add(first);
        queue.take();
        first = queue.first();
      }
    }
    late.forEach(batch -> fail(batch, tooLate(line)));
  }

  private ClientException tooLate(PartitionLine line) {
    String reason =
        topics.leaderOf(line.partition()) < 0
            ? "the partition has no leader"
            : "its leader did not take it";
    String last = line.lastFailure().map(it -> ". Last error: " + it.getMessage()).orElse("");
    return new ClientException(
        ClientException.Kind.TIMEOUT,
        reason + " within delivery.timeout.ms=" + config.delivery().timeoutMs() + last);
  }

  /** Sends all there is at once; completes when it is known what became of it. */
  CompletionStage<Void> flush() {
    CompletableFuture<?>[] batches =
        active.stream()
            .flatMap(line -> line.all().stream())
            .map(Batch::written)
            .toArray(CompletableFuture[]::new);
    flushes++;
    pumpSoon();
    return CompletableFuture.allOf(batches)
        .handle(
            (ignored, ignored2) -> {
              flushes--;
              return null;
            });
  }

  /** Memory is short, so nothing lingers. */
  void hurry() {
    if (flushes == 0) {
      Stages.watch(flush());
    }
  }

  /** Begins a transaction, and waits for the end of the one before if that is not sure yet. */
  CompletionStage<Void> begin() {
    return transactions()
        .identify()
        .thenAccept(identity -> identities.use(identity, lines.values()));
  }

  private Transactions transactions() {
    if (transactions == null) {
      throw new ClientException(
          ClientException.Kind.ILLEGAL_STATE,
          "the producer has no transactions: set transactional.id");
    }
    return transactions;
  }

  /** Commits offsets of a group with the transaction. */
  CompletionStage<Void> addOffsets(
      String groupId, Committer committer, Map<TopicPartition, CommittedOffset> offsets) {
    return transactions().addOffsets(groupId, committer, offsets);
  }

  /** Commits when all is written; fails if the transaction can only be aborted. */
  CompletionStage<Void> commit() {
    return flush()
        .thenCompose(
            ignored -> {
              ClientException failure = transactions().failure();
              return failure == null
                  ? transactions().end(true)
                  : CompletableFuture.failedStage(
                      new ClientException(
                          ClientException.Kind.ABORT_REQUIRED,
                          "the transaction can only be aborted: " + failure.getMessage(),
                          failure));
            });
  }

  /** Takes back what was not sent, lets the rest arrive, and aborts. */
  CompletionStage<Void> abort() {
    ClientException reason =
        new ClientException(
            ClientException.Kind.TRANSACTION_ABORTED, "the transaction has been aborted");
    active.forEach(line -> line.dropUnsent().forEach(batch -> batch.fail(reason)));
    return flush()
        .thenCompose(ignored -> quiet())
        .thenCompose(ignored -> transactions().end(false));
  }

  /** Gives up all there is. */
  void abandon(ClientException reason) {
    for (PartitionLine line : List.copyOf(active)) {
      line.dropAll().forEach(batch -> fail(batch, reason));
    }
    active.clear();
  }

  /** Gives up all there is, and all that still comes. */
  void close(ClientException reason) {
    closed = reason;
    abandon(reason);
  }

  /** A send has failed before its record reached a batch. */
  void failTransaction(ClientException reason) {
    transactions().fail(reason);
  }

  ProducerMetrics.Counters counters() {
    return counters;
  }
}
