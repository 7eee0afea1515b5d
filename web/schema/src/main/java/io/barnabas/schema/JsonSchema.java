package io.barnabas.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.json.JsonComparison;
import io.barnabas.schema.json.JsonValidation;
import io.barnabas.schema.json.Rule;
import io.barnabas.schema.json.RuleLinker;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.SchemaJson;
import java.util.List;

/** A JSON Schema of draft 4, 6, 7, 2019-09 or 2020-12. Without {@code $schema} it is draft 7. */
public final class JsonSchema implements ParsedSchema {
  private final String text;
  private final Rule root;
  private final SchemaText canonical;
  private final SchemaText normalized;
  private final long heapBytes;

  JsonSchema(Sources sources, boolean strict) throws InvalidSchemaException {
    JsonNode document = SchemaJson.read(sources.text());
    RuleLinker.Linked linked = RuleLinker.link(document, sources.referenced(), strict);
    text = sources.text();
    root = linked.root();
    canonical = sources.canonical(document.toString());
    normalized = sources.normalized(SchemaJson.sorted(document).toString());
    heapBytes = 1000 + 6 * sources.characters() + linked.heapBytes();
  }

  /** Why data is not valid, or could not be checked within the limits; empty if it is valid. */
  public List<String> violations(JsonNode data) {
    return JsonValidation.violations(root, data);
  }

  @Override
  public String source() {
    return SchemaJson.isStandard(text) ? text : canonical.schema();
  }

  @Override
  public SchemaText canonical() {
    return canonical;
  }

  @Override
  public SchemaText normalized() {
    return normalized;
  }

  /** Karapace sorts all keys, and rounds each decimal number to the nearest double. */
  @Override
  public boolean mayBeStoredAs(ParsedSchema stored) {
    try {
      return stored instanceof JsonSchema other
          && normalized.references().equals(other.normalized.references())
          && other.normalized.schema().equals(other.canonical.schema())
          && SchemaJson.readWithDoubles(normalized.schema())
              .equals(SchemaJson.readWithDoubles(other.normalized.schema()));
    } catch (InvalidSchemaException _) {
      return false;
    }
  }

  @Override
  public boolean mayBeNormalizedAs(ParsedSchema stored) {
    return normalized.equals(stored.normalized());
  }

  @Override
  public int[] matchHashes() {
    return new int[] {
      SchemaJson.looseHash(normalized.schema()) + normalized.references().hashCode()
    };
  }

  @Override
  public String formatted(String format) {
    return canonical.schema();
  }

  @Override
  public List<String> whyCannotRead(ParsedSchema writer) {
    return writer instanceof JsonSchema other
        ? JsonComparison.whyCannotRead(root, other.root)
        : SchemaParser.differentTypes(this, writer);
  }

  @Override
  public long heapBytes() {
    return heapBytes;
  }
}
