package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.limit.Budget;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Proves that no value of a case is valid for a rule, as {@code oneOf} and {@code not} need. */
final class Disjointness {
  /** How many levels deep to search for a property or item that distinguishes alternatives. */
  private static final int LEVELS = 2;

  private final JsonComparison comparison;
  private final Budget budget;

  Disjointness(JsonComparison comparison) {
    this.comparison = comparison;
    budget = comparison.budget;
  }

  boolean excludes(Case written, Rule rule) {
    if (excludesPlainly(written, rule)) {
      return true;
    }
    budget.enter();
    boolean excludes =
        written.excluded().stream().anyMatch(excluded -> comparison.sameness.same(excluded, rule))
            || (rule.has("not") && comparison.check(rule.one("not"), written).isEmpty())
            || isWithinExcluded(written, rule);
    budget.leave();
    return excludes;
  }

  private boolean isWithinExcluded(Case written, Rule rule) {
    for (Rule excluded : written.excluded()) {
      if (comparison.accepts(excluded, rule)) {
        return true;
      }
    }
    return false;
  }

  /**
   * A simpler proof that uses only types, enumerated values, bounds, and required properties and
   * items.
   */
  boolean excludesPlainly(Case written, Rule rule) {
    return excludes(written, rule, LEVELS);
  }

  private boolean excludes(Case written, Rule rule, int levels) {
    budget.spend(1);
    if (!rule.kinds.contains(written.kind())) {
      return true;
    }
    budget.enter();
    budget.spend((long) rule.weight + written.weight());
    boolean excludes =
        byValues(written, rule)
            || Bounds.areApart(rule, written)
            || (written.kind() == Kind.OBJECT && levels > 0 && byProperties(written, rule, levels))
            || (written.kind() == Kind.ARRAY && levels > 0 && byItems(written, rule, levels))
            || any(written, rule.conjuncts(), levels)
            || all(written, rule.all("anyOf"), levels)
            || all(written, rule.all("oneOf"), levels);
    budget.leave();
    return excludes;
  }

  private boolean any(Case written, List<Rule> rules, int levels) {
    for (Rule rule : rules) {
      if (excludes(written, rule, levels)) {
        return true;
      }
    }
    return false;
  }

  private boolean all(Case written, Collection<Rule> branches, int levels) {
    for (Rule branch : branches) {
      if (!excludes(written, branch, levels)) {
        return false;
      }
    }
    return !branches.isEmpty();
  }

  private boolean byValues(Case written, Rule rule) {
    Optional<List<JsonNode>> values = written.values();
    if (values.isPresent()) {
      return values.get().stream().allMatch(value -> comparison.isKnown(rule, value, false));
    }
    return rule.values()
        .filter(
            listed ->
                listed.stream()
                    .noneMatch(
                        value ->
                            Kind.of(value) == written.kind()
                                && comparison.mayWrite(written, value)))
        .isPresent();
  }

  /**
   * Looks for a required property whose two schemas are disjoint. Any common value would need that
   * property to satisfy both.
   */
  private boolean byProperties(Case written, Rule rule, int levels) {
    Set<String> names = written.required();
    names.addAll(rule.required());
    for (String name : names) {
      if (areApart(written.property(name, budget), rule.property(name, false, budget), levels)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Looks for an item required by {@code minItems} whose two schemas are disjoint. The first item
   * after {@code prefixItems} represents all later items.
   */
  private boolean byItems(Case written, Rule rule, int levels) {
    int least = Math.max(written.atLeast("minItems"), rule.assertions.path("minItems").asInt(0));
    return IntStream.range(0, Math.min(least, rule.all("prefixItems").size() + 1))
        .anyMatch(
            i ->
                areApart(
                    written.rules().stream().map(it -> it.item(i)).toList(),
                    List.of(rule.item(i)),
                    levels));
  }

  private boolean areApart(List<Rule> written, List<Rule> theirs, int levels) {
    return Case.of(written, budget).stream().allMatch(value -> any(value, theirs, levels - 1));
  }
}
