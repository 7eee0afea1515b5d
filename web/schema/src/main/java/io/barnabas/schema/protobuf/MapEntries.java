package io.barnabas.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The map entry types that count toward a file's message indexes. Indexes count only declared
 * messages. A descriptor declares every entry type, but {@code map<K, V>} in a text only implies
 * one.
 *
 * @param counted the full names of the declared entry types that precede another message
 */
record MapEntries(Set<String> counted) {
  static final MapEntries NONE = new MapEntries(Set.of());

  static MapEntries of(FileDescriptor file, Predicate<Descriptor> isDeclared) {
    Set<String> counted = new HashSet<>();
    for (Descriptor message : ProtoRules.messages(file)) {
      message.getNestedTypes().reversed().stream()
          .dropWhile(MapEntries::isEntry)
          .filter(it -> isEntry(it) && isDeclared.test(it))
          .forEach(it -> counted.add(it.getFullName()));
    }
    return new MapEntries(counted);
  }

  static boolean isEntry(Descriptor message) {
    return message.toProto().getOptions().getMapEntry();
  }

  boolean isImplied(Descriptor message) {
    return isEntry(message) && !counted.contains(message.getFullName());
  }

  /**
   * The nested messages in index order. Implied map entries come last, so that they shift no index.
   */
  List<Descriptor> nested(Descriptor message) {
    return message.getNestedTypes().stream().sorted(Comparator.comparing(this::isImplied)).toList();
  }

  /** The message's descriptor, with nested messages recursively arranged in index order. */
  DescriptorProto arranged(Descriptor message) {
    DescriptorProto.Builder proto = message.toProto().toBuilder().clearNestedType();
    nested(message).forEach(it -> proto.addNestedType(arranged(it)));
    return proto.build();
  }
}
