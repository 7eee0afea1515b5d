package io.barnabas.zookeeper.feed;

import io.barnabas.environment.Outbound;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.store.CommittedBatch;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchSnapshotRequest;
import io.barnabas.protocol.message.FetchSnapshotResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.zookeeper.layout.EpochOffsets;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Serves one epoch of a controller from memory: an image, and the batches since. To be used on one
 * shard.
 */
public final class Feed {
  static final String TOPIC = "__cluster_metadata";
  static final Uuid TOPIC_ID = new Uuid(0, 1);

  private static final int RECORDS_PER_PIECE = 5_000;
  private static final int MAX_BATCHES_PER_ANSWER = 100;

  private final Shard shard;
  private final int epoch;
  private final NavigableMap<Long, ByteBuffer> batchesByOffset = new TreeMap<>();

  /** The image as bytes, from the first question for it on. */
  private final Map<Long, ByteBuffer> piecesByPosition = new HashMap<>();

  private final List<CompletableFuture<Void>> waiting = new ArrayList<>();
  private ClusterImage image;
  private long endOffset;
  private long bytesSinceImage;

  public Feed(Shard shard, ClusterImage image) {
    this.shard = shard;
    this.epoch = EpochOffsets.epochOf(image.offset());
    this.image = image;
    this.endOffset = image.offset() + 1;
  }

  /** Forgets the batches that have led to the newest image. */
  public void beginAt(ClusterImage newest) {
    image = newest;
    batchesByOffset.clear();
    piecesByPosition.clear();
    bytesSinceImage = 0;
  }

  /** Takes the next records. */
  public void add(long baseOffset, List<Message> records) {
    ByteBuffer batch = encode(baseOffset, records);
    batchesByOffset.put(baseOffset, batch);
    bytesSinceImage += batch.remaining();
    endOffset = baseOffset + records.size();
    answerWaiting();
  }

  private ByteBuffer encode(long baseOffset, List<Message> records) {
    return CommittedBatch.encode(baseOffset, epoch, shard.clock().wallMs(), records);
  }

  public long bytesSinceImage() {
    return bytesSinceImage;
  }

  /** The answer of a broker that has no feed, or none that is new enough for the asker. */
  public static Message refusal(Message request) {
    short error = ErrorCode.NOT_LEADER_OR_FOLLOWER.code();
    return request instanceof FetchRequest
        ? new FetchResponse().errorCode(error)
        : new FetchSnapshotResponse().errorCode(error);
  }

  /** Answers Fetch or FetchSnapshot. */
  public CompletionStage<Message> answer(Message request) {
    Optional<CompletionStage<Message>> answer =
        switch (request) {
          case FetchRequest fetch ->
              fetch.topics().stream()
                  .flatMap(it -> it.partitions().stream())
                  .findFirst()
                  .filter(it -> it.currentLeaderEpoch() <= epoch && it.fetchOffset() <= endOffset)
                  .map(
                      it ->
                          news(it.fetchOffset(), fetch.maxWaitMs())
                              .thenApply(_ -> from(it.fetchOffset())));
          case FetchSnapshotRequest fetch ->
              fetch.topics().stream()
                  .flatMap(it -> it.partitions().stream())
                  .findFirst()
                  .filter(it -> it.snapshotId().endOffset() == image.offset() + 1)
                  .flatMap(it -> piece(it.position()))
                  .map(CompletableFuture::completedStage);
          default -> Optional.empty();
        };
    return answer.orElseGet(() -> CompletableFuture.completedStage(refusal(request)));
  }

  private CompletionStage<Void> news(long offset, int maxWaitMs) {
    if (offset < endOffset) {
      return CompletableFuture.completedStage(null);
    }
    CompletableFuture<Void> news = new CompletableFuture<>();
    waiting.add(news);
    Timer timeout = shard.timers().schedule(maxWaitMs, () -> news.complete(null));
    return news.thenRun(
        () -> {
          waiting.removeIf(CompletableFuture::isDone);
          timeout.cancel();
        });
  }

  private Message from(long offset) {
    FetchResponse.PartitionData data = new FetchResponse.PartitionData().highWatermark(endOffset);
    if (offset <= image.offset()) {
      data.snapshotId(new FetchResponse.SnapshotId().endOffset(image.offset() + 1).epoch(epoch));
    } else {
      data.records(
          new Outbound(
              batchesByOffset.tailMap(offset).values().stream()
                  .limit(MAX_BATCHES_PER_ANSWER)
                  .<Outbound.Piece>map(it -> new Outbound.Bytes(it.duplicate()))
                  .toList()));
    }
    return new FetchResponse()
        .responses(
            List.of(
                new FetchResponse.FetchableTopicResponse()
                    .topicId(TOPIC_ID)
                    .partitions(List.of(data))));
  }

  private Optional<Message> piece(long position) {
    if (piecesByPosition.isEmpty()) {
      encodeImage();
    }
    long size = piecesByPosition.values().stream().mapToLong(ByteBuffer::remaining).sum();
    return Optional.ofNullable(piecesByPosition.get(position))
        .map(
            piece ->
                new FetchSnapshotResponse.PartitionSnapshot()
                    .size(size)
                    .position(position)
                    .unalignedRecords(Outbound.of(piece.duplicate())))
        .map(
            piece ->
                new FetchSnapshotResponse()
                    .topics(
                        List.of(
                            new FetchSnapshotResponse.TopicSnapshot()
                                .name(TOPIC)
                                .partitions(List.of(piece)))));
  }

  private void encodeImage() {
    List<Message> records = new ArrayList<>();
    image.forEachRecord(records::add);
    long position = 0;
    for (int from = 0; from < records.size(); from += RECORDS_PER_PIECE) {
      ByteBuffer piece =
          encode(from, records.subList(from, Math.min(from + RECORDS_PER_PIECE, records.size())));
      piecesByPosition.put(position, piece);
      position += piece.remaining();
    }
  }

  private void answerWaiting() {
    List.copyOf(waiting).forEach(it -> it.complete(null));
  }

  /** Lets nobody wait any longer. */
  public void close() {
    answerWaiting();
  }
}
