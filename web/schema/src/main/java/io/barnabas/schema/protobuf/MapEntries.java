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
 * Which entry types of maps a file's message indexes count. An index counts the messages that the
 * schema declares: all of a descriptor's, but not the entry that {@code map<K, V>} implies.
 *
 * @param counted the full names of the declared entries that stand before another message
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

  /** The nested messages, each at its index. Implied entries come last, where they shift none. */
  List<Descriptor> nested(Descriptor message) {
    return message.getNestedTypes().stream().sorted(Comparator.comparing(this::isImplied)).toList();
  }

  /** A message with all that is nested in it at its index. */
  DescriptorProto arranged(Descriptor message) {
    DescriptorProto.Builder proto = message.toProto().toBuilder().clearNestedType();
    nested(message).forEach(it -> proto.addNestedType(arranged(it)));
    return proto.build();
  }
}
