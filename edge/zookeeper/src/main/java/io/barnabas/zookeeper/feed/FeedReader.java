package io.barnabas.zookeeper.feed;

import io.barnabas.environment.Outbound;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.environment.Transport;
import io.barnabas.environment.task.Stages;
import io.barnabas.metadata.store.CommittedBatch;
import io.barnabas.metadata.store.MetadataStoreException;
import io.barnabas.metadata.store.SharedStore;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchSnapshotRequest;
import io.barnabas.protocol.message.FetchSnapshotResponse;
import io.barnabas.record.RecordBatches;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the {@link Feed} of one leader. To be used on one shard. */
public final class FeedReader {
  private static final Logger log = LoggerFactory.getLogger(FeedReader.class);
  private static final int MAX_WAIT_MS = 500;
  private static final long ANSWER_TIMEOUT_MS = 10_000;
  private static final long RETRY_MS = 20;

  /** A new leader has read its znodes sooner. */
  private static final long COMPLAINT_MS = 5_000;

  private final Shard shard;
  private final RequestChannel channel;
  private final int nodeId;
  private final Leader leader;
  private final Sink sink;
  private @Nullable Timer complaint;
  private boolean wasReached;
  private boolean isClosed;

  /** Takes what the leader has. */
  public interface Sink {
    /** Of the last record that it has taken, from whichever leader. */
    long offset();

    /** Replaces all that came before. */
    void onImage(long lastOffset, List<Message> records);

    void onBatch(long baseOffset, List<Message> records);

    /** It has all that the leader had when it answered. */
    void onCaughtUp();

    /** Nobody listens any more where the leader did. */
    void onDead(Leader leader);
  }

  private FeedReader(Shard shard, Transport transport, int nodeId, Leader leader, Sink sink) {
    this.shard = shard;
    this.channel =
        new RequestChannel(
            shard, transport, leader.address(), ChannelSettings.of(SharedStore.CLIENT_ID));
    this.nodeId = nodeId;
    this.leader = leader;
    this.sink = sink;
  }

  /** Reads until it is closed. */
  public static FeedReader start(
      Shard shard, Transport transport, int nodeId, Leader leader, Sink sink) {
    FeedReader reader = new FeedReader(shard, transport, nodeId, leader, sink);
    shard.execute(reader::fetch);
    return reader;
  }

  public Leader leader() {
    return leader;
  }

  private void fetch() {
    FetchRequest.FetchPartition from =
        new FetchRequest.FetchPartition()
            .currentLeaderEpoch(leader.epoch())
            .fetchOffset(sink.offset() + 1);
    FetchRequest request =
        new FetchRequest()
            .replicaState(new FetchRequest.ReplicaState().replicaId(nodeId))
            .maxWaitMs(MAX_WAIT_MS)
            .topics(
                List.of(
                    new FetchRequest.FetchTopic()
                        .topicId(Feed.TOPIC_ID)
                        .partitions(List.of(from))));
    Stages.whenDone(
        channel.ask(request, FetchResponse.class, ANSWER_TIMEOUT_MS).thenCompose(this::take),
        (_, failure) -> goOn(failure));
  }

  private CompletionStage<Void> take(FetchResponse answer) {
    wasReached = true;
    require(answer.errorCode());
    FetchResponse.PartitionData data = answer.responses().getFirst().partitions().getFirst();
    require(data.errorCode());
    batches(data.records()).forEach(batch -> sink.onBatch(batch.baseOffset(), batch.records()));
    long imageEnd = data.snapshotId().endOffset();
    CompletionStage<Void> loaded =
        imageEnd < 0
            ? CompletableFuture.completedStage(null)
            : fetchImage(imageEnd, 0, new ArrayList<>());
    return loaded.thenRun(
        () -> {
          if (sink.offset() + 1 >= data.highWatermark()) {
            sink.onCaughtUp();
          }
        });
  }

  private CompletionStage<Void> fetchImage(long endOffset, long position, List<Message> records) {
    FetchSnapshotRequest.PartitionSnapshot wanted =
        new FetchSnapshotRequest.PartitionSnapshot()
            .snapshotId(
                new FetchSnapshotRequest.SnapshotId().endOffset(endOffset).epoch(leader.epoch()))
            .position(position);
    FetchSnapshotRequest request =
        new FetchSnapshotRequest()
            .replicaId(nodeId)
            .topics(
                List.of(
                    new FetchSnapshotRequest.TopicSnapshot()
                        .name(Feed.TOPIC)
                        .partitions(List.of(wanted))));
    return channel
        .ask(request, FetchSnapshotResponse.class, ANSWER_TIMEOUT_MS)
        .thenCompose(
            answer -> {
              require(answer.errorCode());
              FetchSnapshotResponse.PartitionSnapshot piece =
                  answer.topics().getFirst().partitions().getFirst();
              long next = position + Objects.requireNonNull(piece.unalignedRecords()).sizeBytes();
              batches(piece.unalignedRecords()).forEach(batch -> records.addAll(batch.records()));
              if (next < piece.size()) {
                return fetchImage(endOffset, next, records);
              }
              sink.onImage(endOffset - 1, records);
              return CompletableFuture.completedStage(null);
            });
  }

  private static List<CommittedBatch> batches(@Nullable Outbound bytes) {
    List<CommittedBatch> batches = new ArrayList<>();
    if (bytes != null) {
      RecordBatches.withPartialTail(bytes.bytes())
          .forEach(batch -> batches.add(CommittedBatch.decode(batch)));
    }
    return batches;
  }

  private static void require(short errorCode) {
    if (errorCode != ErrorCode.NONE.code()) {
      throw new MetadataStoreException("it answers " + ErrorCode.forCode(errorCode));
    }
  }

  /** An address that never worked is a mistake in the configuration, and no sign of death. */
  private void goOn(@Nullable Throwable failure) {
    if (isClosed) {
      return;
    }
    if (failure == null) {
      dropComplaint();
      fetch();
      return;
    }
    Throwable cause = Stages.causeOf(failure);
    if (cause instanceof ConnectException && wasReached) {
      sink.onDead(leader);
    }
    if (complaint == null) {
      complaint =
          shard
              .timers()
              .schedule(
                  COMPLAINT_MS,
                  () ->
                      log.warn(
                          "The controller, broker {} at {}:{}, gives no metadata: {}",
                          leader.id(),
                          leader.address().getHostString(),
                          leader.address().getPort(),
                          cause.getMessage()));
    }
    shard.timers().schedule(RETRY_MS, this::fetch);
  }

  private void dropComplaint() {
    if (complaint != null) {
      complaint.cancel();
      complaint = null;
    }
  }

  public void close() {
    isClosed = true;
    dropComplaint();
    channel.close();
  }
}
