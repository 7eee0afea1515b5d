package io.barnabas.schema.json;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.limit.Budget;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/** Compares rules structurally, without interpreting their keywords. */
final class RuleEquality {
  private static final Comparator<JsonNode> BY_VALUE =
      (a, b) ->
          a.isNumber() && b.isNumber()
              ? a.decimalValue().compareTo(b.decimalValue())
              : a.equals(b) ? 0 : 1;

  private record Pair(Rule left, Rule right) {}

  private final Map<Pair, Boolean> known = new HashMap<>();
  private final Budget budget;

  RuleEquality(Budget budget) {
    this.budget = budget;
  }

  boolean same(Rule left, Rule right) {
    Pair first = new Pair(left, right);
    Set<Pair> seen = new HashSet<>(Set.of(first));
    Queue<Pair> open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      Pair pair = open.remove();
      Boolean outcome = known.get(pair);
      budget.spend(outcome == null ? 5L + 4L * pair.left().weight : 1);
      if (outcome == null ? !alike(pair.left(), pair.right()) : !outcome) {
        if (seen.size() > 1) {
          known.put(first, false);
        }
        return false;
      }
      if (outcome == null) {
        pair.left()
            .children
            .forEach(
                (keyword, children) ->
                    children.forEach(
                        (key, child) -> {
                          Pair next =
                              new Pair(child, requireNonNull(pair.right().named(keyword).get(key)));
                          if (seen.add(next)) {
                            open.add(next);
                          }
                        }));
      }
    }
    seen.forEach(pair -> known.put(pair, true));
    return true;
  }

  /** Whether each of these keywords is equal in both rules, or absent from both. */
  boolean sameIn(Rule left, Rule right, String... keywords) {
    return Arrays.stream(keywords)
        .allMatch(
            keyword ->
                left.has(keyword) == right.has(keyword)
                    && same(left.one(keyword), right.one(keyword))
                    && left.assertions.path(keyword).equals(right.assertions.path(keyword)));
  }

  private static boolean alike(Rule left, Rule right) {
    return left.kinds.equals(right.kinds)
        && left.assertions.equals(BY_VALUE, right.assertions)
        && left.children.keySet().equals(right.children.keySet())
        && left.children.keySet().stream()
            .allMatch(
                keyword -> left.named(keyword).keySet().equals(right.named(keyword).keySet()));
  }
}
