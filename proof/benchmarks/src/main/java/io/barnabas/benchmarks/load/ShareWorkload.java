package io.barnabas.benchmarks.load;

import io.barnabas.benchmarks.wire.ShareCalls;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.ShareFetchRequest.AcknowledgementBatch;
import io.barnabas.protocol.message.ShareFetchRequest.FetchPartition;
import io.barnabas.protocol.message.ShareFetchRequest.FetchTopic;
import io.barnabas.protocol.message.ShareFetchResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A share consumer that accepts all acquired records in its next fetch, as the Java client does by
 * default. Must run with one request in flight.
 */
public final class ShareWorkload implements Workload {
  private static final int MAX_RECORDS = 500;
  private static final int MAX_WAIT_MS = 500;
  private static final int MAX_BYTES = 1 << 20;
  private static final List<Byte> ACCEPT = List.of((byte) 1);

  /** The whole response must be read, because the acquired offsets come after the records. */
  private static final int RESPONSE_BYTES = 192 << 10;

  private final ShareCalls calls;
  private final String memberId;
  private final Uuid topic;
  private final Map<Integer, List<AcknowledgementBatch>> toAccept = new TreeMap<>();
  private long acquired;
  private long accepting;
  private long accepted;

  public ShareWorkload(ShareCalls calls, int number, Uuid topic, List<Integer> partitions) {
    this.calls = calls;
    this.memberId = ShareCalls.memberId(number);
    this.topic = topic;
    partitions.forEach(index -> toAccept.put(index, new ArrayList<>()));
  }

  /** The records whose acknowledgement the broker has confirmed. */
  public long accepted() {
    return accepted;
  }

  /** Uses the correlation id as the share session epoch, since both count requests. */
  @Override
  public ByteBuffer next(int correlationId) {
    List<FetchPartition> partitions = new ArrayList<>();
    toAccept.forEach(
        (index, acks) ->
            partitions.add(
                new FetchPartition().partitionIndex(index).acknowledgementBatches(acks)));
    toAccept.replaceAll((_, _) -> new ArrayList<>());
    accepting = acquired;
    return calls.fetch(
        correlationId,
        new ShareFetchRequest()
            .memberId(memberId)
            .shareSessionEpoch(correlationId)
            .maxWaitMs(MAX_WAIT_MS)
            .minBytes(1)
            .maxBytes(MAX_BYTES)
            .maxRecords(MAX_RECORDS)
            .batchSize(MAX_RECORDS)
            .topics(List.of(new FetchTopic().topicId(topic).partitions(partitions))));
  }

  @Override
  public void answered(ByteBuffer head) {
    var response =
        (ShareFetchResponse) ResponseFrame.read(ApiKey.SHARE_FETCH, ShareCalls.FETCH_VERSION, head);
    require(response.errorCode(), response.errorMessage());
    response.responses().forEach(it -> it.partitions().forEach(this::take));
    accepted = accepting;
  }

  private void take(ShareFetchResponse.PartitionData data) {
    require(data.errorCode(), data.errorMessage());
    require(data.acknowledgeErrorCode(), data.acknowledgeErrorMessage());
    for (var range : data.acquiredRecords()) {
      if (range.deliveryCount() != 1) {
        throw new IllegalStateException("Delivered again: " + range);
      }
      acquired += range.lastOffset() - range.firstOffset() + 1;
      toAccept
          .computeIfAbsent(data.partitionIndex(), _ -> new ArrayList<>())
          .add(
              new AcknowledgementBatch()
                  .firstOffset(range.firstOffset())
                  .lastOffset(range.lastOffset())
                  .acknowledgeTypes(ACCEPT));
    }
  }

  private static void require(short errorCode, @Nullable String message) {
    if (errorCode != 0) {
      throw new IllegalStateException("A share fetch has error " + errorCode + ": " + message);
    }
  }

  @Override
  public int headBytes() {
    return RESPONSE_BYTES;
  }

  @Override
  public int bufferBytes() {
    return RESPONSE_BYTES + Integer.BYTES;
  }
}
