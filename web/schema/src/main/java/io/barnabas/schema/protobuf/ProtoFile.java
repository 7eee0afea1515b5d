package io.barnabas.schema.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A parsed file, and the forms in which it is stored, served and compared. Immutable. */
public final class ProtoFile {
  private final FileDescriptor descriptor;
  private final MapEntries entries;
  private final String text;
  private final String canonical;
  private final String normalized;
  private final Set<String> missingImports;
  private final long heapBytes;

  /** Whether some message's position in protoc's descriptor differs from its message index. */
  private final boolean isShifted;

  ProtoFile(
      FileDescriptor descriptor,
      MapEntries entries,
      String text,
      String canonical,
      Set<String> missingImports,
      long heapBytes) {
    this.descriptor = descriptor;
    this.entries = entries;
    this.text = text;
    this.canonical = canonical;
    this.normalized = ProtoPrinter.normalized(descriptor, entries);
    this.missingImports = Set.copyOf(missingImports);
    this.heapBytes = heapBytes;
    this.isShifted = !MapEntries.of(descriptor, _ -> true).equals(entries);
  }

  public FileDescriptor descriptor() {
    return descriptor;
  }

  public String canonical() {
    return canonical;
  }

  public String normalized() {
    return normalized;
  }

  /** The imports that are neither standard files nor references, and were taken as empty. */
  public Set<String> missingImports() {
    return missingImports;
  }

  /** Prints the file with oneofs after the other fields. Used only for comparison. */
  public String withOneofsLast() {
    return ProtoPrinter.withOneofsLast(descriptor, entries);
  }

  /**
   * Whether Confluent normalizes both files to the same text. If so, their messages have the same
   * indexes.
   */
  public boolean isNormalizedAlike(ProtoFile other) {
    return flattened().filter(it -> other.flattened().equals(Optional.of(it))).isPresent();
  }

  /** The text that Confluent normalizes this file to; empty if it exceeds the limits. */
  public Optional<String> flattened() {
    try {
      return Optional.of(ProtoPrinter.flattened(descriptor, entries));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /**
   * A text whose message indexes match those of a client that requests normalization. In that case
   * the Java serializer skips declared map entries, while other clients send descriptors and count
   * the entries. A Java client's descriptor with the default file name is taken for the
   * serializer's.
   */
  public String asNormalizingWriterCounts(boolean isFromJava) {
    boolean counts =
        ProtobufParser.isSerialized(text) && !(isFromJava && ProtobufParser.hasDefaultName(text));
    return entries.counted().isEmpty() || counts
        ? text
        : ProtoPrinter.normalized(descriptor, MapEntries.NONE);
  }

  /** Whether {@link #hasUnknownIndexes} would be true for this file's canonical text. */
  public boolean isShifted() {
    return isShifted;
  }

  /**
   * The submitted schema as text. A byte order mark is removed, because the Java client's parser
   * rejects it.
   */
  public String source() {
    return ProtobufParser.isSerialized(text) ? canonical : text.replaceFirst("^\\uFEFF", "");
  }

  public long heapBytes() {
    return heapBytes;
  }

  /**
   * Whether message indexes are ambiguous: records may or may not count this text's map entries.
   * Before 0.3.0, the canonical text used {@code map<K, V>} even if the writer had declared the
   * entry types.
   */
  public boolean hasUnknownIndexes() {
    return isShifted && text.equals(canonical);
  }

  /**
   * The names and literals of a text in their order, without comments; empty if it is malformed.
   */
  public static List<String> words(String text) {
    try {
      return List.of(ProtoTokens.prepare(text).strip().split("[^\\w.]++"));
    } catch (InvalidSchemaException _) {
      return List.of();
    }
  }

  /**
   * Appends a line break to a text with maps, so that {@link #hasUnknownIndexes} is false for it.
   */
  public static String withKnownIndexes(String text) {
    return text.contains("map<") ? text + "\n" : text;
  }

  /** The message at an index path; empty if there is none, or the indexes are ambiguous. */
  public Optional<Descriptor> messageAt(List<Integer> path) {
    List<Descriptor> choices = descriptor.getMessageTypes();
    Descriptor found = null;
    for (int index : path) {
      if (index < 0 || index >= choices.size()) {
        return Optional.empty();
      }
      found = choices.get(index);
      choices = nestedIn(found);
    }
    return Optional.ofNullable(found).filter(it -> !MapEntries.isEntry(it) && !hasUnknownIndexes());
  }

  /** The nested messages in the order in which the Java serializer counts them. */
  public List<Descriptor> nestedIn(Descriptor message) {
    return entries.nested(message);
  }

  /** The descriptor in Base64, with each message at its index and only imports that exist. */
  public String serialized() {
    FileDescriptorProto parsed = descriptor.toProto();
    FileDescriptorProto.Builder file =
        parsed.toBuilder().clearDependency().clearPublicDependency().clearWeakDependency();
    for (int i = 0; i < parsed.getDependencyCount(); i++) {
      if (!missingImports.contains(parsed.getDependency(i))) {
        if (parsed.getPublicDependencyList().contains(i)) {
          file.addPublicDependency(file.getDependencyCount());
        } else if (parsed.getWeakDependencyList().contains(i)) {
          file.addWeakDependency(file.getDependencyCount());
        }
        file.addDependency(parsed.getDependency(i));
      }
    }
    if (!hasUnknownIndexes()) {
      descriptor
          .getMessageTypes()
          .forEach(it -> file.setMessageType(it.getIndex(), entries.arranged(it)));
    }
    return ProtobufParser.serialize(file.build());
  }
}
