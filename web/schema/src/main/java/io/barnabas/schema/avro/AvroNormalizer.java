package io.barnabas.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.SchemaJson;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sorts the parts that Avro prints in input order: custom properties, aliases and the keys in
 * defaults. The result is still a canonical text.
 */
public final class AvroNormalizer {
  private static final Set<String> TYPE_KEYS =
      Set.of(
          "type",
          "name",
          "namespace",
          "doc",
          "fields",
          "symbols",
          "items",
          "values",
          "size",
          "aliases");
  private static final Set<String> FIELD_KEYS =
      Set.of("name", "type", "doc", "default", "order", "aliases");

  private AvroNormalizer() {}

  public static String normalize(String canonical) throws InvalidSchemaException {
    return type(SchemaJson.readWithDoubles(canonical)).toString();
  }

  private static JsonNode type(JsonNode node) {
    if (node.isArray()) {
      return array(node.valueStream().map(AvroNormalizer::type));
    }
    boolean isEnum = node.has("symbols");
    return node.isObject()
        ? object(node, key -> TYPE_KEYS.contains(key) || (isEnum && key.equals("default")))
        : node;
  }

  /**
   * Avro's own keys keep their positions. Custom keys fill the remaining positions in sorted order.
   */
  private static JsonNode object(JsonNode node, Predicate<String> isOwn) {
    Iterator<String> custom =
        node.propertyStream().map(Map.Entry::getKey).filter(isOwn.negate()).sorted().iterator();
    ObjectNode copy = JsonNodeFactory.instance.objectNode();
    for (Map.Entry<String, JsonNode> member : node.properties()) {
      if (isOwn.test(member.getKey())) {
        copy.set(member.getKey(), own(member.getKey(), member.getValue()));
      } else {
        String key = custom.next();
        copy.set(key, SchemaJson.sorted(node.path(key)));
      }
    }
    return copy;
  }

  private static JsonNode own(String key, JsonNode value) {
    return switch (key) {
      case "type", "items", "values" -> type(value);
      case "fields" -> array(value.valueStream().map(field -> object(field, FIELD_KEYS::contains)));
      case "aliases" -> array(value.valueStream().sorted(Comparator.comparing(JsonNode::asText)));
      default -> SchemaJson.sorted(value);
    };
  }

  private static JsonNode array(Stream<JsonNode> elements) {
    return JsonNodeFactory.instance.arrayNode().addAll(elements.toList());
  }
}
