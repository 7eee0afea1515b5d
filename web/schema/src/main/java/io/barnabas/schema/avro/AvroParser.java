package io.barnabas.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.Limits;
import io.barnabas.schema.limit.SchemaJson;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.util.SchemaResolver;
import org.apache.avro.util.Schemas;

/**
 * Runs Avro's parser on the referenced schemas, and then on the main schema. Names are resolved in
 * a separate step, because the parser's own resolution takes quadratic time and unbounded stack.
 */
public final class AvroParser {
  private static final int MAX_NAMES = 10_000;

  /** A parsed schema with its canonical text. */
  public record Parsed(Schema schema, String text, long heapBytes) {}

  private final Schema.Parser parser =
      new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false);
  private final List<Schema> documents = new ArrayList<>();
  private final Set<String> defined = new HashSet<>();
  private boolean recursive;
  private int names;
  private long heapBytes;

  private AvroParser() {}

  /** If {@code strict}, names are validated, except in referenced schemas. */
  @SuppressWarnings("deprecation") // Only a deprecated method can omit referenced types.
  public static Parsed parse(String text, Map<String, String> referenced, boolean strict)
      throws InvalidSchemaException {
    AvroParser reader = new AvroParser();
    Set<String> distinct = new HashSet<>();
    for (Map.Entry<String, String> reference : referenced.entrySet()) {
      try {
        if (distinct.add(reference.getValue())) {
          reader.read(reference.getValue());
        }
      } catch (InvalidSchemaException e) {
        throw e.inReference(reference.getKey());
      }
    }
    Map<String, Schema> known = reader.parser.getTypes();
    reader.read(text);
    Schema schema = reader.recursive ? reader.resolve() : reader.documents.getLast();
    AvroRules.check(schema, type -> strict && !known.containsKey(type.getFullName()));
    return new Parsed(schema, schema.toString(known.values(), false), reader.heapBytes);
  }

  /** Whether a text that has been parsed defines more named types than its canonical form. */
  public static boolean definesMore(String text, String canonical) {
    try {
      return namesIn(text) > namesIn(canonical);
    } catch (InvalidSchemaException _) {
      return true;
    }
  }

  /**
   * Rewrites a schema to conform to the Avro specification. A conforming text is returned
   * unchanged.
   */
  public static String standard(String text) throws InvalidSchemaException {
    return AvroSpecRewriter.standard(text, SchemaJson.readWithDoubles(text), Set.of());
  }

  private static int namesIn(String text) throws InvalidSchemaException {
    AvroParser counter = new AvroParser();
    counter.measure(SchemaJson.read(text));
    return counter.names;
  }

  private void read(String text) throws InvalidSchemaException {
    JsonNode tree = SchemaJson.readWithDoubles(text);
    measure(tree);
    String standard = AvroSpecRewriter.standard(text, tree, parser.getTypes().keySet());
    try {
      documents.add(parser.parseInternal(standard));
    } catch (RuntimeException e) {
      throw invalid(e);
    }
    checkUses(documents.getLast(), "it");
  }

  /**
   * Limits the number and length of names and aliases before parsing, because the parser copies the
   * namespace into each.
   */
  private void measure(JsonNode node) throws InvalidSchemaException {
    heapBytes += 250;
    if (AvroSpecRewriter.NAMED.contains(node.path("type").asText())) {
      int length = node.path("namespace").asText().length() + node.path("name").asText().length();
      int count = 1 + node.path("aliases").size();
      names += count;
      heapBytes += 2L * Limits.MAX_NAME_CHARACTERS * count;
      Limits.check(length, Limits.MAX_NAME_CHARACTERS, "characters in a name");
      Limits.check(names, MAX_NAMES, "named types and aliases");
    }
    for (JsonNode child : node) {
      measure(child);
    }
  }

  /** Rejects uses of undefined names. Recurses only as deep as the text is nested. */
  private void checkUses(Schema type, String user) throws InvalidSchemaException {
    if (SchemaResolver.isUnresolvedSchema(type)) {
      String name = SchemaResolver.getUnresolvedSchemaName(type);
      if (!defined.contains(name)) {
        throw new InvalidSchemaException(
            "Invalid Avro schema: %s uses the type \"%s\", which is not defined here or in a reference%s"
                .formatted(user, name, AvroSpecRewriter.adviceOn(name)));
      }
      recursive = true;
    } else if (type.getType() != Schema.Type.RECORD) {
      for (Schema part : AvroRules.parts(type)) {
        checkUses(part, user);
      }
    } else if (defined.add(type.getFullName())) {
      for (Schema.Field field : type.getFields()) {
        checkUses(
            field.schema(),
            "the field " + type.getName() + "." + Limits.abbreviate(field.name(), 200));
      }
    }
  }

  /** Resolves the self-references of recursive records, in one pass in definition order. */
  @SuppressWarnings("deprecation") // Copying a field uses thread-local validation settings.
  private Schema resolve() throws InvalidSchemaException {
    NameValidator validator = Schema.getNameValidator();
    boolean validatesDefaults = Schema.getValidateDefaults();
    try {
      Schema.setNameValidator(NameValidator.NO_VALIDATION);
      Schema.setValidateDefaults(false);
      List<Schema.Field> fields =
          IntStream.range(0, documents.size())
              .mapToObj(i -> new Schema.Field("f" + i, documents.get(i)))
              .toList();
      var visitor = new SchemaResolver.ResolvingVisitor(parser.getTypes()::get);
      Schemas.visit(Schema.createRecord("All", null, null, false, fields), visitor);
      return visitor.getResolved(documents.getLast());
    } catch (RuntimeException e) {
      throw invalid(e);
    } finally {
      Schema.setNameValidator(validator);
      Schema.setValidateDefaults(validatesDefaults);
    }
  }

  /** The library throws many different exception types for bad input. */
  private static InvalidSchemaException invalid(RuntimeException e) {
    return new InvalidSchemaException("Invalid Avro schema: " + e.getMessage());
  }
}
