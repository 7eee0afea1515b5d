package io.barnabas.schema.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.barnabas.environment.Internal;
import io.barnabas.schema.InvalidSchemaException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A parsed file, and the forms in which it is stored, served and compared. Immutable. */
@Internal
public final class ProtoFile {
  private final FileDescriptor descriptor;
  private final MapEntries entries;
  private final String text;
  private final String canonical;
  private final String normalized;
  private final Set<String> missingImports;
  private final long heapBytes;

  /** Whether protoc gives some message another place than its index. */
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

  /** For comparison only. */
  public String withOneofsLast() {
    return ProtoPrinter.withOneofsLast(descriptor, entries);
  }

  /** Whether Confluent normalizes both alike. Their messages then have the same indexes. */
  public boolean isNormalizedAlike(ProtoFile other) {
    try {
      return ProtoPrinter.flattened(descriptor, entries)
          .equals(ProtoPrinter.flattened(other.descriptor, other.entries));
    } catch (IllegalArgumentException _) {
      // That form is beyond the limits.
      return false;
    }
  }

  /**
   * The text as a writer means it that asks for normalization. Java's serializer then skips the
   * entries that it declares. Others send descriptors, and count them all the same. A descriptor
   * without a name of its own is taken for Java's.
   */
  public String asNormalizingWriterCounts() {
    boolean counts = ProtobufParser.isSerialized(text) && !ProtobufParser.hasDefaultName(text);
    return entries.counted().isEmpty() || counts
        ? text
        : ProtoPrinter.normalized(descriptor, MapEntries.NONE);
  }

  /** Whether its canonical text would be taken for one with {@link #hasUnknownIndexes}. */
  public boolean isShifted() {
    return isShifted;
  }

  /** What was sent, as text. Java's parser refuses a byte order mark. */
  public String source() {
    return ProtobufParser.isSerialized(text) ? canonical : text.replaceFirst("^\\uFEFF", "");
  }

  public long heapBytes() {
    return heapBytes;
  }

  /**
   * Whether it is unknown if records count this text's map entries. The first release stored a
   * canonical text with {@code map<K, V>}, also for a writer that had declared them.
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

  /** The same file in a text that is not taken for one with {@link #hasUnknownIndexes}. */
  public static String withKnownIndexes(String text) {
    return text.contains("map<") ? text + "\n" : text;
  }

  /** The message that a path of indexes names; empty if there is none, or that is unknown. */
  public Optional<Descriptor> messageAt(List<Integer> path) {
    List<Descriptor> choices = descriptor.getMessageTypes();
    Descriptor found = null;
    for (int index : path) {
      if (index < 0 || index >= choices.size()) {
        return Optional.empty();
      }
      found = choices.get(index);
      choices = entries.nested(found);
    }
    return Optional.ofNullable(found).filter(it -> !MapEntries.isEntry(it) && !hasUnknownIndexes());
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
