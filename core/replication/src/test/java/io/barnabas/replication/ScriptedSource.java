package io.barnabas.replication;

import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.environment.Transport.Listening;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A scripted single-broker cluster with the partition t-0 and no fetch sessions. */
final class ScriptedSource implements Transport {
  final List<ByteBuffer> log = new ArrayList<>();
  Uuid topicId = Uuid.ZERO;
  String clusterId = "source";
  long startOffset;
  long endOffset;
  int leaderEpoch = 70;
  int throttleMs;

  /** Like Kafka 2.4, the source withholds a response above this size and throttles the client. */
  long quotaBytes = Long.MAX_VALUE;

  int maxBatches = Integer.MAX_VALUE;
  int fetches;
  boolean isDown;
  long timestampMs = 1_000;

  /** The number of responses to return without records, as if they were already full. */
  int emptyResponses;

  /** If not negative, the source lacks any fetched epoch, and the previous epoch ends here. */
  long earlierEpochEnd = -1;

  /** If set, produces the fetch responses instead of the log. */
  @Nullable Function<FetchRequest, FetchResponse> onFetch;

  void append(RecordBatchBuilder builder, String... values) {
    for (String value : values) {
      builder.add(
          timestampMs, StandardCharsets.UTF_8.encode(value), StandardCharsets.UTF_8.encode(value));
    }
    ByteBuffer bytes = builder.partitionLeaderEpoch(leaderEpoch).build();
    RecordBatch.at(bytes, 0).assignOffset(endOffset);
    endOffset = RecordBatch.at(bytes, 0).nextOffset();
    log.add(bytes);
  }

  void append(String... values) {
    append(new RecordBatchBuilder(), values);
  }

  void loseLastBatch() {
    endOffset = RecordBatch.at(log.removeLast(), 0).baseOffset();
    leaderEpoch++;
  }

  @Override
  public CompletionStage<Listening> listen(InetSocketAddress address, ConnectionAcceptor acceptor) {
    throw new AssertionError("a mirror does not listen");
  }

  @Override
  public OutboundConnection connect(
      Shard shard, InetSocketAddress address, OutboundConnection.AnswerHandler handler) {
    return new OutboundConnection() {
      private boolean isClosed;

      @Override
      public void send(Outbound frame) {
        RequestFrame request = RequestFrame.read(flat(frame));
        shard.timers().schedule(20, () -> respond(request));
      }

      private void respond(RequestFrame request) {
        if (isDown) {
          handler.onClosed(new IOException("Connection refused"));
        } else if (!isClosed) {
          handler.onAnswer(
              new LentFrame(
                  flat(
                      ResponseFrame.encode(
                          request.correlationId(),
                          request.apiKey(),
                          request.version(),
                          answer(request.readBody()),
                          1 << 20)),
                  () -> {}));
        }
      }

      @Override
      public void close() {
        isClosed = true;
      }
    };
  }

  private static ByteBuffer flat(Outbound frame) {
    ByteBuffer all = ByteBuffer.allocate((int) frame.sizeBytes());
    frame.pieces().forEach(it -> all.put(((Outbound.Bytes) it).buffer().duplicate()));
    return all.flip();
  }

  private Message answer(Message request) {
    if (onFetch != null && request instanceof FetchRequest fetch) {
      return onFetch.apply(fetch);
    }
    return switch (request) {
      case FetchRequest fetch -> fetch(fetch);
      case MetadataRequest _ ->
          new MetadataResponse()
              .clusterId(clusterId)
              .brokers(
                  List.of(new MetadataResponse.MetadataResponseBroker().host("127.0.0.1").port(1)))
              .topics(
                  List.of(
                      new MetadataResponse.MetadataResponseTopic()
                          .name("t")
                          .topicId(topicId)
                          .partitions(
                              List.of(
                                  new MetadataResponse.MetadataResponsePartition()
                                      .leaderEpoch(leaderEpoch)))));
      case ListOffsetsRequest _ ->
          new ListOffsetsResponse()
              .topics(
                  List.of(
                      new ListOffsetsResponse.ListOffsetsTopicResponse()
                          .name("t")
                          .partitions(
                              List.of(
                                  new ListOffsetsResponse.ListOffsetsPartitionResponse()
                                      .offset(startOffset)))));
      default ->
          new ApiVersionsResponse()
              .apiKeys(
                  Stream.of(ApiKey.values())
                      .map(
                          it ->
                              new ApiVersionsResponse.ApiVersion()
                                  .apiKey(it.id())
                                  .maxVersion(it.highestVersion()))
                      .toList());
    };
  }

  private FetchResponse fetch(FetchRequest fetch) {
    PartitionData data = read(fetch.topics().getFirst(), fetch.maxBytes());
    var topic =
        new FetchResponse.FetchableTopicResponse()
            .topic("t")
            .topicId(fetch.topics().getFirst().topicId());
    return data.records() != null && data.records().sizeBytes() > quotaBytes
        ? new FetchResponse().throttleTimeMs(5_000)
        : new FetchResponse()
            .throttleTimeMs(throttleMs)
            .responses(List.of(topic.partitions(List.of(data))));
  }

  private PartitionData read(FetchRequest.FetchTopic topic, int maxBytes) {
    int[] sentBytes = {0};
    fetches++;
    FetchRequest.FetchPartition wanted = topic.partitions().getFirst();
    if (!topic.topicId().equals(topicId)) {
      return new PartitionData().errorCode(ErrorCode.UNKNOWN_TOPIC_ID.code());
    }
    if (wanted.currentLeaderEpoch() >= 0 && wanted.currentLeaderEpoch() != leaderEpoch) {
      return new PartitionData().errorCode(ErrorCode.FENCED_LEADER_EPOCH.code());
    }
    if (wanted.fetchOffset() < startOffset || wanted.fetchOffset() > endOffset) {
      return new PartitionData().errorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code());
    }
    if (wanted.lastFetchedEpoch() >= 0 && earlierEpochEnd >= 0) {
      return new PartitionData()
          .highWatermark(endOffset)
          .divergingEpoch(
              new FetchResponse.EpochEndOffset()
                  .epoch(wanted.lastFetchedEpoch() - 1)
                  .endOffset(earlierEpochEnd));
    }
    return new PartitionData()
        .highWatermark(endOffset)
        .logStartOffset(startOffset)
        .records(
            new Outbound(
                log.stream()
                    .filter(it -> RecordBatch.at(it, 0).nextOffset() > wanted.fetchOffset())
                    .limit(emptyResponses-- > 0 ? 0 : maxBatches)
                    .takeWhile(
                        it ->
                            (sentBytes[0] += it.remaining()) <= Math.max(maxBytes, it.remaining()))
                    .<Outbound.Piece>map(Outbound.Bytes::new)
                    .toList()));
  }
}
