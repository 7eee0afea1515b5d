package io.barnabas.zookeeper.feed;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.store.CommittedBatch;
import io.barnabas.metadata.store.SharedStore;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.Fetches;
import io.barnabas.protocol.channel.NodeIdentity;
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

  private final Tasks tasks;
  private final RequestChannel channel;
  private final int nodeId;
  private final Leader leader;
  private final Sink sink;
  private final Task complaint;
  private @Nullable Throwable trouble;
  private boolean wasReached;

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

  private FeedReader(
      Shard shard,
      Transport transport,
      @Nullable String clusterId,
      int nodeId,
      Leader leader,
      Sink sink) {
    this.tasks = new Tasks(shard);
    this.complaint = tasks.timer("metadata feed warning", this::complain);
    this.channel =
        new RequestChannel(
                shard,
                transport,
                leader.address(),
                ChannelSettings.of(SharedStore.CLIENT_ID),
                () -> clusterId == null ? null : new NodeIdentity(clusterId, leader.id()))
            .reconnectWhenSilent(MAX_WAIT_MS, ANSWER_TIMEOUT_MS, _ -> {});
    this.nodeId = nodeId;
    this.leader = leader;
    this.sink = sink;
  }

  /** Reads until it is closed, and only from a node of this cluster. */
  public static FeedReader start(
      Shard shard,
      Transport transport,
      @Nullable String clusterId,
      int nodeId,
      Leader leader,
      Sink sink) {
    FeedReader reader = new FeedReader(shard, transport, clusterId, nodeId, leader, sink);
    reader.tasks.loop("metadata feed", Backoff.fixed(RETRY_MS), reader::fetch).runIn(0);
    return reader;
  }

  public Leader leader() {
    return leader;
  }

  private CompletionStage<Long> fetch() {
    FetchRequest.FetchPartition from =
        new FetchRequest.FetchPartition()
            .currentLeaderEpoch(leader.epoch())
            .fetchOffset(sink.offset() + 1);
    FetchRequest request =
        Fetches.of(Feed.TOPIC_ID, "", from)
            .replicaState(new FetchRequest.ReplicaState().replicaId(nodeId))
            .maxBytes(Integer.MAX_VALUE)
            .maxWaitMs(MAX_WAIT_MS);
    return channel
        .ask(request, FetchResponse.class, ANSWER_TIMEOUT_MS)
        .thenCompose(this::take)
        .handle(outcome((_, failure) -> pauseMs(failure)));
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
  private long pauseMs(@Nullable Throwable failure) {
    if (failure == null) {
      complaint.cancel();
    } else if (trouble == null) {
      complaint.runIn(COMPLAINT_MS);
    }
    trouble = failure;
    if (failure instanceof ConnectException && wasReached && !tasks.isClosed()) {
      sink.onDead(leader);
    }
    return failure == null ? 0 : RETRY_MS;
  }

  private void complain() {
    log.warn(
        "The controller, broker {} at {}:{}, gives no metadata: {}",
        leader.id(),
        leader.address().getHostString(),
        leader.address().getPort(),
        Objects.requireNonNull(trouble).getMessage());
  }

  public void close() {
    tasks.close();
    channel.close();
  }
}
