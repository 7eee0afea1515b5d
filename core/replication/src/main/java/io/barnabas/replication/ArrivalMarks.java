package io.barnabas.replication;

import io.barnabas.log.LateArrivals.Mark;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Carries a log's late arrivals in a fetch response. A follower that catches up can't tell them
 * from records that it has merely missed.
 */
public final class ArrivalMarks {
  private static final int TAG = 10_000;
  private static final int MARK_BYTES = 2 * Long.BYTES;

  private ArrivalMarks() {}

  public static PartitionData addTo(PartitionData response, List<Mark> marks) {
    if (marks.isEmpty()) {
      return response;
    }
    ByteBuffer bytes = ByteBuffer.allocate(marks.size() * MARK_BYTES);
    marks.forEach(it -> bytes.putLong(it.startOffset()).putLong(it.timeMs()));
    return response.unknownTaggedFields(List.of(new RawTaggedField(TAG, bytes.flip())));
  }

  static List<Mark> in(PartitionData response) {
    return TaggedFields.find(response.unknownTaggedFields(), TAG)
        .map(ArrivalMarks::decode)
        .orElse(List.of());
  }

  private static List<Mark> decode(ByteBuffer bytes) {
    List<Mark> marks = new ArrayList<>();
    while (bytes.remaining() >= MARK_BYTES) {
      marks.add(new Mark(bytes.getLong(), bytes.getLong()));
    }
    return marks;
  }
}
