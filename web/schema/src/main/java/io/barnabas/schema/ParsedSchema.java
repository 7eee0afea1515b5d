package io.barnabas.schema;

import java.util.List;

/** A valid schema with its references resolved. Immutable. */
public sealed interface ParsedSchema permits AvroSchema, ProtobufSchema, JsonSchema {
  /** The text as it was sent, or the canonical text if clients could not parse the original. */
  String source();

  /** A form that is equal for texts that differ only in white space and comments. */
  SchemaText canonical();

  /** A form that is equal for schemas that differ only in insignificant ordering or notation. */
  SchemaText normalized();

  /**
   * Whether another registry might have stored this schema as {@code stored}. Never true for
   * Protobuf files whose message indexes differ.
   */
  boolean mayBeStoredAs(ParsedSchema stored);

  /**
   * Whether another registry might have normalized this schema to {@code stored}. Never true for
   * Protobuf files whose message indexes differ.
   */
  boolean mayBeNormalizedAs(ParsedSchema stored);

  /**
   * Hashes for an index of schemas. Two schemas share one of them if their normalized forms are
   * equal, or if one {@link #mayBeStoredAs} or {@link #mayBeNormalizedAs} the other. They are never
   * stored, so they may change between releases.
   */
  int[] matchHashes();

  /**
   * The text in a {@code format} of the registry's API, such as Protobuf's {@code serialized}. A
   * format that this type does not have gives the canonical text.
   */
  String formatted(String format);

  /**
   * Why this schema may be unable to read data written with {@code writer}; empty if it can read
   * all such data.
   */
  List<String> whyCannotRead(ParsedSchema writer);

  /** An upper estimate of this schema's heap use, for caches. */
  long heapBytes();
}
