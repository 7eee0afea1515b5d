package io.barnabas.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.avro.AvroComparison;
import io.barnabas.schema.avro.AvroNormalizer;
import io.barnabas.schema.avro.AvroParser;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.SchemaJson;
import java.util.List;
import java.util.Optional;
import org.apache.avro.Schema;

/**
 * An Avro schema. Its canonical and normalized texts mention referenced types by name, without
 * defining them.
 */
public final class AvroSchema implements ParsedSchema {
  private final String text;
  private final Schema avro;
  private final SchemaText canonical;
  private final SchemaText normalized;
  private final long heapBytes;

  AvroSchema(Sources sources, boolean strict) throws InvalidSchemaException {
    AvroParser.Parsed parsed = AvroParser.parse(sources.text(), sources.referenced(), strict);
    text = sources.text();
    avro = parsed.schema();
    canonical = sources.canonical(parsed.text());
    normalized = sources.normalized(AvroNormalizer.normalize(parsed.text()));
    heapBytes = 1000 + 6 * sources.characters() + parsed.heapBytes();
  }

  /** The returned schema is shared between threads: do not add properties or aliases to it. */
  public Schema avro() {
    return avro;
  }

  /**
   * Falls back to the canonical text if most parsers would reject the original, for example if it
   * defines a type after its use or redefines a referenced type.
   */
  @Override
  public String source() {
    boolean redefines =
        !canonical.references().isEmpty() && AvroParser.definesMore(text, canonical.schema());
    return SchemaJson.isStandard(text) && isSpeltAsSpecified() && !redefines
        ? text
        : canonical.schema();
  }

  private boolean isSpeltAsSpecified() {
    try {
      return AvroParser.standard(text).equals(text);
    } catch (InvalidSchemaException _) {
      return false;
    }
  }

  @Override
  public SchemaText canonical() {
    return canonical;
  }

  @Override
  public SchemaText normalized() {
    return normalized;
  }

  /**
   * Ignores the order of properties. Also matches a schema that inlines the referenced types, as
   * generated classes do.
   */
  @Override
  public boolean mayBeStoredAs(ParsedSchema stored) {
    if (!(stored instanceof AvroSchema other)) {
      return false;
    }
    if (!canonical.references().isEmpty() || other.canonical.references().isEmpty()) {
      return normalized.equals(other.normalized);
    }
    return other.inlined().equals(Optional.of(normalized.schema()));
  }

  /** Confluent converts a default to its field's type: 1 becomes 1.0, and a float is rounded. */
  @Override
  public boolean mayBeNormalizedAs(ParsedSchema stored) {
    try {
      return stored instanceof AvroSchema other
          && normalized.references().equals(other.normalized.references())
          && SchemaJson.readWithDoubles(normalized.schema())
              .equals(
                  AvroSchema::compareValues, SchemaJson.readWithDoubles(other.normalized.schema()));
    } catch (InvalidSchemaException _) {
      return false;
    }
  }

  private static int compareValues(JsonNode one, JsonNode other) {
    if (one.isNumber() && other.isNumber() && (one.isDouble() || other.isDouble())) {
      double rounded = Double.parseDouble(Float.toString(one.floatValue()));
      return other.doubleValue() == one.doubleValue() || other.doubleValue() == rounded ? 0 : 1;
    }
    return one.equals(other) ? 0 : 1;
  }

  @Override
  public int[] matchHashes() {
    int own = SchemaJson.looseHash(normalized.schema());
    if (canonical.references().isEmpty()) {
      return new int[] {own};
    }
    return new int[] {
      own + normalized.references().hashCode(), inlined().map(SchemaJson::looseHash).orElse(own)
    };
  }

  /** The normalized text with the referenced types in place; empty if that exceeds the limits. */
  private Optional<String> inlined() {
    try {
      return Optional.of(AvroNormalizer.normalize(avro.toString()));
    } catch (InvalidSchemaException _) {
      return Optional.empty();
    }
  }

  /** The format {@code resolved} inlines the referenced types. */
  @Override
  public String formatted(String format) {
    return format.equalsIgnoreCase("resolved") ? avro.toString() : canonical.schema();
  }

  @Override
  public List<String> whyCannotRead(ParsedSchema writer) {
    return writer instanceof AvroSchema other
        ? AvroComparison.whyCannotRead(avro, other.avro)
        : SchemaParser.differentTypes(this, writer);
  }

  @Override
  public long heapBytes() {
    return heapBytes;
  }
}
