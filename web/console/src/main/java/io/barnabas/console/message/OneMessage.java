package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Finds the message at one offset. */
public final class OneMessage {
  private OneMessage() {}

  static Message whole(Decoding decoding, Cluster cluster, Request request) {
    Found found = read(cluster, request);
    return Message.of(found.record(), found.status(), Message.WHOLE_BYTES, decoding);
  }

  /** The bytes of its value, however many. */
  public static ByteBuffer value(Cluster cluster, Request request) {
    ByteBuffer value = find(cluster, request).value();
    return ByteBuffer.wrap(value == null ? new byte[0] : Payload.bytesOf(value));
  }

  static ConsumerRecord<ByteBuffer, ByteBuffer> find(Cluster cluster, Request request) {
    return read(cluster, request).record();
  }

  private record Found(ConsumerRecord<ByteBuffer, ByteBuffer> record, TransactionStatus status) {}

  private static Found read(Cluster cluster, Request request) {
    TopicPartition partition =
        new TopicPartition(
            request.name("topic"),
            Math.clamp(request.numberIn("partition"), -1, Integer.MAX_VALUE));
    long offset = request.numberIn("offset");
    Long end =
        new OffsetLookup(cluster).findAll(List.of(partition), OffsetSpec.LATEST).get(partition);
    List<Found> found = new ArrayList<>();
    if (end != null && offset >= 0 && offset < end) {
      new PartitionReader(cluster, Isolation.READ_UNCOMMITTED)
          .read(
              partition,
              offset,
              offset + 1,
              (record, status) -> !found.add(new Found(record, status)));
    }
    if (found.isEmpty()) {
      throw new BadRequestException(partition + " has no message at " + offset + " any more");
    }
    return found.getFirst();
  }
}
