package io.barnabas.schema.encode;

import static io.barnabas.schema.encode.Scalars.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.util.internal.Accessor;

/**
 * Converts a value from Avro's JSON encoding to binary. Unlike Avro's JSON decoder, it names the
 * invalid field, fills in defaults, and accepts a union value without its branch name.
 *
 * @param isDefault whether the value is a default from the schema, in which unions have no branch
 *     names
 * @param skipsFurtherFields whether to ignore unknown fields in a record that has all of its
 *     schema's fields; in an incomplete record, they may be typos
 */
record AvroWriter(
    BinaryEncoder out, EncodingBudget budget, boolean isDefault, boolean skipsFurtherFields) {
  void write(Schema schema, JsonNode value, int depth) throws IOException, EncodingException {
    budget.countValue(depth);
    switch (schema.getType()) {
      case NULL -> require(value.isNull(), "null", value);
      case BOOLEAN -> out.writeBoolean(Scalars.truth(value));
      case INT -> out.writeInt((int) Scalars.signed(value, Integer.SIZE));
      case LONG -> out.writeLong(Scalars.signed(value, Long.SIZE));
      case FLOAT -> out.writeFloat(Scalars.asFloat(value));
      case DOUBLE -> out.writeDouble(Scalars.asDouble(value));
      case STRING -> out.writeBytes(counted(Scalars.text(value).getBytes(UTF_8)));
      case BYTES -> out.writeBytes(bytes(value));
      case FIXED -> {
        byte[] bytes = bytes(value);
        require(bytes.length == schema.getFixedSize(), schema.getFixedSize() + " bytes", value);
        out.writeFixed(bytes);
      }
      case ENUM -> {
        require(fits(schema, value), "a symbol of " + schema.getFullName(), value);
        out.writeEnum(schema.getEnumOrdinal(value.textValue()));
      }
      case ARRAY -> writeArray(schema.getElementType(), value, depth + 1);
      case MAP -> writeMap(schema.getValueType(), value, depth + 1);
      case RECORD -> writeRecord(schema, value, depth + 1);
      case UNION -> writeUnion(schema.getTypes(), value, depth);
    }
  }

  private byte[] counted(byte[] bytes) throws EncodingException {
    budget.count(bytes.length);
    return bytes;
  }

  private byte[] bytes(JsonNode value) throws EncodingException {
    require(
        value.isTextual() && ISO_8859_1.newEncoder().canEncode(value.textValue()),
        "bytes as a string of U+0000 to U+00FF",
        value);
    return counted(value.textValue().getBytes(ISO_8859_1));
  }

  private void writeArray(Schema element, JsonNode value, int depth)
      throws IOException, EncodingException {
    require(value.isArray(), "an array", value);
    out.setItemCount(value.size());
    for (int i = 0; i < value.size(); i++) {
      try {
        write(element, value.get(i), depth);
      } catch (EncodingException e) {
        throw e.at(i);
      }
    }
    out.writeArrayEnd();
  }

  private void writeMap(Schema element, JsonNode value, int depth)
      throws IOException, EncodingException {
    require(value.isObject(), "an object", value);
    out.setItemCount(value.size());
    for (Map.Entry<String, JsonNode> entry : value.properties()) {
      try {
        out.writeBytes(counted(Scalars.unicode(entry.getKey()).getBytes(UTF_8)));
        write(element, entry.getValue(), depth);
      } catch (EncodingException e) {
        throw e.in(entry.getKey());
      }
    }
    out.writeMapEnd();
  }

  private void writeRecord(Schema schema, JsonNode value, int depth)
      throws IOException, EncodingException {
    require(value.isObject(), "an object", value);
    List<String> keys = new ArrayList<>();
    for (Schema.Field field : schema.getFields()) {
      keys.add(keyOf(schema, field, value));
    }
    long given = keys.stream().filter(value::has).count();
    if (!isDefault && given < value.size() && !(skipsFurtherFields && given == keys.size())) {
      Set<String> known = new HashSet<>(keys);
      for (Map.Entry<String, JsonNode> entry : value.properties()) {
        if (!known.contains(entry.getKey())) {
          throw new EncodingException("not a field of " + schema.getFullName()).in(entry.getKey());
        }
      }
    }
    for (Schema.Field field : schema.getFields()) {
      try {
        writeField(field, value.path(keys.get(field.pos())), depth);
      } catch (EncodingException e) {
        throw e.in(field.name());
      }
    }
  }

  /** Finds a field's JSON key: its name, or an alias that is not another field's name. */
  private String keyOf(Schema record, Schema.Field field, JsonNode value) throws EncodingException {
    if (isDefault || value.has(field.name())) {
      return field.name();
    }
    budget.countSearch(field.aliases().size());
    return field.aliases().stream()
        .filter(alias -> value.has(alias) && record.getField(alias) == null)
        .findFirst()
        .orElse(field.name());
  }

  private void writeField(Schema.Field field, JsonNode value, int depth)
      throws IOException, EncodingException {
    if (!value.isMissingNode()) {
      write(field.schema(), value, depth);
    } else if (field.hasDefaultValue()) {
      // Avoid the public accessor, which expands nested defaults without a limit.
      new AvroWriter(out, budget, true, true)
          .write(field.schema(), Accessor.defaultValue(field), depth);
    } else {
      throw new EncodingException("missing, and the schema has no default");
    }
  }

  private void writeUnion(List<Schema> branches, JsonNode value, int depth)
      throws IOException, EncodingException {
    budget.countSearch(branches.size());
    for (int i = 0; i < branches.size() && !isDefault && value.size() == 1; i++) {
      JsonNode named = value.get(branches.get(i).getFullName());
      if (named != null) {
        out.writeIndex(i);
        write(branches.get(i), named, depth);
        return;
      }
    }
    List<Schema> fitting = branches.stream().filter(it -> fits(it, value)).toList();
    // If several branches match, an integer takes the most exact one. Other values are rejected as
    // ambiguous.
    if (fitting.isEmpty() || (fitting.size() > 1 && !isDefault && !value.isIntegralNumber())) {
      throw EncodingException.expected(
          "{\"BRANCH\": value} with one of "
              + branches.stream().limit(10).map(Schema::getFullName).toList(),
          value);
    }
    Schema branch = isDefault ? fitting.getFirst() : exactest(fitting);
    out.writeIndex(branches.indexOf(branch));
    write(branch, value, depth);
  }

  private static Schema exactest(List<Schema> fitting) {
    return List.of(Schema.Type.INT, Schema.Type.LONG, Schema.Type.DOUBLE).stream()
        .flatMap(type -> fitting.stream().filter(it -> it.getType() == type))
        .findFirst()
        .orElse(fitting.getFirst());
  }

  /** Checks only the value's JSON type, so that nested unions need no backtracking. */
  private static boolean fits(Schema schema, JsonNode value) {
    return switch (schema.getType()) {
      case NULL -> value.isNull();
      case BOOLEAN -> value.isBoolean();
      case INT -> value.isIntegralNumber() && value.canConvertToInt();
      case LONG -> value.isIntegralNumber() && value.canConvertToLong();
      case FLOAT, DOUBLE -> Scalars.isReal(value);
      case STRING, BYTES, FIXED -> value.isTextual();
      case ENUM -> value.isTextual() && schema.hasEnumSymbol(value.textValue());
      case ARRAY -> value.isArray();
      case MAP, RECORD -> value.isObject();
      case UNION -> false;
    };
  }
}
