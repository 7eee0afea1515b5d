package io.barnabas.registry.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares and updates the metadata and rule sets of a {@link SchemaContent}. Clients and
 * registries write equivalent ones in different ways.
 */
final class Contracts {
  /** A property of the metadata that the registry keeps equal to the version. */
  private static final String VERSION = "confluent:version";

  private static final Map<String, String> RULE_DEFAULTS =
      Map.of("kind", "TRANSFORM", "mode", "WRITEREAD", "disabled", "false");

  private Contracts() {}

  /**
   * Whether a version has the submitted metadata and rule set. A submitted null matches anything.
   */
  static boolean match(Submission submission, StoredVersion stored) {
    return hasMetadata(submission.metadata(), stored)
        && isOpenOr(submission.ruleSet(), stored.content().ruleSet());
  }

  private static boolean hasMetadata(@Nullable String submitted, StoredVersion stored) {
    String metadata = stored.content().metadata();
    if (submitted == null || isOpenOr(submitted, metadata)) {
      return true;
    }
    // Either side may omit the version property.
    return submitted.contains(VERSION) != metadata.contains(VERSION)
        && isOpenOr(
            withVersion(submitted, stored.version(), false),
            withVersion(metadata, stored.version(), false));
  }

  private static boolean isOpenOr(@Nullable String submitted, String stored) {
    return submitted == null
        || submitted.equals(stored)
        || meaning(StoredJson.object(submitted)).equals(meaning(StoredJson.object(stored)));
  }

  /** Sets the metadata's version property to {@code version}, if the metadata has that property. */
  static String forVersion(String metadata, int version) {
    return metadata.contains(VERSION) && StoredJson.object(metadata).path("properties").has(VERSION)
        ? withVersion(metadata, version, true)
        : metadata;
  }

  private static String withVersion(String metadata, int version, boolean replaces) {
    ObjectNode json = StoredJson.object(metadata);
    ObjectNode properties =
        json.get("properties") instanceof ObjectNode given ? given : json.putObject("properties");
    if (replaces || !properties.has(VERSION)) {
      properties.put(VERSION, Integer.toString(version));
    }
    return json.toString();
  }

  /**
   * Reduces metadata, a rule set or a rule to a comparable form, without empty or default fields.
   */
  private static Map<String, Object> meaning(JsonNode object) {
    Map<String, Object> fields = new TreeMap<>();
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      JsonNode value = field.getValue();
      if (value.isContainerNode()
          ? !value.isEmpty()
          : !value.asText().equals(RULE_DEFAULTS.getOrDefault(field.getKey(), ""))) {
        fields.put(
            field.getKey(),
            field.getKey().endsWith("Rules")
                ? value.valueStream().map(Contracts::meaning).toList()
                : value(value));
      }
    }
    return fields;
  }

  /**
   * Converts arrays to sets, and scalars to strings. Lists of rules are ordered, so they do not
   * pass through here.
   */
  private static Object value(JsonNode value) {
    if (value.isObject()) {
      return value
          .propertyStream()
          .collect(Collectors.toMap(Map.Entry::getKey, it -> value(it.getValue())));
    }
    return value.isArray()
        ? value.valueStream().map(Contracts::value).collect(Collectors.toSet())
        : value.asText();
  }
}
