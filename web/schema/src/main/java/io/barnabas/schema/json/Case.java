package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.barnabas.schema.limit.Budget;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One class of values that a writer may produce. It may include values that the writer forbids, but
 * omits none, so a reader that accepts every case accepts all of the writer's values.
 *
 * @param rules the rules that the values satisfy, including conjuncts and the chosen alternatives
 * @param excluded the rules that the values do not satisfy
 */
record Case(Kind kind, List<Rule> rules, List<Rule> excluded) {
  private static final int MAX_CASES = 5000;

  /** A partial case, with the alternatives chosen so far. */
  private record Choice(Set<Kind> kinds, List<Rule> rules, List<Rule> excluded) {}

  /** Splits the values that satisfy all of these rules into cases. */
  static List<Case> of(List<Rule> rules, Budget budget) {
    List<Choice> choices = List.of(new Choice(EnumSet.allOf(Kind.class), List.of(), List.of()));
    for (Rule rule : rules) {
      choices = apply(choices, rule, budget);
    }
    List<Case> cases = new ArrayList<>();
    for (Choice choice : choices) {
      choice.kinds().forEach(kind -> cases.add(new Case(kind, choice.rules(), choice.excluded())));
    }
    return cases;
  }

  private static List<Choice> apply(List<Choice> before, Rule rule, Budget budget) {
    budget.enter();
    List<Choice> choices = new ArrayList<>();
    for (Choice choice : before) {
      budget.spend(rule.weight + choice.rules().size() + choice.excluded().size());
      Set<Kind> kinds = EnumSet.copyOf(choice.kinds());
      kinds.retainAll(rule.kinds);
      if (!kinds.isEmpty()) {
        choices.add(
            new Choice(
                kinds,
                concat(choice.rules(), List.of(rule)),
                concat(choice.excluded(), rule.all("not"))));
      }
    }
    if (!choices.isEmpty()) {
      for (Rule conjunct : rule.conjuncts()) {
        choices = apply(choices, conjunct, budget);
      }
      choices = branch(branch(choices, rule, "anyOf", budget), rule, "oneOf", budget);
    }
    budget.leave();
    return choices;
  }

  private static List<Choice> branch(
      List<Choice> before, Rule rule, String keyword, Budget budget) {
    if (!rule.has(keyword)) {
      return before;
    }
    List<Choice> choices = new ArrayList<>();
    List<Rule> branches = List.copyOf(rule.all(keyword));
    for (int i = 0; i < branches.size(); i++) {
      List<Rule> others =
          keyword.equals("oneOf")
              ? concat(branches.subList(0, i), branches.subList(i + 1, branches.size()))
              : List.of();
      budget.spend(others.size());
      for (Choice choice : apply(before, branches.get(i), budget)) {
        budget.spend(1L + choice.excluded().size() + others.size());
        choices.add(new Choice(choice.kinds(), choice.rules(), concat(choice.excluded(), others)));
      }
      budget.limit(choices.size(), MAX_CASES, "combinations of anyOf and oneOf");
    }
    return choices;
  }

  private static List<Rule> concat(List<Rule> first, Collection<Rule> second) {
    return second.isEmpty() ? first : Stream.concat(first.stream(), second.stream()).toList();
  }

  /** All values of this case, if they can be enumerated. */
  Optional<List<JsonNode>> values() {
    Optional<List<JsonNode>> listed =
        rules.stream()
            .flatMap(rule -> rule.values().stream())
            .min(Comparator.comparingInt(List::size));
    if (listed.isPresent()) {
      return Optional.of(listed.get().stream().filter(value -> Kind.of(value) == kind).toList());
    }
    return switch (kind) {
      case NULL -> Optional.of(List.of(NullNode.instance));
      case BOOLEAN -> Optional.of(List.of(BooleanNode.TRUE, BooleanNode.FALSE));
      case INTEGER, FRACTION, STRING, ARRAY, OBJECT -> Optional.empty();
    };
  }

  Stream<BigDecimal> numbers(String keyword) {
    return rules.stream().flatMap(rule -> rule.number(keyword).stream());
  }

  int atLeast(String keyword) {
    return numbers(keyword).mapToInt(BigDecimal::intValue).max().orElse(0);
  }

  int atMost(String keyword) {
    return numbers(keyword).mapToInt(BigDecimal::intValue).min().orElse(Integer.MAX_VALUE);
  }

  Set<String> required() {
    Set<String> names = new LinkedHashSet<>();
    rules.forEach(rule -> names.addAll(rule.required()));
    return names;
  }

  /** The rules that certainly hold for a property. */
  List<Rule> property(String name, Budget budget) {
    return rules.stream().flatMap(rule -> rule.property(name, false, budget).stream()).toList();
  }

  boolean forbids(String name, Budget budget) {
    return property(name, budget).stream().anyMatch(rule -> rule.kinds.isEmpty());
  }

  int weight() {
    return rules.stream().mapToInt(rule -> rule.weight).sum();
  }
}
