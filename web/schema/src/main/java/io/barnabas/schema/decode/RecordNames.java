package io.barnabas.schema.decode;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import io.barnabas.schema.AvroSchema;
import io.barnabas.schema.JsonSchema;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.ProtobufSchema;
import io.barnabas.schema.protobuf.MessageIndexes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The names by which Confluent's record name strategies form a subject. */
public final class RecordNames {
  private RecordNames() {}

  /**
   * Returns the schema's record name, if any. Protobuf may yield several names, because clients
   * count nested messages differently.
   */
  public static List<String> of(ParsedSchema schema, List<Integer> indexes) {
    return switch (schema) {
      case AvroSchema it -> List.of(it.avro().getFullName());
      case ProtobufSchema it ->
          new MessageIndexes(indexes)
              .inDeclared(it.file()).stream().map(Descriptor::getFullName).toList();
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
   * The schema's index paths that are long enough to be mistaken for the start of a payload without
   * indexes, as KafkaJS writes it. Nearly always empty.
   */
  public static Set<List<Integer>> longPathsIn(ProtobufSchema schema) {
    Set<List<Integer>> paths = new HashSet<>();
    List<Descriptor> top = schema.descriptor().getMessageTypes();
    addLongPaths(List.of(), top, Descriptor::getNestedTypes, paths);
    addLongPaths(List.of(), top, MessageIndexes::withoutMapEntries, paths);
    addLongPaths(List.of(), top, schema.file()::nestedIn, paths);
    return Set.copyOf(paths);
  }

  private static void addLongPaths(
      List<Integer> parent,
      List<Descriptor> messages,
      Function<Descriptor, List<Descriptor>> nested,
      Set<List<Integer>> paths) {
    for (int i = 0; i < messages.size(); i++) {
      List<Integer> path = Stream.concat(parent.stream(), Stream.of(i)).toList();
      if (path.size() >= MessageIndexes.AMBIGUOUS_COUNT
          && !MessageIndexes.isMapEntry(messages.get(i))) {
        paths.add(path);
      }
      addLongPaths(path, nested.apply(messages.get(i)), nested, paths);
    }
  }

  /**
   * Reads Protobuf message indexes. A payload without indexes means the first message, and
   * truncated indexes yield a path that matches no message.
   *
   * @param longPaths the result of {@link #longPathsIn}
   */
  public static List<Integer> indexesIn(Framed framed, Set<List<Integer>> longPaths) {
    boolean isInHeader = framed.headerIndexes() != null;
    ByteBuffer bytes = Objects.requireNonNullElse(framed.headerIndexes(), framed.body());
    MessageIndexes indexes =
        MessageIndexes.takeIf(bytes.duplicate(), it -> isInHeader || longPaths.contains(it.path()));
    if (indexes != null) {
      return indexes.path();
    }
    int count =
        bytes.hasRemaining()
            ? CodedInputStream.decodeZigZag32(bytes.get(bytes.position()) & 0xff)
            : 0;
    return List.of(count > 0 && (isInHeader || count < MessageIndexes.AMBIGUOUS_COUNT) ? -1 : 0);
  }
}
