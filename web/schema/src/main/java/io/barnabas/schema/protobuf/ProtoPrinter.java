package io.barnabas.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.barnabas.schema.limit.Limits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Prints a file with fully qualified type names, preserving message indexes. The canonical text
 * must never change, because stored ids depend on it.
 */
final class ProtoPrinter {
  private enum Order {
    GIVEN,
    ONEOFS_LAST,
    SORTED,
    /**
     * Also sorts elements whose order matters, as Confluent does. The output is not valid Protobuf.
     */
    FLATTENED
  }

  private final StringBuilder out = new StringBuilder();
  private final ProtoOptions options;
  private final MapEntries entries;
  private final Order order;
  private final boolean proto3;
  private int depth;

  private ProtoPrinter(FileDescriptor file, MapEntries entries, Order order) {
    this.entries = entries;
    this.order = order;
    options = new ProtoOptions(file);
    proto3 = file.toProto().getSyntax().equals("proto3");
    file(file);
  }

  /** Fields, oneofs and nested messages keep their relative order. */
  static String canonical(FileDescriptor file, MapEntries entries) {
    return new ProtoPrinter(file, entries, Order.GIVEN).out.toString();
  }

  static String withOneofsLast(FileDescriptor file, MapEntries entries) {
    return new ProtoPrinter(file, entries, Order.ONEOFS_LAST).out.toString();
  }

  static String normalized(FileDescriptor file, MapEntries entries) {
    return new ProtoPrinter(file, entries, Order.SORTED).out.toString();
  }

  static String flattened(FileDescriptor file, MapEntries entries) {
    return new ProtoPrinter(file, entries, Order.FLATTENED).out.toString();
  }

  private void file(FileDescriptor file) {
    line("syntax = \"" + (proto3 ? "proto3" : "proto2") + "\";");
    if (!file.getPackage().isEmpty()) {
      line("package " + file.getPackage() + ";");
    }
    paragraph(imports(file.toProto()));
    paragraph(statements(file.toProto().getOptions(), file.getPackage()));
    // Messages come first, because KafkaJS uses a file's first type as the record's type.
    file.getMessageTypes().forEach(this::message);
    ordered(file.getEnumTypes(), Comparator.comparing(EnumDescriptor::getName))
        .forEach(this::enumeration);
    extensions(file.getExtensions());
    ordered(file.getServices(), Comparator.comparing(ServiceDescriptor::getName))
        .forEach(this::service);
  }

  private List<String> imports(FileDescriptorProto file) {
    Map<String, List<String>> byKind = new TreeMap<>();
    for (int i = 0; i < file.getDependencyCount(); i++) {
      String kind = file.getWeakDependencyList().contains(i) ? "weak " : "";
      kind = file.getPublicDependencyList().contains(i) ? "public " : kind;
      byKind
          .computeIfAbsent(kind, _ -> new ArrayList<>())
          .add("import " + kind + ProtoTokens.quote(file.getDependency(i)) + ";");
    }
    return byKind.values().stream()
        .flatMap(lines -> ordered(lines, Comparator.naturalOrder()).stream())
        .distinct()
        .toList();
  }

  private void message(Descriptor message) {
    DescriptorProto proto = message.toProto();
    open("message " + message.getName());
    statements(proto.getOptions(), message.getFullName()).forEach(this::line);
    for (var range :
        ordered(
            proto.getReservedRangeList(),
            Comparator.comparingInt(DescriptorProto.ReservedRange::getStart))) {
      line(
          "reserved "
              + range(range.getStart(), range.getEnd() - 1, ProtoText.MAX_FIELD_NUMBER)
              + ";");
    }
    reservedNames(proto.getReservedNameList());
    for (var range :
        ordered(
            proto.getExtensionRangeList(),
            Comparator.comparingInt(DescriptorProto.ExtensionRange::getStart))) {
      String suffix = brackets(options(range.getOptions(), message.getFullName()));
      line(
          "extensions "
              + range(range.getStart(), range.getEnd() - 1, ProtoText.MAX_FIELD_NUMBER)
              + suffix
              + ";");
    }
    members(message);
    ordered(message.getEnumTypes(), Comparator.comparing(EnumDescriptor::getName))
        .forEach(this::enumeration);
    extensions(message.getExtensions());
    close();
  }

  /**
   * A map field creates its entry type at the field's position, so nested messages that precede the
   * entry type are printed before the field.
   */
  private void members(Descriptor message) {
    Set<Descriptor> implied =
        message.getFields().stream()
            .filter(this::isMap)
            .map(FieldDescriptor::getMessageType)
            .collect(Collectors.toSet());
    Queue<Descriptor> nested =
        new ArrayDeque<>(order == Order.GIVEN ? message.getNestedTypes() : entries.nested(message));
    Set<OneofDescriptor> printed = new HashSet<>();
    for (FieldDescriptor field : inOrder(message.getFields())) {
      OneofDescriptor oneof = field.getRealContainingOneof();
      if (isMap(field)) {
        for (Descriptor next = nested.remove(); !implied.contains(next); next = nested.remove()) {
          message(next);
        }
      }
      if (oneof == null) {
        field(field);
      } else if (printed.add(oneof)) {
        open("oneof " + oneof.getName());
        statements(oneof.toProto().getOptions(), message.getFullName()).forEach(this::line);
        inOrder(oneof.getFields()).forEach(this::field);
        close();
      }
    }
    nested.forEach(this::message);
  }

  /**
   * Whether to print the field as a map. Its entry type is printed explicitly instead if message
   * indexes count it, or if it has a non-standard name.
   */
  private boolean isMap(FieldDescriptor field) {
    return field.isMapField()
        && entries.isImplied(field.getMessageType())
        && !field.isExtension()
        && field.getContainingType().equals(field.getMessageType().getContainingType())
        && field.getMessageType().getName().equals(ProtoText.entryName(field.getName()));
  }

  private void field(FieldDescriptor field) {
    List<String> settings = new ArrayList<>();
    if (field.hasDefaultValue()) {
      Object value = ProtoOptions.values(field, field.getDefaultValue()).getFirst();
      settings.add("default = " + ProtoOptions.literal(value));
    }
    if (!field.getJsonName().equals(ProtoText.camelCase(field.getName()))) {
      settings.add("json_name = " + ProtoTokens.quote(field.getJsonName()));
    }
    settings.addAll(options(field.toProto().getOptions(), field.getFullName()));
    line(
        labelAndType(field)
            + " "
            + field.getName()
            + " = "
            + field.getNumber()
            + brackets(settings)
            + ";");
  }

  private String labelAndType(FieldDescriptor field) {
    if (isMap(field)) {
      Descriptor entry = field.getMessageType();
      return "map<"
          + typeName(entry.findFieldByNumber(1))
          + ", "
          + typeName(entry.findFieldByNumber(2))
          + ">";
    }
    if (field.isRepeated() || field.isRequired()) {
      return (field.isRepeated() ? "repeated " : "required ") + typeName(field);
    }
    boolean labelled =
        proto3 ? field.toProto().getProto3Optional() : field.getContainingOneof() == null;
    return (labelled ? "optional " : "") + typeName(field);
  }

  static String typeName(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case MESSAGE -> "." + field.getMessageType().getFullName();
      case ENUM -> "." + field.getEnumType().getFullName();
      default -> field.getType().name().toLowerCase(Locale.ROOT);
    };
  }

  private void enumeration(EnumDescriptor type) {
    EnumDescriptorProto proto = type.toProto();
    open("enum " + type.getName());
    statements(proto.getOptions(), type.getFullName()).forEach(this::line);
    for (var range :
        ordered(
            proto.getReservedRangeList(),
            Comparator.comparingInt(EnumDescriptorProto.EnumReservedRange::getStart))) {
      line("reserved " + range(range.getStart(), range.getEnd(), Integer.MAX_VALUE) + ";");
    }
    reservedNames(proto.getReservedNameList());
    // Preserve the order that matters: the first value is the default, and the first alias is its
    // number's name.
    Comparator<EnumValueDescriptor> defaultFirst =
        Comparator.comparing(value -> value.getIndex() > 0);
    Comparator<EnumValueDescriptor> byOrder =
        order == Order.FLATTENED
            ? Comparator.comparing(EnumValueDescriptor::getName)
            : defaultFirst.thenComparingInt(EnumValueDescriptor::getNumber);
    for (var value : ordered(type.getValues(), byOrder)) {
      String suffix = brackets(options(value.toProto().getOptions(), type.getFullName()));
      line(value.getName() + " = " + value.getNumber() + suffix + ";");
    }
    close();
  }

  private void extensions(List<FieldDescriptor> fields) {
    Comparator<FieldDescriptor> byExtendee =
        Comparator.comparing(field -> field.getContainingType().getFullName());
    for (FieldDescriptor field :
        ordered(fields, byExtendee.thenComparingInt(FieldDescriptor::getNumber))) {
      open("extend ." + field.getContainingType().getFullName());
      field(field);
      close();
    }
  }

  private void service(ServiceDescriptor service) {
    open("service " + service.getName());
    statements(service.toProto().getOptions(), service.getFullName()).forEach(this::line);
    for (MethodDescriptor method :
        ordered(service.getMethods(), Comparator.comparing(MethodDescriptor::getName))) {
      String input =
          (method.isClientStreaming() ? "stream ." : ".") + method.getInputType().getFullName();
      String output =
          (method.isServerStreaming() ? "stream ." : ".") + method.getOutputType().getFullName();
      String head = "rpc " + method.getName() + "(" + input + ") returns (" + output + ")";
      List<String> body = statements(method.toProto().getOptions(), method.getFullName());
      if (body.isEmpty()) {
        line(head + ";");
      } else {
        open(head);
        body.forEach(this::line);
        close();
      }
    }
    close();
  }

  private void reservedNames(List<String> names) {
    ordered(names, Comparator.naturalOrder())
        .forEach(name -> line("reserved " + ProtoTokens.quote(name) + ";"));
  }

  private List<String> options(Message values, String scope) {
    List<String> printed = options.print(values, scope);
    return order == Order.FLATTENED ? OptionFlattener.of(printed) : printed;
  }

  private List<String> statements(Message values, String scope) {
    return options(values, scope).stream().map(option -> "option " + option + ";").toList();
  }

  private static String brackets(List<String> settings) {
    return settings.isEmpty() ? "" : " [" + String.join(", ", settings) + "]";
  }

  private static String range(int first, int last, int max) {
    return first == last ? Integer.toString(first) : first + " to " + (last >= max ? "max" : last);
  }

  private List<FieldDescriptor> inOrder(List<FieldDescriptor> fields) {
    return order == Order.ONEOFS_LAST
        ? fields.stream()
            .sorted(Comparator.comparing(it -> it.getRealContainingOneof() != null))
            .toList()
        : ordered(fields, Comparator.comparingInt(FieldDescriptor::getNumber));
  }

  private <T> List<T> ordered(List<T> elements, Comparator<? super T> by) {
    return order == Order.SORTED || order == Order.FLATTENED
        ? elements.stream().sorted(by).toList()
        : elements;
  }

  private void paragraph(List<String> lines) {
    if (!lines.isEmpty()) {
      line("");
      lines.forEach(this::line);
    }
  }

  private void open(String head) {
    if (depth == 0) {
      line("");
    }
    line(head + " {");
    depth++;
  }

  private void close() {
    depth--;
    line("}");
  }

  private void line(String text) {
    checkLength(out.repeat("  ", depth).append(text).append('\n'));
  }

  static void checkLength(StringBuilder text) {
    if (text.length() > Limits.MAX_CHARACTERS) {
      throw new IllegalArgumentException(
          "its canonical form exceeds the limit of " + Limits.MAX_CHARACTERS + " characters");
    }
  }
}
