package io.barnabas.protocol.primitive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes and finds the tagged fields that Barnabas adds to Kafka's messages. A tag occurs at most
 * once in a struct: {@code MessageReader} rejects a repeated tag.
 */
public final class TaggedFields {
  private TaggedFields() {}

  public static RawTaggedField empty(int tag) {
    return new RawTaggedField(tag, ByteBuffer.allocate(0));
  }

  public static RawTaggedField ofText(int tag, String text) {
    return new RawTaggedField(tag, UTF_8.encode(text));
  }

  public static RawTaggedField ofLong(int tag, long value) {
    return new RawTaggedField(tag, ByteBuffer.allocate(Long.BYTES).putLong(0, value));
  }

  public static boolean has(List<RawTaggedField> fields, int tag) {
    return find(fields, tag).isPresent();
  }

  /** Returns a view of the field's content, whose position the caller may move. */
  public static Optional<ByteBuffer> find(List<RawTaggedField> fields, int tag) {
    for (RawTaggedField field : fields) {
      if (field.tag() == tag) {
        return Optional.of(field.bytes().slice());
      }
    }
    return Optional.empty();
  }

  public static Optional<String> findText(List<RawTaggedField> fields, int tag) {
    return find(fields, tag).map(it -> UTF_8.decode(it).toString());
  }

  /** Also empty if the field's size is not that of a long. */
  public static Optional<Long> findLong(List<RawTaggedField> fields, int tag) {
    return find(fields, tag).filter(it -> it.remaining() == Long.BYTES).map(ByteBuffer::getLong);
  }

  /** The lines of a text field; none if the field is absent. */
  public static Stream<String> lines(List<RawTaggedField> fields, int tag) {
    return findText(fields, tag).orElse("").lines();
  }
}
