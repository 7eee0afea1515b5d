package io.barnabas.conformance.release;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.classfile.attribute.RecordComponentInfo;
import java.lang.classfile.attribute.SignatureAttribute;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A record's components in their order, which japicmp does not compare. */
record RecordComponents(List<String> names, List<String> types) {
  /** Returns empty if the type is not a record. */
  static Optional<RecordComponents> of(ClassModel type) {
    return type.findAttribute(Attributes.record())
        .map(RecordAttribute::components)
        .map(
            components ->
                new RecordComponents(
                    components.stream().map(it -> it.name().stringValue()).toList(),
                    components.stream().map(RecordComponents::genericType).toList()));
  }

  /**
   * Whether a record pattern binds the same values in both versions. Components may be renamed, but
   * not reordered.
   */
  boolean hasPatternOf(RecordComponents other) {
    return types.equals(other.types)
        && IntStream.range(0, names.size())
            .allMatch(i -> List.of(i, -1).contains(other.names.indexOf(names.get(i))));
  }

  private static String genericType(RecordComponentInfo component) {
    return component
        .findAttribute(Attributes.signature())
        .map(SignatureAttribute::signature)
        .orElse(component.descriptor())
        .stringValue();
  }
}
