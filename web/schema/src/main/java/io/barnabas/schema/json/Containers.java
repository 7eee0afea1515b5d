package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.barnabas.schema.limit.Reasons;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Compares a reader's keywords for arrays and objects with a case of the writer. */
record Containers(JsonComparison comparison, Rule reader, Case written, Reasons reasons) {
  private static final Rule ANY_STRING = anyString();

  private static Rule anyString() {
    Rule rule = new Rule("#");
    rule.kinds.retainAll(Set.of(Kind.STRING));
    return rule;
  }

  void checkArray() {
    int most = written.atMost("maxItems");
    int prefix = reader.all("prefixItems").size();
    for (Rule rule : written.rules()) {
      prefix = Math.max(prefix, rule.all("prefixItems").size());
      most =
          rule.one("items").kinds.isEmpty() ? Math.min(most, rule.all("prefixItems").size()) : most;
    }
    Bounds.checkSize(reader, "Items", written.atLeast("minItems"), most, reasons);
    if (isUnique(reader) && most > 1 && written.rules().stream().noneMatch(Containers::isUnique)) {
      Bounds.stricter(reader, "uniqueItems", reasons);
    }
    // The first item after the longest prefixItems represents all later items.
    for (int i = 0; i <= prefix && i < most; i++) {
      int index = i;
      checkPart(
          reader.item(i),
          written.rules().stream().map(rule -> rule.item(index)).toList(),
          i < prefix ? "item " + i : "further items");
    }
    if (reader.has("contains")
        && written.rules().stream()
            .noneMatch(
                rule ->
                    comparison.sameness.sameIn(
                        reader, rule, "contains", "minContains", "maxContains"))) {
      reasons.add(
          reader.location + "/contains",
          "this keyword differs in the writer, and a change to it cannot be compared");
    }
    checkUnevaluated("unevaluatedItems");
  }

  private static boolean isUnique(Rule rule) {
    return rule.assertions.path("uniqueItems").booleanValue();
  }

  void checkObject() {
    Set<String> required = written.required();
    Bounds.checkSize(
        reader,
        "Properties",
        Math.max(required.size(), written.atLeast("minProperties")),
        mostProperties(),
        reasons);
    for (String name : reader.required()) {
      if (!required.contains(name)) {
        reasons.add(
            reader.location,
            "the reader requires the property \"" + name + "\", and the writer may omit it");
      }
    }
    Set<String> names = new LinkedHashSet<>(reader.named("properties").keySet());
    written.rules().forEach(rule -> names.addAll(rule.named("properties").keySet()));
    for (String name : names) {
      for (Rule rule : reader.property(name, true, comparison.budget)) {
        checkPart(rule, written.property(name, comparison.budget), "the property \"" + name + "\"");
      }
    }
    reader.named("patternProperties").forEach(this::checkPattern);
    checkUndeclared(
        reader.one("additionalProperties"),
        reader.named("patternProperties").keySet(),
        "additional properties");
    checkNames();
    checkDependencies(required);
    checkUnevaluated("unevaluatedProperties");
  }

  /**
   * Compares one property or item, with specific messages for the typical failures of open and
   * closed content models.
   */
  private void checkPart(Rule rule, List<Rule> writer, String part) {
    List<String> why = comparison.check(rule, writer);
    if (why.isEmpty()) {
      return;
    }
    if (rule.kinds.isEmpty()) {
      reasons.add(
          rule.location,
          "the writer allows " + part + ", and the reader's content model is closed");
    } else if (writer.stream().allMatch(Rule::allowsAnything)) {
      reasons.add(
          rule.location,
          "the reader restricts "
              + part
              + ", for which the writer's open content model allows any value");
    } else {
      reasons.addAll(why);
    }
  }

  private void checkPattern(String pattern, Rule rule) {
    List<Rule> same =
        written.rules().stream()
            .map(own -> own.named("patternProperties").get(pattern))
            .filter(Objects::nonNull)
            .toList();
    if (same.isEmpty()) {
      checkUndeclared(rule, Set.of(), "properties that match " + pattern);
    } else {
      reasons.addAll(comparison.check(rule, same));
    }
  }

  /**
   * Checks the properties that neither schema declares, except those that match a pattern in {@code
   * handled}.
   */
  private void checkUndeclared(Rule rule, Set<String> handled, String part) {
    List<Rule> sources = List.of(Rule.ANYTHING);
    for (Rule own : written.rules()) {
      List<Rule> candidates = new ArrayList<>(List.of(own.one("additionalProperties")));
      own.named("patternProperties")
          .forEach(
              (pattern, child) -> {
                if (!handled.contains(pattern)) {
                  candidates.add(child);
                }
              });
      if (acceptsAll(rule, candidates)) {
        return;
      }
      sources = candidates.getFirst().allowsAnything() ? sources : candidates;
    }
    sources.forEach(source -> checkPart(rule, List.of(source), part));
  }

  private boolean acceptsAll(Rule rule, List<Rule> sources) {
    for (Rule source : sources) {
      if (!comparison.accepts(rule, source)) {
        return false;
      }
    }
    return true;
  }

  private Stream<Rule> closedRules() {
    return written.rules().stream()
        .filter(
            rule ->
                rule.one("additionalProperties").kinds.isEmpty() && !rule.has("patternProperties"));
  }

  private int mostProperties() {
    return closedRules()
        .map(rule -> rule.named("properties").size())
        .reduce(written.atMost("maxProperties"), Math::min);
  }

  private void checkNames() {
    if (!reader.has("propertyNames")) {
      return;
    }
    Rule names = reader.one("propertyNames");
    if (closedRules()
        .noneMatch(
            rule ->
                rule.named("properties").keySet().stream()
                    .allMatch(name -> comparison.isKnown(names, TextNode.valueOf(name), true)))) {
      List<Rule> own =
          Stream.concat(
                  Stream.of(ANY_STRING),
                  written.rules().stream().map(rule -> rule.one("propertyNames")))
              .toList();
      reasons.addAll(comparison.check(names, own));
    }
  }

  private void checkDependencies(Set<String> required) {
    for (Map.Entry<String, JsonNode> dependency :
        reader.assertions.path("dependentRequired").properties()) {
      String name = dependency.getKey();
      Set<String> implied = new HashSet<>(Set.of(name));
      written
          .rules()
          .forEach(
              rule ->
                  rule.assertions
                      .path("dependentRequired")
                      .path(name)
                      .forEach(other -> implied.add(other.asText())));
      boolean forbidden = written.forbids(name, comparison.budget);
      for (JsonNode other : dependency.getValue()) {
        if (!forbidden && !required.contains(other.asText()) && !implied.contains(other.asText())) {
          reasons.add(
              reader.location,
              "the reader requires the property "
                  + other
                  + " beside \""
                  + name
                  + "\", and the writer may omit it");
        }
      }
    }
    reader
        .named("dependentSchemas")
        .forEach(
            (name, rule) -> {
              List<Rule> own =
                  written.rules().stream()
                      .map(other -> other.named("dependentSchemas").get(name))
                      .filter(Objects::nonNull)
                      .toList();
              if (!written.forbids(name, comparison.budget)
                  && !comparison.check(rule, own).isEmpty()) {
                reasons.addAll(comparison.check(rule, written));
              }
            });
  }

  private void checkUnevaluated(String keyword) {
    if (!reader.one(keyword).allowsAnything()) {
      reasons.add(
          reader.location + "/" + keyword,
          "a change cannot be compared where this keyword is combined with $ref, allOf or the like");
    }
  }
}
