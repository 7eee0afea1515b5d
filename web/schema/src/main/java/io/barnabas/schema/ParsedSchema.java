package io.barnabas.schema;

import io.barnabas.environment.Internal;
import java.util.List;

/** A valid schema with all that it refers to. Immutable. */
public sealed interface ParsedSchema permits AvroSchema, ProtobufSchema, JsonSchema {
  /** The text as it was sent; the canonical one where clients could not read that. */
  @Internal
  String source();

  /** The same for texts that differ only in white space and comments. */
  SchemaText canonical();

  /** The same for schemas that differ only in an order or a spelling that has no meaning. */
  SchemaText normalized();

  /**
   * Whether another registry might have stored this schema as that one. Never true for Protobuf
   * files whose message indexes differ.
   */
  @Internal
  boolean mayBeStoredAs(ParsedSchema stored);

  /**
   * Whether another registry might have normalized this schema to that one. It keeps the message
   * indexes too.
   */
  @Internal
  boolean mayBeNormalizedAs(ParsedSchema stored);

  /**
   * The text in a {@code format} of the registry's API, such as Protobuf's {@code serialized}. A
   * format that this type does not have gives the canonical text.
   */
  String formatted(String format);

  /** Why data written with a schema may be unreadable with this one; empty if all is readable. */
  List<String> whyCannotRead(ParsedSchema writer);

  /** An upper estimate of the heap that it holds, for caches. */
  long heapBytes();
}
