package io.barnabas.console.sql;

import io.barnabas.console.web.BadRequestException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Has a row for each group of messages that have something in common. */
final class Grouping implements Result {
  private static final int MAX_GROUPS = 10_000;

  private final Query query;
  private final Shown cells;
  private final ResultSize size = new ResultSize();
  private final List<Expression> by;
  private final List<Expression.Aggregate> aggregates;
  private final Map<List<@Nullable Object>, Map<Expression, Accumulator>> groups =
      new LinkedHashMap<>();

  Grouping(Query query, List<Expression> by, Shown cells) {
    this.cells = cells;
    this.query = query;
    this.by = by;
    this.aggregates =
        query
            .outputs()
            .flatMap(Expression::withParts)
            .filter(Expression.Aggregate.class::isInstance)
            .map(Expression.Aggregate.class::cast)
            .distinct()
            .toList();
    if (by.isEmpty()) {
      groups.put(List.of(), newGroup()); // of no messages at all there are still none
    }
  }

  private Map<Expression, Accumulator> newGroup() {
    Map<Expression, Accumulator> group = new HashMap<>();
    aggregates.forEach(aggregate -> group.put(aggregate, new Accumulator(aggregate)));
    return group;
  }

  @Override
  public void add(MessageRow message) {
    List<@Nullable Object> common = new ArrayList<>();
    by.forEach(value -> common.add(Evaluation.of(value, message)));
    Map<Expression, Accumulator> group =
        groups.computeIfAbsent(
            common,
            _ -> {
              size.add(ResultSize.of(common) + ResultSize.of(aggregates));
              return newGroup();
            });
    if (groups.size() > MAX_GROUPS) {
      throw new BadRequestException(
          "there are more than 10,000 groups; narrow them down with where");
    }
    for (Expression.Aggregate aggregate : aggregates) {
      Expression value = aggregate.value();
      Accumulator accumulator = group.get(aggregate);
      if (accumulator != null) {
        long before = accumulator.heldBytes();
        accumulator.add(
            value == null ? true : Evaluation.preferringNumber(value, message), message.caveats());
        size.add(accumulator.heldBytes() - before);
      }
    }
  }

  @Override
  public List<List<@Nullable Object>> rows(QueryWarnings caveats) {
    List<Query.Order> orders =
        query.orders().isEmpty()
            ? by.stream().map(value -> new Query.Order(value, false)).toList()
            : query.orders();
    Sorting sorting =
        new Sorting(orders, Objects.requireNonNullElse(query.limit(), MAX_GROUPS), cells);
    Set<List<@Nullable Object>> distinct = new HashSet<>();
    groups.forEach(
        (common, group) -> {
          Map<Expression, @Nullable Object> known = new HashMap<>();
          for (int i = 0; i < by.size(); i++) {
            known.put(by.get(i), common.get(i));
          }
          group.forEach((aggregate, accumulator) -> known.put(aggregate, accumulator.result()));
          Row row = new GroupRow(known, caveats);
          if (Evaluation.holds(query.having(), row)
              && (!query.isDistinct() || distinct.add(itemsOf(row)))) {
            sorting.add(row, query.items());
          }
        });
    return sorting.rows();
  }

  private List<@Nullable Object> itemsOf(Row row) {
    List<@Nullable Object> values = new ArrayList<>();
    query.items().forEach(item -> values.add(Evaluation.of(item.value(), row)));
    return values;
  }

  private record GroupRow(Map<Expression, @Nullable Object> known, QueryWarnings caveats)
      implements Row {
    @Override
    public boolean knows(Expression expression) {
      return known.containsKey(expression);
    }

    @Override
    public @Nullable Object valueOf(Expression expression) {
      return known.get(expression);
    }
  }

  @Override
  public boolean isTruncated() {
    return false;
  }

  /** Every message counts. */
  @Override
  public boolean isComplete(long newestLeftMs) {
    return false;
  }
}
