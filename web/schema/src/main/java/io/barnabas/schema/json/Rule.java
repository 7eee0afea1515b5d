package io.barnabas.schema.json;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import io.barnabas.schema.limit.Budget;
import io.barnabas.schema.limit.Limits;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A schema or subschema in the keywords of draft 2020-12, without annotations, and with its {@code
 * $ref} resolved. Rules form a graph, and are equal by identity. They do not change once linked.
 */
public final class Rule {
  static final Rule ANYTHING = new Rule("#");

  /** The keywords whose subschemas apply to the value itself, not to a part of it. */
  static final Set<String> IN_PLACE =
      Set.of("$ref", "allOf", "anyOf", "oneOf", "not", "if", "then", "else", "dependentSchemas");

  final String location;
  final Set<Kind> kinds = EnumSet.allOf(Kind.class);

  /** The keywords without subschemas, except {@code type}. */
  final ObjectNode assertions = JsonNodeFactory.instance.objectNode();

  /** The subschemas, by keyword and then by name or index. */
  final Map<String, Map<String, Rule>> children = new LinkedHashMap<>();

  /** The compiled patterns of {@code pattern} and {@code patternProperties}. */
  final Map<String, Regex> patterns = new HashMap<>();

  /** What one application of this rule costs, in steps. */
  int weight = 1;

  /** Created lazily, on the first validation. */
  volatile @Nullable Schema validator;

  Rule(String location) {
    this.location = Limits.abbreviate(location, 200);
  }

  void put(String keyword, String key, Rule child) {
    children.computeIfAbsent(keyword, _ -> new LinkedHashMap<>()).put(key, child);
  }

  void append(String keyword, Rule child) {
    put(keyword, Integer.toString(named(keyword).size()), child);
  }

  boolean has(String keyword) {
    return children.containsKey(keyword) || assertions.has(keyword);
  }

  /** A keyword's single subschema, or {@link #ANYTHING} if the keyword is absent. */
  Rule one(String keyword) {
    return named(keyword).getOrDefault("0", ANYTHING);
  }

  Collection<Rule> all(String keyword) {
    return named(keyword).values();
  }

  Map<String, Rule> named(String keyword) {
    return children.getOrDefault(keyword, Map.of());
  }

  /** The {@code $ref} and {@code allOf} rules, which a value must also satisfy. */
  List<Rule> conjuncts() {
    List<Rule> conjuncts = new ArrayList<>(all("$ref"));
    conjuncts.addAll(all("allOf"));
    return conjuncts;
  }

  Rule item(int index) {
    return named("prefixItems").getOrDefault(Integer.toString(index), one("items"));
  }

  Regex regex(String pattern) {
    return requireNonNull(patterns.get(pattern));
  }

  /**
   * The rules for a property. A pattern that can't be run is assumed to match only if {@code
   * inDoubt} is true.
   */
  List<Rule> property(String name, boolean inDoubt, Budget budget) {
    List<Rule> rules = new ArrayList<>();
    Rule declared = named("properties").get(name);
    boolean additional = declared == null;
    if (declared != null) {
      rules.add(declared);
    }
    budget.spend(1L + named("patternProperties").size());
    for (Map.Entry<String, Rule> entry : named("patternProperties").entrySet()) {
      Regex regex = regex(entry.getKey());
      if (regex.isRunnable() ? regex.find(name, budget) : inDoubt) {
        rules.add(entry.getValue());
        additional &= !regex.isRunnable();
      } else if (!regex.isRunnable()) {
        additional = false;
      }
    }
    if (additional) {
      rules.add(one("additionalProperties"));
    }
    return rules;
  }

  /** The values listed by {@code const} or {@code enum}, if the rule has either. */
  Optional<List<JsonNode>> values() {
    if (assertions.has("const")) {
      return Optional.of(List.of(assertions.path("const")));
    }
    return Optional.ofNullable(assertions.get("enum")).map(values -> values.valueStream().toList());
  }

  List<String> required() {
    return assertions.path("required").valueStream().map(JsonNode::asText).toList();
  }

  Optional<BigDecimal> number(String keyword) {
    return Optional.ofNullable(assertions.get(keyword)).map(JsonNode::decimalValue);
  }

  boolean allowsAnything() {
    return kinds.size() == Kind.values().length && assertions.isEmpty() && children.isEmpty();
  }
}
