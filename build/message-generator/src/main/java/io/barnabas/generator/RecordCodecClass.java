package io.barnabas.generator;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Writes the codec of records that are written by hand, from a schema of our own.
 *
 * <p>A structure is its size, then its fields. So a reader skips the fields that a later version
 * has appended, and a field that an earlier one lacks is empty or its type's {@code NONE}. Each
 * field of the root is a sealed type, whose fields are its members. An array of keys and values is
 * a map, and a type without fields is an enum.
 */
final class RecordCodecClass {
  private final MessageSchema schema;
  private final JavaSource out = new JavaSource();

  private RecordCodecClass(MessageSchema schema) {
    this.schema = schema;
  }

  static String source(MessageSchema schema, String packageName) {
    return new RecordCodecClass(schema).write(packageName);
  }

  private String write(String packageName) {
    out.line("package %s;", packageName).blank();
    out.line("import java.util.List;");
    out.line("import javax.annotation.processing.Generated;").blank();
    out.line(MessageClass.GENERATED);
    out.open("final class %s", schema.name()).line("private %s() {}", schema.name());
    List<String> unions = schema.root().fields().stream().map(it -> it.type().javaName()).toList();
    for (StructSchema struct : schema.structs()) {
      if (unions.contains(struct.name())) {
        writeUnion(struct);
      } else if (!isEntry(struct)) {
        writeRecord(struct);
      }
    }
    return out.close().toString();
  }

  private void writeUnion(StructSchema union) {
    String type = union.name();
    out.blank().line("/** Returns the member's name. */");
    out.open("static String write(SizedFields out, %s value)", type).open("switch (value)");
    for (FieldSchema member : union.fields()) {
      out.open("case %s it ->", member.type().javaName());
      out.line("%s;", writing(member.type(), "it", 0));
      out.line("return \"%s\";", nameOf(member)).close();
    }
    out.close().close().blank();
    out.open("static %s read%s(SizedFields in, String name)", type, type);
    out.open("return switch (name)");
    for (FieldSchema member : union.fields()) {
      out.line("case \"%s\" -> %s;", nameOf(member), reading(member.type()));
    }
    out.line("default -> throw SizedFields.malformed();").close().line(";").close();
  }

  private static String nameOf(FieldSchema member) {
    return Character.toUpperCase(member.name().charAt(0)) + member.name().substring(1);
  }

  private void writeRecord(StructSchema struct) {
    String type = struct.name();
    out.blank().open("static void write%s(SizedFields out, %s value)", suffix(type), type);
    out.line("int start = out.beginWriting();");
    struct
        .fields()
        .forEach(it -> out.line("%s;", writing(it.type(), "value." + it.name() + "()", 0)));
    out.line("out.endWriting(start);").close().blank();
    out.open("static %s read%s(SizedFields in)", type, suffix(type));
    out.line("int outer = in.beginReading();");
    out.line(
        "return in.endReading(outer, new %s(%s));",
        type, struct.fields().stream().map(this::reading).collect(Collectors.joining(", ")));
    out.close();
  }

  private String reading(FieldSchema field) {
    return field.versions().present().lowest() <= 0
        ? reading(field.type())
        : "in.hasMore() ? %s : %s"
            .formatted(
                reading(field.type()),
                field.type() instanceof FieldType.Array
                    ? "List.of()"
                    : field.type().javaName() + ".NONE");
  }

  private String reading(FieldType type) {
    return switch (type) {
      case FieldType.Scalar it -> "in.read%s()".formatted(it.methodSuffix());
      case FieldType.Sized it -> "in.read%s()".formatted(it.methodSuffix());
      case FieldType.Struct(String name) ->
          find(type).isPresent()
              ? "read%s(in)".formatted(suffix(name))
              : "in.readEnum(%s.values())".formatted(name);
      case FieldType.Array(FieldType element) ->
          entryOf(element)
              .map(
                  it ->
                      "in.readMap(() -> %s, () -> %s)"
                          .formatted(reading(it.getFirst().type()), reading(it.getLast().type())))
              .orElseGet(() -> "in.readList(() -> %s)".formatted(reading(element)));
    };
  }

  private String writing(FieldType type, String value, int depth) {
    String each = "each" + depth;
    return switch (type) {
      case FieldType.Scalar it -> "out.write%s(%s)".formatted(it.methodSuffix(), value);
      case FieldType.Sized it -> "out.write%s(%s)".formatted(it.methodSuffix(), value);
      case FieldType.Struct(String name) ->
          find(type).isPresent()
              ? "write%s(out, %s)".formatted(suffix(name), value)
              : "out.writeString(%s.name())".formatted(value);
      case FieldType.Array(FieldType element) ->
          entryOf(element)
              .map(
                  it ->
                      "out.writeMap(%s, key -> %s, %s -> %s)"
                          .formatted(
                              value,
                              writing(it.getFirst().type(), "key", depth + 1),
                              each,
                              writing(it.getLast().type(), each, depth + 1)))
              .orElseGet(
                  () ->
                      "out.writeList(%s, %s -> %s)"
                          .formatted(value, each, writing(element, each, depth + 1)));
    };
  }

  private Optional<StructSchema> find(FieldType type) {
    return schema.structs().stream().filter(it -> it.name().equals(type.javaName())).findAny();
  }

  private Optional<List<FieldSchema>> entryOf(FieldType element) {
    return find(element).filter(RecordCodecClass::isEntry).map(StructSchema::fields);
  }

  private static boolean isEntry(StructSchema struct) {
    return struct.fields().stream().map(FieldSchema::name).toList().equals(List.of("key", "value"));
  }

  private static String suffix(String type) {
    return type.replace(".", "");
  }
}
