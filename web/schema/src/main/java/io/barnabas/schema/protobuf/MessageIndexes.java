package io.barnabas.schema.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the message type of a payload within its Protobuf file. The wire form is a count and
 * then the indexes, all zigzag varints; a count of zero means the first message.
 *
 * @param path the index of the top-level message, followed by the index at each nesting level
 */
public record MessageIndexes(List<Integer> path) {
  /** A smaller count can't be mistaken for a field tag, because it would mean field number zero. */
  public static final int AMBIGUOUS_COUNT = 4;

  private static final int MAX_COUNT = 100;
  private static final int MAX_VARINT_BYTES = 5;

  /** The indexes of one of a file's messages, as the Java serializer counts them. */
  public static MessageIndexes of(Descriptor type, ProtoFile file) {
    List<Integer> path = new ArrayList<>();
    for (Descriptor at = type; at != null; at = at.getContainingType()) {
      Descriptor parent = at.getContainingType();
      path.addFirst(parent == null ? at.getIndex() : file.nestedIn(parent).indexOf(at));
    }
    return new MessageIndexes(List.copyOf(path));
  }

  public byte[] bytes() {
    List<Integer> written = path.equals(List.of(0)) ? List.of() : path;
    byte[] bytes = new byte[MAX_VARINT_BYTES * (1 + written.size())];
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    try {
      out.writeSInt32NoTag(written.size());
      for (int index : written) {
        out.writeSInt32NoTag(index);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Arrays.copyOf(bytes, out.getTotalBytesWritten());
  }

  /**
   * Reads the indexes and moves the buffer's position past them.
   *
   * @return null if the payload has no indexes, as with KafkaJS
   */
  public static @Nullable MessageIndexes take(ByteBuffer bytes, FileDescriptor file) {
    return takeIf(bytes, indexes -> !indexes.in(file).isEmpty());
  }

  /**
   * Reads the indexes that precede a payload; null if it has none that exist.
   *
   * @param exists tells a long path from the first bytes of a payload without indexes
   */
  public static @Nullable MessageIndexes takeIf(
      ByteBuffer bytes, Predicate<MessageIndexes> exists) {
    CodedInputStream in = CodedInputStream.newInstance(bytes.duplicate());
    List<Integer> path = new ArrayList<>();
    try {
      int count = in.readSInt32();
      if (count < 0 || count > MAX_COUNT) {
        return null;
      }
      while (path.size() < count) {
        path.add(in.readSInt32());
      }
    } catch (IOException _) {
      return null;
    }
    MessageIndexes indexes = new MessageIndexes(path.isEmpty() ? List.of(0) : List.copyOf(path));
    if (path.size() >= AMBIGUOUS_COUNT && !exists.test(indexes)) {
      return null;
    }
    bytes.position(bytes.position() + in.getTotalBytesRead());
    return indexes;
  }

  /**
   * The messages that these indexes may refer to. Confluent's Python client counts map entry types
   * as nested messages, and its JavaScript client does not. Python's interpretation comes first.
   */
  public List<Descriptor> in(FileDescriptor file) {
    return Stream.of(follow(file, true), follow(file, false))
        .flatMap(Optional::stream)
        .filter(type -> !isMapEntry(type))
        .distinct()
        .toList();
  }

  /** The messages that any client may mean. The Java serializer's comes first. */
  public List<Descriptor> inDeclared(ProtoFile file) {
    return Stream.concat(file.messageAt(path).stream(), in(file.descriptor()).stream())
        .distinct()
        .toList();
  }

  private Optional<Descriptor> follow(FileDescriptor file, boolean countsMaps) {
    List<Descriptor> choices = file.getMessageTypes();
    Descriptor found = null;
    for (int index : path) {
      if (index < 0 || index >= choices.size()) {
        return Optional.empty();
      }
      found = choices.get(index);
      choices = countsMaps ? found.getNestedTypes() : withoutMapEntries(found);
    }
    return Optional.ofNullable(found);
  }

  public static List<Descriptor> withoutMapEntries(Descriptor parent) {
    return parent.getNestedTypes().stream().filter(it -> !isMapEntry(it)).toList();
  }

  public static boolean isMapEntry(Descriptor type) {
    return type.getOptions().getMapEntry();
  }
}
