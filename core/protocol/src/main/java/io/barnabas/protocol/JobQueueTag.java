package io.barnabas.protocol;

import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.primitive.TaggedFields;
import java.util.List;

/**
 * Marks a ShareFetch of the client library's {@code queue} call, which needs defaults that lose no
 * job. A worker could not set them itself without the right to alter the group's configs. Kafka
 * ignores the field.
 */
public final class JobQueueTag {
  private static final int TAG = 10_000;

  private JobQueueTag() {}

  public static ShareFetchRequest addTo(ShareFetchRequest request) {
    return request.unknownTaggedFields(List.of(TaggedFields.empty(TAG)));
  }

  public static boolean isIn(ShareFetchRequest request) {
    return TaggedFields.has(request.unknownTaggedFields(), TAG);
  }
}
