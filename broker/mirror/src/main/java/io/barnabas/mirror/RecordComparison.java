package io.barnabas.mirror;

import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.mirrorsource.ResponseSize;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.channel.Fetches;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorQuestion;
import io.barnabas.protocol.mirror.OffsetSpan;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.FetchedBatches;
import io.barnabas.replication.LogBound;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.Reading;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Asks each local leader to fetch records from the source again and compare them with its own.
 * Single-use, and confined to the home shard.
 */
final class RecordComparison {
  /** A leader returns a partial result after this time, well before the request times out. */
  private static final long TURN_MS = 4_000;

  private static final int SPANS_PER_TURN = 5_000;
  private static final int SPANS_PER_FETCH = 200;
  private static final int PARTITION_BYTES = 1 << 20;
  static final short VERSION_WITH_NAMES = 12;
  private static final long PAUSE_MS = 100;

  /**
   * The limit on consecutive empty fetches. A tiered log may return empty responses while it reads
   * the bucket.
   */
  private static final int MAX_IDLE_FETCHES = 30;

  private final String link;
  private final Destination local;
  private final Source source;
  private final List<OffsetSpan> differing = new ArrayList<>();
  private final List<OffsetSpan> left = new ArrayList<>();
  private long compared;
  private long compacted;

  RecordComparison(String link, Destination local, Source source) {
    this.link = link;
    this.local = local;
    this.source = source;
  }

  /** Completes with the spans that differ. */
  CompletionStage<List<OffsetSpan>> all(List<OffsetSpan> spans) {
    left.addAll(spans);
    return Stages.repeat(
            local.home(),
            () -> {
              List<OffsetSpan> next = List.copyOf(left);
              left.clear();
              return turn(next, false).thenApply(_ -> !left.isEmpty());
            })
        .thenApply(_ -> differing);
  }

  /** Runs one time-limited round of the comparison. Fails unless every leader makes progress. */
  CompletionStage<MirrorAnswer.Records> turn(List<OffsetSpan> spans, boolean isForwarded) {
    Map<Integer, List<OffsetSpan>> byLeader = new TreeMap<>();
    for (OffsetSpan span : spans) {
      int leader = isForwarded ? -1 : local.leaderOf(nameOf(span)).orElse(-1);
      List<OffsetSpan> its = byLeader.computeIfAbsent(leader, _ -> new ArrayList<>());
      (its.size() < SPANS_PER_TURN ? its : left).add(span);
    }
    return Stages.all(
            byLeader.entrySet(),
            led ->
                led.getKey() < 0
                    ? compareOwn(led.getValue())
                    : forward(led.getKey(), led.getValue()))
        .thenApply(_ -> new MirrorAnswer.Records(differing, left, compared, compacted));
  }

  private CompletionStage<Void> forward(int leader, List<OffsetSpan> spans) {
    return local
        .ask(
            leader,
            link,
            new MirrorQuestion.CompareRecords(spans, true),
            MirrorAnswer.Records.class)
        .thenAccept(
            it -> {
              differing.addAll(it.differing());
              left.addAll(it.left());
              compared += it.compared();
              compacted += it.compacted();
            });
  }

  private CompletionStage<Void> compareOwn(List<OffsetSpan> spans) {
    for (OffsetSpan span : spans) {
      var origin = source.partition(nameOf(span));
      if (origin == null || origin.leaderId() < 0) {
        throw TruncationPlan.tryAgain(nameOf(span) + " has no leader at the source");
      }
    }
    long deadlineMs = local.nowMs() + TURN_MS;
    return Stages.all(
        source.byLeader(spans, RecordComparison::nameOf).entrySet(),
        it -> new Fetcher(it.getKey(), it.getValue()).run(deadlineMs));
  }

  private static TopicPartition nameOf(OffsetSpan span) {
    return new TopicPartition(span.topic(), span.partition());
  }

  /** Reads from one broker of the source. */
  private final class Fetcher {
    private final int broker;
    private final SequencedMap<TopicPartition, OffsetSpan> open = new LinkedHashMap<>();
    private final ResponseSize size = new ResponseSize();
    private int idleFetches;

    Fetcher(int broker, List<OffsetSpan> spans) {
      this.broker = broker;
      spans.forEach(it -> open.put(nameOf(it), it));
    }

    CompletionStage<Void> run(long deadlineMs) {
      return Stages.repeat(
              local.home(),
              () ->
                  fetch()
                      .thenApply(
                          _ -> !open.isEmpty() && (idleFetches > 0 || local.nowMs() < deadlineMs)))
          .thenRun(() -> left.addAll(open.values()));
    }

    private CompletionStage<Void> fetch() {
      if (idleFetches++ >= MAX_IDLE_FETCHES) {
        OffsetSpan first = open.firstEntry().getValue();
        throw TruncationPlan.tryAgain(
            "%s can't be compared: one cluster sends no records at offset %d"
                .formatted(nameOf(first), first.fromOffset()));
      }
      List<FetchRequest.FetchTopic> topics = new ArrayList<>();
      for (OffsetSpan span : open.values().stream().limit(SPANS_PER_FETCH).toList()) {
        var wanted = Fetches.at(span.partition(), span.fromOffset(), PARTITION_BYTES);
        Fetches.add(
            topics,
            Uuid.ZERO,
            span.topic(),
            wanted.currentLeaderEpoch(source.leaderEpoch(nameOf(span))));
      }
      var request =
          new FetchRequest()
              .minBytes(1)
              .maxWaitMs((int) PAUSE_MS)
              .maxBytes(size.bytes())
              .topics(topics);
      return source
          .ask(broker, request, VERSION_WITH_NAMES, FetchResponse.class)
          .thenCompose(
              response -> {
                size.onResponse(response);
                return Stages.all(
                        response.responses(),
                        topic ->
                            Stages.all(
                                topic.partitions(),
                                it ->
                                    take(
                                        new TopicPartition(topic.topic(), it.partitionIndex()),
                                        it)))
                    .thenCompose(_ -> pause(response));
              });
    }

    private CompletionStage<Void> pause(FetchResponse response) {
      Responses.check(response.errorCode(), "Fetching from source broker " + broker);
      long pauseMs = Math.max(response.throttleTimeMs(), idleFetches > 0 ? PAUSE_MS : 0);
      return pauseMs > 0 && !open.isEmpty() ? Stages.after(local.home(), pauseMs) : Stages.done();
    }

    private CompletionStage<?> take(TopicPartition name, PartitionData data) {
      OffsetSpan span = open.get(name);
      if (span == null) {
        return Stages.done();
      }
      if (data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
        return source
            .offsets(LogBound.EARLIEST, List.of(name))
            .thenAccept(
                starts -> {
                  long start = starts.getOrDefault(name, -1L);
                  if (start >= 0) {
                    onCompared(
                        span,
                        start > span.fromOffset()
                            ? BatchComparison.Result.skipping(start)
                            : BatchComparison.Result.differingAt(span.fromOffset()));
                  }
                });
      }
      Responses.check(data.errorCode(), "Fetching " + name + " from the source");
      ByteBuffer theirs = FetchedBatches.whole(data);
      // Beyond the promotion offset this cluster has its own records, so only an exact match proves
      // that a record was copied.
      boolean needsMatch =
          MirrorTopic.of(local.image(), name.topic())
              .filter(
                  it ->
                      it.isPromoted()
                          && span.fromOffset() >= it.partition(name.partition()).end().offset())
              .isPresent();
      return theirs.hasRemaining()
          ? local
              .askLeader(name, leader -> compare(leader, span, theirs, needsMatch))
              .thenAccept(it -> onCompared(span, it))
          : Stages.done();
    }

    private void onCompared(OffsetSpan span, BatchComparison.Result result) {
      compared += result.compared();
      compacted += result.compacted();
      if (result.differs() || result.offset() > span.fromOffset()) {
        idleFetches = 0;
        open.remove(nameOf(span));
        if (result.differs()) {
          differing.add(span.from(result.offset()));
        } else if (result.offset() < span.toOffset()) {
          open.put(nameOf(span), span.from(result.offset()));
        }
      }
    }
  }

  /** Must be called on the partition's shard. */
  private static CompletionStage<BatchComparison.Result> compare(
      PartitionLeader leader, OffsetSpan span, ByteBuffer theirs, boolean needsMatch) {
    PartitionLog log = leader.log();
    if (span.fromOffset() < leader.whole().startOffset()) {
      return CompletableFuture.completedStage(
          BatchComparison.Result.skipping(leader.whole().startOffset()));
    }
    return leader
        .whole()
        .read(span.fromOffset(), theirs.remaining(), Reading.AS_STORED, log.highWatermark())
        .thenCompose(log::bytesOf)
        .thenApply(
            ours ->
                new BatchComparison(span, !needsMatch && log.config().retention().compact())
                    .of(theirs, ours));
  }
}
