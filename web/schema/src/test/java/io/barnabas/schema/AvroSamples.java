package io.barnabas.schema;

import io.barnabas.property.Draw;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;

/** Generates Avro schemas, and data for them. */
final class AvroSamples {
  private AvroSamples() {}

  static String schema(Evolution choices) {
    return record(choices, "R", 0).text();
  }

  /** A type, and a valid default for it; the default is null if there is none. */
  private record Sample(String text, String defaultValue) {}

  private static String name(Evolution choices, String place) {
    String namespace = choices.oneOf(place + "namespace", "a", "a", "a", "b");
    String suffix = choices.oneOf(place + "name", "", "", "", "2");
    String aliases =
        choices.chance(place + "aliases", 0.5) ? "'a.%s','a.%s2'".formatted(place, place) : "";
    return "'name':'%s.%s%s','aliases':[%s],'z':1,'y':2"
        .formatted(namespace, place, suffix, aliases);
  }

  private static Sample record(Evolution choices, String place, int depth) {
    List<String> fields = new ArrayList<>();
    for (String name : List.of("a", "b", "c")) {
      String at = place + name;
      if (choices.chance(at + "present", 0.7)) {
        Sample type =
            choices.chance(at + "union", 0.3)
                ? union(choices, at, depth)
                : type(choices, at, depth);
        boolean hasDefault = type.defaultValue() != null && choices.chance(at + "default", 0.6);
        String alias = choices.chance(at + "alias", 0.5) ? "'" + name + "'" : "";
        String spelled = name + choices.oneOf(at + "spelling", "", "", "2");
        fields.add(
            "{'name':'%s','aliases':[%s],'type':%s%s}"
                .formatted(
                    spelled,
                    alias,
                    type.text(),
                    hasDefault ? ",'default':" + type.defaultValue() : ""));
      }
    }
    if (depth == 0 && choices.chance("recursive", 0.3)) {
      String self = name(choices, place).split("'")[3];
      fields.add("{'name':'next','type':['null','" + self + "'],'default':null}");
    }
    return new Sample(
        "{'type':'record',"
            + name(choices, place)
            + ",'fields':["
            + String.join(",", fields)
            + "]}",
        null);
  }

  private static Sample union(Evolution choices, String place, int depth) {
    String third = choices.chance(place + "third", 0.5) ? ",'boolean'" : "";
    return new Sample("['null'," + type(choices, place, depth).text() + third + "]", "null");
  }

  private static Sample type(Evolution choices, String place, int depth) {
    String inner = place + "x";
    return switch (choices.at(place + "kind").index(depth < 2 ? 8 : 5)) {
      case 0, 1 ->
          new Sample(
              choices.oneOf(place + "number", "'int'", "'long'", "'float'", "'double'"), "1");
      case 2 -> new Sample(choices.oneOf(place + "text", "'string'", "'bytes'"), "'t'");
      case 3 ->
          new Sample(
              "{'type':'enum',%s,'symbols':['A'%s]%s}"
                  .formatted(
                      name(choices, place),
                      choices.oneOf(place + "symbols", "", ",'B'", ",'C','B'"),
                      choices.oneOf(place + "fallback", "", ",'default':'A'")),
              "'A'");
      case 4 ->
          new Sample(
              "{'type':'fixed',%s,'size':%s}"
                  .formatted(name(choices, place), choices.oneOf(place + "size", "1", "2")),
              null);
      case 5 ->
          new Sample(
              "{'type':'array','items':" + type(choices, inner, depth + 1).text() + "}", "[]");
      case 6 ->
          new Sample(
              "{'type':'map','values':" + union(choices, inner, depth + 1).text() + "}", "{}");
      default -> record(choices, place, depth + 1);
    };
  }

  static Object value(Schema type, Draw draw, int depth) {
    return switch (type.getType()) {
      case NULL -> null;
      case BOOLEAN -> draw.anyBoolean();
      case INT -> draw.anyInt();
      case LONG -> draw.anyLong();
      case FLOAT -> draw.anyInt() / 3f;
      case DOUBLE -> draw.anyLong() / 3d;
      case STRING -> draw.text(5);
      case BYTES -> ByteBuffer.wrap(draw.bytes(0, 5));
      case FIXED ->
          new GenericData.Fixed(type, draw.bytes(type.getFixedSize(), type.getFixedSize()));
      case ENUM -> new GenericData.EnumSymbol(type, draw.oneOf(type.getEnumSymbols()));
      case ARRAY -> draw.list(0, 3, () -> value(type.getElementType(), draw, depth + 1));
      case MAP ->
          Collections.singletonMap(draw.text(3), value(type.getValueType(), draw, depth + 1));
      case UNION -> depth > 5 ? null : value(draw.oneOf(type.getTypes()), draw, depth);
      case RECORD -> {
        GenericData.Record record = new GenericData.Record(type);
        type.getFields()
            .forEach(field -> record.put(field.pos(), value(field.schema(), draw, depth + 1)));
        yield record;
      }
    };
  }
}
