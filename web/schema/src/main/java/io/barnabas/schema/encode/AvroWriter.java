package io.barnabas.schema.encode;

import static io.barnabas.schema.encode.Scalars.require;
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
 * Converts a value from JSON to Avro's binary encoding. Unlike Avro's JSON decoder, it names the
 * invalid field, fills in defaults, and accepts what {@code AvroJson} shows.
 */
record AvroWriter(BinaryEncoder out, EncodingBudget budget, Source source) {
  /** Where the JSON comes from. */
  enum Source {
    CONSOLE,
    /**
     * Bytes may also be in Avro's JSON encoding. Unknown fields are ignored in a record that has
     * all of its schema's fields; in an incomplete record, they may be typos.
     */
    PROXY,
    /**
     * A default of the schema, in which unions have no branch names and logical types no effect.
     */
    DEFAULT
  }

  private boolean isDefault() {
    return source == Source.DEFAULT;
  }

  void write(Schema schema, JsonNode value, int depth) throws IOException, EncodingException {
    budget.countValue(depth);
    switch (schema.getType()) {
      case NULL -> require(value.isNull(), "null", value);
      case BOOLEAN -> out.writeBoolean(Scalars.truth(value));
      case INT -> out.writeInt((int) Scalars.signed(number(schema, value), Integer.SIZE));
      case LONG -> out.writeLong(Scalars.signed(number(schema, value), Long.SIZE));
      case FLOAT -> out.writeFloat(Scalars.asFloat(value));
      case DOUBLE -> out.writeDouble(Scalars.asDouble(value));
      case STRING -> out.writeBytes(counted(Scalars.text(value).getBytes(UTF_8)));
      case BYTES -> out.writeBytes(counted(AvroBytes.of(schema, value, source)));
      case FIXED -> out.writeFixed(counted(AvroBytes.of(schema, value, source)));
      case ENUM -> {
        require(
            value.isTextual() && schema.hasEnumSymbol(value.textValue()),
            "a symbol of " + schema.getFullName(),
            value);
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

  private static JsonNode number(Schema schema, JsonNode value) throws EncodingException {
    AvroTime time = AvroTime.of(schema);
    return time == null || value.isNumber() ? value : time.number(value);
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
    if (!isDefault() && given < value.size() && !(source == Source.PROXY && given == keys.size())) {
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
    if (isDefault() || value.has(field.name())) {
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
      new AvroWriter(out, budget, Source.DEFAULT)
          .write(field.schema(), Accessor.defaultValue(field), depth);
    } else {
      throw new EncodingException("missing, and the schema has no default");
    }
  }

  private void writeUnion(List<Schema> branches, JsonNode value, int depth)
      throws IOException, EncodingException {
    budget.countSearch(branches.size());
    int named = isDefault() ? -1 : AvroUnion.named(branches, value);
    int index =
        named >= 0
            ? named
            : isDefault()
                ? AvroUnion.ofDefault(branches, value)
                : AvroUnion.matching(branches, value);
    if (index < 0) {
      throw EncodingException.expected(
          "{\"BRANCH\": value} with one of "
              + branches.stream().limit(10).map(Schema::getFullName).toList(),
          value);
    }
    out.writeIndex(index);
    write(branches.get(index), named >= 0 ? value.elements().next() : value, depth);
  }
}
