package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.Limits;
import io.barnabas.schema.limit.SchemaJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads documents of any draft into rules, and notes their ids and references for the linker. */
final class RuleReader {
  private static final int MAX_RULES = 20_000;
  private static final int MAX_URI_CHARACTERS = 2000;
  private static final int MAX_PATTERN_SIZE = 200_000;

  /** A {@code $ref}, {@code $dynamicRef} or {@code $recursiveRef}. */
  record Reference(String keyword, String target, Resource from) {}

  final List<Resource> resources = new ArrayList<>();
  final Map<Rule, List<Reference>> references = new HashMap<>();

  /**
   * Errors that are reported only if their rule is reachable, so an unused definition may be
   * invalid.
   */
  final Map<Rule, InvalidSchemaException> flaws = new HashMap<>();

  private final IdentityHashMap<JsonNode, Rule> rules = new IdentityHashMap<>();
  private final Map<String, Regex> patterns = new HashMap<>();
  private final boolean strict;
  private int count;
  private long patternSize;

  RuleReader(boolean strict) {
    this.strict = strict;
  }

  long patternSize() {
    return patternSize;
  }

  /** {@code uri} is the document's address unless it has an id. */
  Resource document(JsonNode node, String uri, String location, Draft otherwise)
      throws InvalidSchemaException {
    Resource resource = resource(node, uri, node, Draft.of(node, otherwise), location);
    read(node, resource, location);
    return resource;
  }

  private Resource resource(
      JsonNode node, String base, JsonNode document, Draft draft, String location)
      throws InvalidSchemaException {
    String uri = Resource.resolve(base, Resource.withoutFragment(id(node, draft)));
    Limits.check(uri.length(), MAX_URI_CHARACTERS, "characters in an id");
    resources.add(new Resource(uri, node, document, draft, location));
    return resources.getLast();
  }

  private static String id(JsonNode node, Draft draft) {
    JsonNode id = node.path(draft == Draft.V4 && node.has("id") ? "id" : "$id");
    return id.isTextual() ? id.asText() : "";
  }

  @SuppressWarnings(
      "ReferenceEquality") // Equal subschemas in two places may mean different things.
  Rule read(JsonNode node, Resource outer, String location) throws InvalidSchemaException {
    Rule known = rules.get(node);
    if (known != null) {
      return known;
    }
    Limits.check(++count, MAX_RULES, "subschemas");
    Rule rule = new Rule(location);
    if (node.isBoolean()) {
      rule.kinds.removeIf(_ -> !node.booleanValue());
      return rule;
    }
    if (!node.isObject()) {
      throw new InvalidSchemaException(
          "Invalid JSON schema: " + rule.location + " must be an object, true or false");
    }
    rules.put(node, rule);
    boolean onlyRef = node.has("$ref") && outer.draft().ignoresSiblingsOfRef();
    Resource scope = outer;
    if (node != outer.node()
        && !onlyRef
        && !Resource.withoutFragment(id(node, outer.draft())).isEmpty()) {
      scope =
          resource(
              node, outer.uri(), outer.document(), Draft.of(node, outer.draft()), rule.location);
    }
    anchor(rule, node, scope);
    for (Map.Entry<String, JsonNode> member : node.properties()) {
      String keyword = member.getKey();
      if (onlyRef
          ? Set.of("$ref", "definitions", "$defs").contains(keyword)
          : scope.draft().knows(keyword)) {
        keyword(rule, node, keyword, scope);
      }
    }
    finish(rule, node);
    return rule;
  }

  @SuppressWarnings("ReferenceEquality")
  private static void anchor(Rule rule, JsonNode node, Resource scope) {
    scope.anchors().putIfAbsent(Resource.fragment(id(node, scope.draft())), rule);
    if (node.path("$anchor").isTextual()) {
      scope.anchors().put(node.path("$anchor").asText(), rule);
    }
    if (node.path("$dynamicAnchor").isTextual()) {
      scope.anchors().putIfAbsent(node.path("$dynamicAnchor").asText(), rule);
      scope.dynamicAnchors().put(node.path("$dynamicAnchor").asText(), rule);
    }
    if (node.path("$recursiveAnchor").booleanValue() && node == scope.node()) {
      scope.dynamicAnchors().put("", rule);
    }
  }

  private void keyword(Rule rule, JsonNode node, String keyword, Resource scope)
      throws InvalidSchemaException {
    JsonNode value = node.path(keyword);
    String location = rule.location + "/" + keyword;
    switch (keyword) {
      case "$ref", "$dynamicRef", "$recursiveRef" -> {
        if (!value.isTextual() || value.asText().length() > MAX_URI_CHARACTERS) {
          throw Assertions.invalid(
              rule, keyword, "a string of at most " + MAX_URI_CHARACTERS + " characters");
        }
        references
            .computeIfAbsent(rule, _ -> new ArrayList<>())
            .add(new Reference(keyword, value.asText(), scope));
      }
      case "not",
          "if",
          "then",
          "else",
          "contains",
          "propertyNames",
          "additionalProperties",
          "unevaluatedProperties",
          "unevaluatedItems" ->
          rule.append(keyword, read(value, scope, location));
      case "allOf", "anyOf", "oneOf", "prefixItems" -> list(rule, keyword, value, scope, keyword);
      case "items" -> {
        if (value.isArray()
            && !rule.has("prefixItems")
            && !(node.has("prefixItems") && scope.draft().knows("prefixItems"))) {
          list(rule, keyword, value, scope, "prefixItems");
        } else {
          rule.append(keyword, read(value, scope, location));
        }
      }
      case "additionalItems" -> {
        if (node.path("items").isArray()) {
          rule.append("items", read(value, scope, location));
        }
      }
      case "properties",
          "patternProperties",
          "dependentSchemas",
          "dependentRequired",
          "dependencies",
          "definitions",
          "$defs" ->
          members(rule, keyword, value, scope);
      default -> {
        try {
          Assertions.read(rule, node, keyword);
        } catch (InvalidSchemaException e) {
          flaws.putIfAbsent(rule, e);
        }
      }
    }
  }

  private void list(Rule rule, String keyword, JsonNode value, Resource scope, String as)
      throws InvalidSchemaException {
    if (!value.isArray() || (value.isEmpty() && (as.equals("anyOf") || as.equals("oneOf")))) {
      throw Assertions.invalid(rule, keyword, "an array of schemas");
    }
    for (int i = 0; i < value.size(); i++) {
      rule.append(as, read(value.path(i), scope, rule.location + "/" + keyword + "/" + i));
    }
  }

  private void members(Rule rule, String keyword, JsonNode value, Resource scope)
      throws InvalidSchemaException {
    if (!value.isObject()) {
      throw Assertions.invalid(rule, keyword, "an object");
    }
    for (Map.Entry<String, JsonNode> member : value.properties()) {
      String name = member.getKey();
      String location = rule.location + "/" + keyword + "/" + name;
      if (keyword.equals("definitions") || keyword.equals("$defs")) {
        if (member.getValue().isObject()) {
          read(member.getValue(), scope, location);
        }
      } else if (keyword.equals("dependentRequired")
          || (keyword.equals("dependencies") && member.getValue().isArray())) {
        Assertions.dependentRequired(rule, name, member.getValue());
      } else {
        rule.put(
            keyword.equals("dependencies") ? "dependentSchemas" : keyword,
            name,
            read(member.getValue(), scope, location));
      }
    }
  }

  private void finish(Rule rule, JsonNode node) throws InvalidSchemaException {
    if (rule.has("pattern")) {
      pattern(rule, "pattern", node.path("pattern").asText());
    }
    for (String pattern : rule.named("patternProperties").keySet()) {
      pattern(rule, "patternProperties", pattern);
    }
    if (!references.containsKey(rule)
        && Rule.IN_PLACE.stream().noneMatch(rule::has)
        && !rule.has("contains")) {
      // No other keyword evaluates properties or items here, so the simpler keywords are
      // equivalent.
      replace(rule, "unevaluatedProperties", "additionalProperties");
      replace(rule, "unevaluatedItems", "items");
    }
    int children = rule.children.values().stream().mapToInt(Map::size).sum();
    rule.weight =
        1
            + (children
                    + SchemaJson.size(rule.assertions)
                    + rule.assertions.toString().length() / 32)
                / 4;
  }

  private static void replace(Rule rule, String keyword, String by) {
    Map<String, Rule> child = rule.children.remove(keyword);
    if (child != null) {
      rule.children.putIfAbsent(by, child);
    }
  }

  private void pattern(Rule rule, String keyword, String pattern) throws InvalidSchemaException {
    Regex regex = patterns.get(pattern);
    if (regex == null) {
      Limits.check(pattern.length(), Regex.MAX_CHARACTERS, "characters in a pattern");
      regex = new Regex(pattern);
      if (strict && !regex.isWellFormed()) {
        throw Assertions.invalid(rule, keyword, "a regular expression, not " + pattern);
      }
      patterns.put(pattern, regex);
      // Charge extra for each Unicode class, which is a table of up to several hundred ranges.
      patternSize +=
          regex.size() + pattern.length() + 50L * (pattern.split("\\\\[pP]", -1).length - 1);
      Limits.check(patternSize, MAX_PATTERN_SIZE, "instructions in all patterns");
    }
    rule.patterns.put(pattern, regex);
  }
}
