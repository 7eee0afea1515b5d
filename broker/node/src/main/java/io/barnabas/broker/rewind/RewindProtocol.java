package io.barnabas.broker.rewind;

import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.backup.CutResponse;
import io.barnabas.protocol.backup.RewindRequest;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Sends a {@link RewindRequest} as a tagged field of a WriteTxnMarkers request without markers. The
 * tags and the response are those of the backup, which sent this request first.
 */
public final class RewindProtocol {
  private static final int REQUEST_TAG = 10_001;
  private static final int RESPONSE_TAG = 10_000;
  private static final short VERSION = 0;
  private static final int MAX_TEXT_CHARS = 2_000;

  private RewindProtocol() {}

  public static WriteTxnMarkersRequest encode(RewindRequest rewind) {
    return new WriteTxnMarkersRequest().unknownTaggedFields(field(REQUEST_TAG, rewind));
  }

  public static Optional<RewindRequest> requestIn(WriteTxnMarkersRequest request) {
    return request.markers().isEmpty()
        ? find(request.unknownTaggedFields(), REQUEST_TAG, it -> RewindRequest.read(it, VERSION))
        : Optional.empty();
  }

  /** The refusal is empty if the coordinators are rewound. */
  static WriteTxnMarkersResponse response(String refusal) {
    var result =
        new CutResponse()
            .refusal(refusal.substring(0, Math.min(refusal.length(), MAX_TEXT_CHARS)))
            .isDone(refusal.isEmpty())
            .imageOffset(-1);
    return new WriteTxnMarkersResponse().unknownTaggedFields(field(RESPONSE_TAG, result));
  }

  /** Empty if the broker has ignored the request. */
  static Optional<CutResponse> resultIn(WriteTxnMarkersResponse response) {
    return find(response.unknownTaggedFields(), RESPONSE_TAG, it -> CutResponse.read(it, VERSION));
  }

  private static List<RawTaggedField> field(int tag, Message message) {
    MessageWriter out = new MessageWriter();
    message.write(out, VERSION);
    return List.of(new RawTaggedField(tag, out.toOutbound().bytes()));
  }

  private static <T> Optional<T> find(
      List<RawTaggedField> fields, int tag, Function<ByteBuffer, T> reader) {
    try {
      return TaggedFields.find(fields, tag).map(reader);
    } catch (MalformedMessageException malformed) {
      return Optional.empty();
    }
  }
}
