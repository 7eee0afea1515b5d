package io.barnabas.schema.decode;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import io.barnabas.environment.Internal;
import io.barnabas.schema.AvroSchema;
import io.barnabas.schema.JsonSchema;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.ProtobufSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The names by which Confluent's record name strategies form a subject. */
@Internal
public final class RecordNames {
  /**
   * A higher count is assumed to be the first field tag of a payload without indexes, as KafkaJS
   * writes it.
   */
  private static final int MAX_INDEXES = 3;

  private RecordNames() {}

  /**
   * Returns the schema's record name, if any. Protobuf may yield two names, because clients count
   * nested messages in two ways.
   */
  public static List<String> of(ParsedSchema schema, List<Integer> indexes) {
    return switch (schema) {
      case AvroSchema it -> List.of(it.avro().getFullName());
      case ProtobufSchema it ->
          new MessageIndexes(indexes)
              .in(it.descriptor()).stream().map(Descriptor::getFullName).toList();
      case JsonSchema it -> titleOf(it);
    };
  }

  private static List<String> titleOf(JsonSchema schema) {
    try {
      return Stream.ofNullable(
              new JsonMapper().readTree(schema.canonical().schema()).path("title").textValue())
          .toList();
    } catch (IOException _) {
      return List.of();
    }
  }

  /**
   * Reads Protobuf message indexes without the schema. Malformed indexes yield a path that matches
   * no message.
   */
  public static List<Integer> indexesIn(Framed framed) {
    List<Integer> path = new ArrayList<>();
    CodedInputStream in =
        CodedInputStream.newInstance(
            Objects.requireNonNullElse(framed.headerIndexes(), framed.body()));
    try {
      int count = in.isAtEnd() ? 0 : in.readSInt32();
      while (count <= MAX_INDEXES && path.size() < count) {
        path.add(in.readSInt32());
      }
    } catch (IOException _) {
      return List.of(-1);
    }
    return path.isEmpty() ? List.of(0) : path;
  }
}
