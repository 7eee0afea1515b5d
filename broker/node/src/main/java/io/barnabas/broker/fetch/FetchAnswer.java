package io.barnabas.broker.fetch;

import io.barnabas.broker.metrics.ShardMetrics;
import io.barnabas.broker.partition.Failure;
import io.barnabas.environment.Outbound;
import io.barnabas.log.LeaderEpochs.EpochEnd;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.read.ReadResult;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.AbortedTransaction;
import io.barnabas.protocol.message.FetchResponse.EpochEndOffset;
import io.barnabas.protocol.message.FetchResponse.FetchableTopicResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.replication.ArrivalMarks;
import io.barnabas.replication.FetchKey;
import io.barnabas.replication.Reader;
import io.barnabas.replication.ReplicaRead;
import io.barnabas.replication.fetch.FetchContext;
import io.barnabas.replication.fetch.PartitionNews;
import io.barnabas.replication.fetch.SessionPartition;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes the answer of what the replicas gave. In an incremental session it leaves out what the
 * client knows already.
 */
final class FetchAnswer {
  private static final long UNKNOWN_OFFSET = -1;

  private final FetchContext context;
  private final FetchFormat format;
  private final boolean readCommitted;
  private final ShardMetrics metrics;
  private final Reader reader;
  private final ClusterImage image;
  private boolean hasErrors;

  FetchAnswer(
      FetchContext context,
      FetchFormat format,
      boolean readCommitted,
      ShardMetrics metrics,
      Reader reader,
      ClusterImage image) {
    this.reader = reader;
    this.image = image;
    this.context = context;
    this.format = format;
    this.readCommitted = readCommitted;
    this.metrics = metrics;
  }

  /** Answers with what {@link FetchData} has left of the data. */
  FetchResponse of(List<FetchTarget> targets) {
    List<FetchableTopicResponse> topics = new ArrayList<>();
    List<SessionPartition> listed = context.listed();
    if (listed == null) {
      targets.forEach(it -> add(topics, it));
    } else {
      int next = 0;
      for (SessionPartition entry : listed) {
        if (next < targets.size() && targets.get(next).entry().equals(entry)) {
          add(topics, targets.get(next++));
        } else {
          partitionsOf(topics, entry.wanted().key()).add(idle(entry));
        }
      }
    }
    return new FetchResponse().sessionId(context.sessionId()).responses(topics);
  }

  boolean hasErrors() {
    return hasErrors;
  }

  private void add(List<FetchableTopicResponse> topics, FetchTarget target) {
    Outbound records = encode(target);
    long sizeBytes = records.sizeBytes();
    count(target, sizeBytes);
    ReplicaRead read = target.read();
    long stableOffset = read == null ? UNKNOWN_OFFSET : read.lastStableOffset();
    PartitionNews news = news(target, sizeBytes > 0);
    boolean isIdle = target.isIdle(readCommitted);
    if (isIdle && reader.isFollower() && context.postpones(target.entry(), news)) {
      return;
    }
    if (context.tells(target.entry(), news, stableOffset, isIdle)) {
      partitionsOf(topics, target.wanted().key()).add(answer(target, records));
    }
  }

  private PartitionData idle(SessionPartition entry) {
    return new PartitionData()
        .partitionIndex(entry.wanted().key().partition())
        .records(FetchFormat.nothing())
        .highWatermark(entry.lastTold().highWatermark())
        .lastStableOffset(entry.lastStableOffset())
        .logStartOffset(entry.lastTold().logStartOffset())
        .abortedTransactions(readCommitted ? List.of() : null);
  }

  private void count(FetchTarget target, long sizeBytes) {
    TopicPartition partition = target.partition();
    if (partition == null) {
      return;
    }
    if (target.read() == null) {
      metrics.onReadFailed(partition.topic());
    } else if (reader.isFollower()) {
      metrics.onReplicated(partition.topic(), sizeBytes, sizeBytes > 0 && isReassigned(partition));
    } else {
      metrics.onRead(partition.topic(), sizeBytes);
    }
  }

  private boolean isReassigned(TopicPartition name) {
    TopicImage topic = image.topics().find(name.topic());
    PartitionImage partition = topic == null ? null : topic.partition(name.partition());
    return partition != null && partition.replicaSet().adding().contains(reader.brokerId());
  }

  /** The answer owns the data's file from here on. */
  private Outbound encode(FetchTarget target) {
    Outbound.Piece data = target.data();
    if (data == null) {
      return FetchFormat.nothing();
    }
    try {
      return format.encode(data, target.wanted().fetchOffset(), metrics);
    } catch (InvalidBatchException e) {
      target.fail(Failure.of(e));
      return FetchFormat.nothing();
    }
  }

  private static PartitionNews news(FetchTarget target, boolean hasRecords) {
    ReplicaRead read = target.read();
    // Records that took room and then proved late or corrupt have had their turn.
    return read == null
        ? new PartitionNews(true, target.hasTakenRoom(), false, UNKNOWN_OFFSET, UNKNOWN_OFFSET)
        : new PartitionNews(
            false, hasRecords, read.isUrgent(), read.highWatermark(), read.logStartOffset());
  }

  private List<PartitionData> partitionsOf(List<FetchableTopicResponse> topics, FetchKey key) {
    if (!topics.isEmpty()) {
      FetchableTopicResponse last = topics.getLast();
      if (last.topic().equals(key.topic()) && last.topicId().equals(key.topicId())) {
        return last.partitions();
      }
    }
    FetchableTopicResponse topic =
        new FetchableTopicResponse()
            .topic(key.topic())
            .topicId(key.topicId())
            .partitions(new ArrayList<>());
    topics.add(topic);
    return topic.partitions();
  }

  private PartitionData answer(FetchTarget target, Outbound records) {
    PartitionData answer =
        new PartitionData().partitionIndex(target.wanted().key().partition()).records(records);
    ReplicaRead read = target.read();
    if (read == null) {
      hasErrors = true;
      return answer
          .errorCode(format.told(errorOf(target.failure())).code())
          .highWatermark(UNKNOWN_OFFSET)
          .abortedTransactions(null);
    }
    answer
        .highWatermark(read.highWatermark())
        .lastStableOffset(read.lastStableOffset())
        .logStartOffset(read.logStartOffset())
        .preferredReadReplica(read.nearerReplica())
        .abortedTransactions(
            readCommitted && !read.isUrgent() ? aborted(read.data(), records) : null);
    EpochEnd diverging = read.diverging();
    if (diverging != null) {
      answer.divergingEpoch(
          new EpochEndOffset().epoch(diverging.epoch()).endOffset(diverging.endOffset()));
    }
    return format.hasTaggedFields() ? ArrivalMarks.addTo(answer, read.lateArrivals()) : answer;
  }

  private static List<AbortedTransaction> aborted(ReadResult data, Outbound sent) {
    if (sent.sizeBytes() == 0) {
      return List.of();
    }
    return data.aborted().stream()
        .map(
            transaction ->
                new AbortedTransaction()
                    .producerId(transaction.producerId())
                    .firstOffset(transaction.firstOffset()))
        .toList();
  }

  private static ErrorCode errorOf(@Nullable Failure failure) {
    return failure == null ? ErrorCode.UNKNOWN_SERVER_ERROR : failure.error();
  }
}
