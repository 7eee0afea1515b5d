package io.barnabas.broker.produce;

import static io.barnabas.broker.access.ApiPermissions.operationOn;
import static io.barnabas.config.acl.ResourceType.TOPIC;
import static io.barnabas.config.acl.ResourceType.TRANSACTIONAL_ID;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.handler.LeaderHints;
import io.barnabas.broker.handler.ListenerNames;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.partition.PartitionBatch;
import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.partition.PendingWrites;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.transaction.Enrollment;
import io.barnabas.broker.transaction.TransactionalProducer;
import io.barnabas.config.acl.Operation;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.AppendResult;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.TopicLock;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceRequest.PartitionProduceData;
import io.barnabas.protocol.message.ProduceRequest.TopicProduceData;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.barnabas.protocol.message.ProduceResponse.TopicProduceResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.BatchRule;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.TimestampType;
import io.barnabas.replication.Acknowledgement;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.RequiredAcks;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One produce request: each batch is appended by the leader of its partition, and the answer goes
 * out when all of them are as safe as the producer asked for. The request's memory is lent to the
 * logs until then. To be used on the connection's shard.
 */
public final class Produce {
  /** The client id by which Kafka lets tools write to the topics of coordinators. */
  private static final String ADMIN_CLIENT = "__admin_client";

  private final Call<ProduceRequest> call;
  private final ClusterImage image;
  private final Partitions partitions;
  private final PartitionBatch appends;
  private final Function<Connection, LeaderHints> hints;
  private final int maxBatchBytes;

  /** By the index of their shard. */
  private final List<ShardQueues> queues;

  private final List<TopicProduceResponse> answers;
  private boolean anyFailed;

  /** The appends under way, and one more until all have been begun. */
  private int unfinished = 1;

  /** Those of them whose batches are still to be written, and one more likewise. */
  private int unwritten = 1;

  /** Frees the request's memory, if a write may outlast the response. */
  private @Nullable Runnable retained;

  /** Looked up once, at the first request. */
  private static final class Needed {
    static final Operation ON_TOPIC = operationOn(TOPIC, ApiKey.PRODUCE);
    static final Operation ON_TRANSACTION = operationOn(TRANSACTIONAL_ID, ApiKey.PRODUCE);
  }

  private record ShardQueues(
      RecompressionQueue recompression, VerificationQueues verification, RuleQueues rules) {}

  /** Answers produce requests. */
  public static ApiHandler<ProduceRequest> handler(
      Supplier<ClusterImage> image,
      Partitions partitions,
      Enrollment enrollment,
      ListenerNames listeners,
      int maxBatchBytes) {
    Function<Connection, LeaderHints> hints = LeaderHints.of(image, listeners);
    List<ShardQueues> queues =
        partitions.shards().stream()
            .map(
                shard ->
                    new ShardQueues(
                        new RecompressionQueue(shard, partitions),
                        new VerificationQueues(shard, partitions, enrollment),
                        new RuleQueues(shard, partitions)))
            .toList();
    return call -> new Produce(call, image.get(), partitions, queues, hints, maxBatchBytes).start();
  }

  private Produce(
      Call<ProduceRequest> call,
      ClusterImage image,
      Partitions partitions,
      List<ShardQueues> queues,
      Function<Connection, LeaderHints> hints,
      int maxBatchBytes) {
    this.maxBatchBytes = maxBatchBytes;
    this.hints = hints;
    this.call = call;
    this.image = image;
    this.partitions = partitions;
    this.appends = new PartitionBatch(partitions, call.shard());
    this.queues = queues;
    this.answers = new ArrayList<>(call.request().topicData().size());
  }

  /** Answers the call, now or later. */
  private void start() {
    RequiredAcks acks = RequiredAcks.of(call.request().acks());
    for (TopicProduceData topicData : call.request().topicData()) {
      begin(acks, topicData);
    }
    appends.send();
    finishOne();
    releaseIfWritten();
  }

  private void begin(@Nullable RequiredAcks acks, TopicProduceData topicData) {
    boolean byId = !topicData.topicId().equals(Uuid.ZERO);
    TopicImage topic =
        byId ? image.topics().find(topicData.topicId()) : image.topics().find(topicData.name());
    List<PartitionProduceResponse> partitionAnswers =
        new ArrayList<>(topicData.partitionData().size());
    answers.add(
        new TopicProduceResponse()
            .name(topicData.name())
            .topicId(topicData.topicId())
            .partitionResponses(partitionAnswers));
    boolean isAllowed =
        call.rights().allowTopic(Needed.ON_TOPIC, topicData.name(), topicData.topicId());
    for (PartitionProduceData data : topicData.partitionData()) {
      PartitionProduceResponse answer = new PartitionProduceResponse().index(data.index());
      partitionAnswers.add(answer);
      unfinished++;
      unwritten++;

      long sizeBytes = data.records() == null ? 0 : data.records().sizeBytes();
      LentBatch lent = new LentBatch(topic, sizeBytes, answer);
      Stages.whenDone(
          (isAllowed
              ? append(acks, byId, topic, data, lent)
              : CompletableFuture.<AppendResult>failedStage(
                  call.rights()
                      .denial(Needed.ON_TOPIC, TOPIC, byId ? "of this batch" : topicData.name()))),
          lent);
      data.records(null); // the call outlives the request's memory
    }
  }

  private CompletionStage<AppendResult> append(
      @Nullable RequiredAcks acks,
      boolean byId,
      @Nullable TopicImage topic,
      PartitionProduceData data,
      LentBatch lent) {
    if (acks == null) {
      return refused(
          ErrorCode.INVALID_REQUIRED_ACKS, "acks is 0, 1 or -1, not " + call.request().acks());
    }
    if (topic == null || topic.partition(data.index()) == null) {
      boolean unknownId = topic == null && byId;
      return refused(
          unknownId ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
          "there is no such topic or partition");
    }
    if (InternalTopics.contains(topic.name()) && !call.info().clientId().equals(ADMIN_CLIENT)) {
      return refused(
          ErrorCode.INVALID_TOPIC_EXCEPTION, "Cannot append to internal topic " + topic.name());
    }
    Map<String, String> configs = image.configs(ConfigResource.ofTopic(topic.name()));
    if (TopicLock.isOn(configs)) {
      return refused(
          ErrorCode.POLICY_VIOLATION,
          "The topic %s is read-only, as after a cutover to another cluster. Write there, or unlock it with kafka-configs.sh --alter --topic %s --delete-config %s"
              .formatted(topic.name(), topic.name(), TopicLock.SETTING));
    }
    Exchange.Shortage shortage = call.shortage();
    if (shortage != null) {
      // Every client retries after a timeout, and few do after MESSAGE_TOO_LARGE.
      return refusedAndLogged(
          shortage.isLasting() ? ErrorCode.MESSAGE_TOO_LARGE : ErrorCode.REQUEST_TIMED_OUT,
          "The request's %s, or send fewer records at once.".formatted(shortage.reason()));
    }
    if (lent.sizeBytes > maxBatchBytes) {
      return refusedAndLogged(
          ErrorCode.MESSAGE_TOO_LARGE,
          "A batch for %s exceeds max.broker.message.bytes=%d. Send smaller batches, or give the broker a larger heap, from which that limit follows unless it is set."
              .formatted(topic.name(), maxBatchBytes));
    }
    try {
      ByteBuffer batches = batchesOf(data);
      TopicPartition partition = new TopicPartition(topic.name(), data.index());
      Shard owner = partitions.shardOf(partition);
      Acknowledgement wanted =
          new Acknowledgement(acks, call.request().timeoutMs(), () -> lent.tellWritten(owner));
      ShardQueues own = queues.get(owner.index());
      BatchRule rule =
          configs.isEmpty() ? null : call.apis().produceRule().forBatch(call, partition, configs);
      LogAppend last =
          rule == null ? LogAppend.DIRECT : own.rules().checking(rule, call.connection());
      RecompressionQueue.Append append = appendOf(partition, batches, own.verification(), last);
      lent.batches = batches;
      lent.append = leader -> own.recompression().append(leader, batches, wanted, append);
      return appends.askToAppend(partition, batches.remaining(), lent);
    } catch (RefusedException e) {
      return CompletableFuture.failedStage(e);
    }
  }

  private ByteBuffer batchesOf(PartitionProduceData data) {
    if (!ProducedRecords.areOld(data.records(), call.version())) {
      return ProducedRecords.of(data.records(), call.version());
    }
    long startNs = call.shard().clock().monotonicNs();
    ByteBuffer converted = ProducedRecords.of(data.records(), call.version());
    long records = 0;
    for (RecordBatch batch : RecordBatches.whole(converted.duplicate())) {
      records += batch.recordCount();
    }
    call.metrics().onProduceConverted(records, startNs);
    return converted;
  }

  /**
   * Without a transactional id there is no coordinator to ask, and the log begins no transaction.
   */
  private RecompressionQueue.Append appendOf(
      TopicPartition partition,
      ByteBuffer batches,
      VerificationQueues verification,
      LogAppend last) {
    RecordBatch first = RecordBatch.at(batches, batches.position());
    String id = call.request().transactionalId();
    if (id == null || !first.isTransactional()) {
      return (leader, acks) -> last.inTurn(leader, batches, it -> last.to(it, batches, acks, null));
    }
    call.rights().require(Needed.ON_TRANSACTION, TRANSACTIONAL_ID, id);
    TransactionalProducer producer =
        new TransactionalProducer(id, first.producerId(), first.producerEpoch());
    Enrollment.Terms terms = Enrollment.Terms.ofProduce(call.version());
    return (leader, acks) ->
        verification.append(
            leader, new TransactionalAppend(partition, producer, batches, acks, terms, last));
  }

  /** Notes when one partition's log needs the request's memory no more. */
  private final class LentBatch extends PendingWrites.Producer
      implements PartitionQuestion<AppendResult>, Stages.Callback<AppendResult> {
    private final @Nullable TopicImage topic;
    private final long sizeBytes;
    private final PartitionProduceResponse response;
    private @Nullable PartitionQuestion<AppendResult> append;
    private @Nullable ByteBuffer batches;

    /**
     * The log's end before and after the append, which differ if it was given its offsets at once.
     */
    private long startOffset;

    private long endOffset;
    private boolean written;
    private boolean isAnswered;

    LentBatch(@Nullable TopicImage topic, long sizeBytes, PartitionProduceResponse response) {
      this.topic = topic;
      this.sizeBytes = sizeBytes;
      this.response = response;
    }

    @Override
    public CompletionStage<AppendResult> ask(PartitionLeader leader) {
      startOffset = leader.log().logEndOffset();
      CompletionStage<AppendResult> appended = Objects.requireNonNull(append).ask(leader);
      endOffset = leader.log().logEndOffset();
      return appended;
    }

    @Override
    protected void abandon(RefusedException why, long safeEndOffset) {
      AppendResult result = endOffset <= safeEndOffset ? assignedOffsets() : null;
      call.shard()
          .execute(
              () -> {
                if (!written && retained == null) {
                  retained = call.retainRequest();
                }
                answer(result, result == null ? why : null);
              });
    }

    /** What the log has put into the batch. Null if it has appended none, or another form of it. */
    private @Nullable AppendResult assignedOffsets() {
      if (endOffset == startOffset || batches == null) {
        return null;
      }
      RecordBatch batch = RecordBatch.at(batches, batches.position());
      return batch.baseOffset() == startOffset && batch.lastOffset() + 1 == endOffset
          ? new AppendResult(
              startOffset,
              endOffset - 1,
              batch.timestampType() == TimestampType.LOG_APPEND_TIME ? batch.maxTimestamp() : -1,
              -1,
              false)
          : null;
    }

    @Override
    public void done(AppendResult result, @Nullable Throwable failure) {
      answer(result, failure);
      onWritten();
    }

    void answer(@Nullable AppendResult result, @Nullable Throwable failure) {
      if (isAnswered) {
        return;
      }
      isAnswered = true;
      if (topic != null) {
        count(topic.name(), sizeBytes, result);
      }
      if (failure != null) {
        call.metrics().onRejected(failure, sizeBytes);
        // Many clients hide the message. Schedules and schema validation log single records.
        if (topic != null
            && Stages.causeOf(failure) instanceof InvalidBatchException invalid
            && invalid.recordErrors().isEmpty()) {
          call.logRefusal(
              "%s for topic %s: %s".formatted(invalid.error(), topic.name(), invalid.getMessage()));
        }
      }
      onAppended(response, result, failure);
    }

    /** On the partition's shard, if other replicas have to be waited for. */
    void tellWritten(Shard owner) {
      leaveDisk();
      appends.tellAsker(owner, this::onWritten);
    }

    void onWritten() {
      if (!written) {
        written = true;
        // A frame on the heap is free only when nothing refers to it.
        batches = null;
        append = null;
        releaseIfWritten();
      }
    }
  }

  /**
   * Other replicas may take long: were the memory of a request kept until its answer, a slow
   * follower would stop the producers of all partitions.
   */
  private void releaseIfWritten() {
    unwritten--;
    if (unwritten == 0 && retained != null) {
      retained.run();
    } else if (unwritten == 0 && unfinished > 0) {
      call.releaseRequest();
    }
  }

  private CompletionStage<AppendResult> refusedAndLogged(ErrorCode error, String reason) {
    call.logRefusal(reason);
    return refused(error, reason);
  }

  private static CompletionStage<AppendResult> refused(ErrorCode error, String message) {
    return CompletableFuture.failedStage(new RefusedException(error, message));
  }

  private void count(String topic, long sizeBytes, @Nullable AppendResult result) {
    if (result == null) {
      call.metrics().onAppendFailed(topic);
    } else {
      call.metrics().onAppended(topic, appendedRecords(result), sizeBytes);
    }
  }

  private static long appendedRecords(AppendResult result) {
    return result.duplicate() ? 0 : result.lastOffset() - result.baseOffset() + 1;
  }

  private void onAppended(
      PartitionProduceResponse answer, @Nullable AppendResult result, @Nullable Throwable failure) {
    if (failure == null) {
      answer
          .baseOffset(Objects.requireNonNull(result).baseOffset())
          .logAppendTimeMs(result.logAppendTimeMs())
          .logStartOffset(result.logStartOffset());
    } else {
      Failure told = Failure.of(failure);
      anyFailed = true;
      answer.errorCode(told.error().code()).errorMessage(told.message()).baseOffset(-1);
      if (Stages.causeOf(failure) instanceof InvalidBatchException invalid) {
        answer.recordErrors(invalid.recordErrors().stream().map(Produce::recordError).toList());
      }
    }
    finishOne();
  }

  private static ProduceResponse.BatchIndexAndErrorMessage recordError(
      InvalidBatchException.RecordError error) {
    return new ProduceResponse.BatchIndexAndErrorMessage()
        .batchIndex(error.batchIndex())
        .batchIndexErrorMessage(error.message());
  }

  private void finishOne() {
    unfinished--;
    if (unfinished > 0) {
      return;
    }
    if (call.request().acks() != 0) {
      ProduceResponse response = new ProduceResponse().responses(answers);
      call.answer(
          anyFailed ? hints.apply(call.connection()).addTo(response, call.version()) : response);
    } else if (anyFailed) {
      // There is no answer to tell it by; a closed connection makes the producer look (Kafka does
      // the same).
      call.answerNothing();
      call.connection().close("a produce request with acks=0 failed");
    } else {
      call.answerNothing();
    }
  }
}
