package io.barnabas.schema.json;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.path.NodePath;
import io.barnabas.schema.limit.Budget;
import io.barnabas.schema.limit.Limits;
import io.barnabas.schema.limit.Reasons;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** One run of the library's validator, on a budget. */
public final class JsonValidation extends ExecutionContext {
  /** At this depth, a third of a thread's stack stays free even while the largest pattern runs. */
  private static final int MAX_DEPTH = 256;

  private static final long STEPS = 1_000_000;
  private static final long STEPS_PER_VALUE = 100;
  private static final long MAX_STEPS = 10_000_000;
  private static final int MAX_ANNOTATED = 50_000;
  private static final ExecutionConfig CONFIG =
      ExecutionConfig.builder().locale(Locale.ENGLISH).build();

  /**
   * Makes the current run available to pattern matching, to which the library passes no context.
   */
  private static final ScopedValue<JsonValidation> CURRENT = ScopedValue.newInstance();

  private final Budget budget;
  private final Map<String, Regex> patterns = new HashMap<>();
  private final Set<Rule> applied = new HashSet<>();
  private int annotated;

  private JsonValidation(Budget budget) {
    super(CONFIG);
    this.budget = budget;
  }

  public static List<String> violations(Rule rule, JsonNode data) {
    Reasons reasons = new Reasons();
    try {
      long size = weigh(data, new Budget(Long.MAX_VALUE, Limits.MAX_JSON_DEPTH));
      if (!Assertions.isTame(data)) {
        return List.of(
            "The data has a number that is not finite, or exceeds " + Assertions.NUMBER_LIMIT);
      }
      for (Error error :
          errors(
              rule,
              data,
              new Budget(Math.min(MAX_STEPS, STEPS + STEPS_PER_VALUE * size), MAX_DEPTH))) {
        reasons.add(error.getInstanceLocation().toString(), error.getMessage());
      }
    } catch (Budget.Exceeded e) {
      reasons.add("The data cannot be validated: that " + e.getMessage());
    } catch (Regex.NotRunnable e) {
      reasons.add("The data cannot be validated: " + e.getMessage());
    }
    return reasons.list();
  }

  /** Throws {@link Budget.Exceeded} and {@link Regex.NotRunnable}. */
  static List<Error> errors(Rule rule, JsonNode data, Budget budget) {
    JsonValidation run = new JsonValidation(budget);
    ScopedValue.where(CURRENT, run).run(() -> RuleKeyword.entry(rule).validate(run, data));
    return run.getErrors();
  }

  static boolean matches(String pattern, String text) {
    JsonValidation run = CURRENT.get();
    return requireNonNull(run.patterns.get(pattern)).find(text, run.budget);
  }

  void enter(Rule rule, JsonNode value, NodePath at) {
    budget.enter();
    if (!rule.patterns.isEmpty() && applied.add(rule)) {
      patterns.putAll(rule.patterns);
    }
    boolean readsAll = rule.has("uniqueItems") || rule.has("enum") || rule.has("const");
    budget.spend(rule.weight + (readsAll ? weigh(value, budget) : shallowWeight(value)));
    if (value.isContainerNode()
        && (isUnevaluatedPropertiesPresent() || isUnevaluatedItemsPresent())) {
      // For these keywords, the library keeps all annotations until the run ends, and searches each
      // value's annotations.
      budget.limit(
          ++annotated, MAX_ANNOTATED, "subschemas under unevaluatedProperties or unevaluatedItems");
      budget.spend(getAnnotations().asMap().getOrDefault(at, List.of()).size());
    }
    if (value.isNumber()) {
      rule.number("multipleOf")
          .ifPresent(divisor -> budget.spend(Bounds.divisionSteps(value.decimalValue(), divisor)));
    }
    if (rule.has("uniqueItems")) {
      // Charge for hash collisions, because colliding items are compared with each other.
      Map<Integer, Integer> hashes = new HashMap<>();
      value.forEach(item -> budget.spend(hashes.merge(item.hashCode(), 1, Integer::sum) / 4));
    }
  }

  void leave() {
    budget.leave();
  }

  private static long weigh(JsonNode value, Budget depth) {
    depth.enter();
    long weight = 1 + shallowWeight(value);
    for (JsonNode part : value) {
      weight += weigh(part, depth);
    }
    depth.leave();
    return weight;
  }

  private static long shallowWeight(JsonNode value) {
    if (value.isBigDecimal()) {
      return value.decimalValue().precision();
    }
    return value.isTextual() ? value.asText().length() / 32 : value.size();
  }

  /** Drops the errors beyond the reporting limit, because nested alternatives multiply them. */
  @Override
  public void evaluationPathRemoveLast() {
    super.evaluationPathRemoveLast();
    List<Error> errors = getErrors();
    if (errors.size() > Reasons.MAX + 1) {
      errors.subList(Reasons.MAX + 1, errors.size()).clear();
    }
  }

  @Override
  public void addError(Error error) {
    budget.spend(1);
    if (getErrors().size() <= Reasons.MAX) {
      super.addError(error);
    }
  }
}
