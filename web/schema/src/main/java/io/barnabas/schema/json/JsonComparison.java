package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.limit.Budget;
import io.barnabas.schema.limit.Reasons;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Proves that every value of a writer's schema is valid for a reader's schema, and reports anything
 * unproven as incompatible. The writer is split into {@link Case}s, each of which must satisfy
 * every keyword of the reader. As the only exception, an object may match several alternatives of a
 * {@code oneOf}.
 */
public final class JsonComparison {
  private static final int STEPS_PER_GOAL = 100;
  private static final int STEPS_PER_VALIDATION = 10;

  /** Each level takes kilobytes of stack, and the most in code from the JVM's C1 compiler. */
  private static final int MAX_DEPTH = 160;

  private record Goal(Rule reader, List<Rule> writer) {}

  final Budget budget = new Budget(10_000_000, MAX_DEPTH);
  final RuleEquality sameness = new RuleEquality(budget);
  private final Disjointness disjointness = new Disjointness(this);
  private final Map<Goal, List<String>> outcomes = new HashMap<>();

  /** The goals that are proven or assumed, oldest first. */
  private final List<Goal> trail = new ArrayList<>();

  private JsonComparison() {}

  public static List<String> whyCannotRead(Rule reader, Rule writer) {
    try {
      return new JsonComparison().check(reader, List.of(writer));
    } catch (Budget.Exceeded e) {
      Reasons reasons = new Reasons();
      reasons.gaveUp(e);
      return reasons.list();
    }
  }

  /**
   * Why the reader may reject a value that satisfies all of the writer's rules. A goal that recurs
   * within its own proof concerns a smaller value, so it is assumed to hold. If the goal then
   * fails, the results based on that assumption are discarded.
   */
  List<String> check(Rule reader, List<Rule> writer) {
    budget.spend(1L + writer.size());
    if (reader.allowsAnything()) {
      return List.of();
    }
    Goal goal =
        new Goal(
            reader, writer.stream().filter(rule -> !rule.allowsAnything()).distinct().toList());
    List<String> known = outcomes.putIfAbsent(goal, List.of());
    if (known != null) {
      return known;
    }
    budget.spend(STEPS_PER_GOAL);
    int mark = trail.size();
    trail.add(goal);
    List<String> why = prove(goal);
    if (!why.isEmpty()) {
      budget.spend(why.stream().mapToInt(String::length).sum() / 4);
      while (trail.size() > mark) {
        outcomes.remove(trail.removeLast());
      }
      outcomes.put(goal, why);
    }
    return why;
  }

  boolean accepts(Rule reader, Rule writer) {
    return check(reader, List.of(writer)).isEmpty();
  }

  private List<String> prove(Goal goal) {
    for (Rule rule : goal.writer()) {
      if (sameness.same(goal.reader(), rule)) {
        return List.of();
      }
    }
    Reasons reasons = new Reasons();
    for (Case written : Case.of(goal.writer(), budget)) {
      reasons.addAll(check(goal.reader(), written));
      if (reasons.isFull()) {
        break;
      }
    }
    return reasons.list();
  }

  List<String> check(Rule reader, Case written) {
    if (written.rules().stream().anyMatch(rule -> sameness.same(reader, rule))) {
      return List.of();
    }
    budget.enter();
    budget.spend((long) reader.weight * written.rules().size() + reader.weight + written.weight());
    Reasons reasons = new Reasons();
    Optional<List<JsonNode>> values = written.values();

    if (values.isPresent()) {
      checkValues(reader, written, values.get(), reasons);
    } else if (!reader.kinds.contains(written.kind())) {
      reasons.add(
          reader.location,
          "the reader does not allow the writer's type " + written.kind().typeName());
    } else if (reader.values().isPresent()) {
      reasons.add(
          reader.location,
          "the reader allows only listed values, the writer any " + written.kind().typeName());
    } else {
      checkKeywords(reader, written, reasons);
    }
    budget.leave();
    return reasons.list();
  }

  private void checkValues(Rule reader, Case written, List<JsonNode> values, Reasons reasons) {
    // Use a set for a plain enum, because the validator would scan the whole list for each value.
    boolean onlyLists =
        reader.children.isEmpty()
            && reader.assertions.size() == 1
            && reader.kinds.contains(written.kind());
    Set<String> listed =
        onlyLists
            ? reader.values().orElse(List.of()).stream()
                .map(JsonNode::toString)
                .collect(Collectors.toSet())
            : Set.of();
    for (JsonNode value : values) {
      if (!reasons.isFull()
          && !listed.contains(value.toString())
          && !isKnown(reader, value, true)
          && mayWrite(written, value)) {
        reasons.add(reader.location, "the reader does not allow the writer's value " + value);
      }
    }
  }

  boolean mayWrite(Case written, JsonNode value) {
    return written.rules().stream().noneMatch(rule -> isKnown(rule, value, false));
  }

  /** Whether a value is certainly valid, or certainly invalid. */
  boolean isKnown(Rule rule, JsonNode value, boolean valid) {
    budget.spend(STEPS_PER_VALIDATION);
    try {
      return JsonValidation.errors(rule, value, budget).isEmpty() == valid;
    } catch (Regex.NotRunnable e) {
      return false;
    }
  }

  private void checkKeywords(Rule reader, Case written, Reasons reasons) {
    switch (written.kind()) {
      case INTEGER, FRACTION -> Bounds.checkNumber(reader, written, reasons, budget);
      case STRING -> Bounds.checkString(reader, written, reasons);
      case ARRAY -> new Containers(this, reader, written, reasons).checkArray();
      case OBJECT -> new Containers(this, reader, written, reasons).checkObject();
      case NULL, BOOLEAN -> throw new AssertionError("these have listed values");
    }
    for (Rule conjunct : reader.conjuncts()) {
      reasons.addAll(check(conjunct, written));
    }
    checkAlternatives(reader, "anyOf", written, reasons);
    checkAlternatives(reader, "oneOf", written, reasons);
    if (reader.has("not") && !disjointness.excludes(written, reader.one("not"))) {
      reasons.add(
          reader.location + "/not", "the writer is not known to avoid what the reader forbids");
    }
    if (reader.has("if")) {
      checkBranch(reader, "then", written, reasons);
      checkBranch(reader, "else", written, reasons);
    }
  }

  private void checkAlternatives(Rule reader, String keyword, Case written, Reasons reasons) {
    if (!reader.has(keyword)) {
      return;
    }
    List<Rule> candidates =
        reader.all(keyword).stream()
            .filter(branch -> !disjointness.excludesPlainly(written, branch))
            .toList();
    List<String> nearest = List.of();
    for (Rule branch : candidates) {
      List<String> why = check(branch, written);
      if (why.isEmpty()) {
        // Skip the exclusivity check for objects. Topics with several event types use a oneOf of
        // open objects, which can never be proven disjoint.
        if (keyword.equals("oneOf") && written.kind() != Kind.OBJECT && !impliesObject(branch)) {
          checkOnly(branch, candidates, written, reasons);
        }
        return;
      }
      nearest = nearest.isEmpty() || why.size() < nearest.size() ? why : nearest;
    }
    if (candidates.size() != 1) {
      reasons.add(
          reader.location + "/" + keyword,
          "no alternative of the reader takes every "
              + written.kind().typeName()
              + " of the writer");
    }
    reasons.addAll(nearest);
  }

  /**
   * Treats a schema with {@code properties} as an object, because authors often omit the type
   * there.
   */
  private static boolean impliesObject(Rule rule) {
    return rule.kinds.size() == Kind.values().length
        && (rule.has("properties") || (rule.has("$ref") && impliesObject(rule.one("$ref"))));
  }

  private void checkOnly(Rule branch, List<Rule> candidates, Case written, Reasons reasons) {
    for (Rule other : candidates) {
      if (!other.equals(branch) && !disjointness.excludes(written, other)) {
        reasons.add(
            other.location,
            "a value of the writer may match both this and "
                + branch.location
                + ", which oneOf forbids");
      }
    }
  }

  private void checkBranch(Rule reader, String keyword, Case written, Reasons reasons) {
    Rule condition = reader.one("if");
    boolean neverTaken =
        keyword.equals("then")
            ? disjointness.excludes(written, condition)
            : check(condition, written).isEmpty();
    if (!reader.has(keyword) || neverTaken) {
      return;
    }
    for (Rule rule : written.rules()) {
      if (sameness.sameIn(reader, rule, "if") && accepts(reader.one(keyword), rule.one(keyword))) {
        return;
      }
    }
    reasons.addAll(check(reader.one(keyword), written));
  }
}
