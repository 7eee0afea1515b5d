package io.barnabas.console.sql;

import io.barnabas.console.web.BadRequestException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Has a row for each group of messages that have something in common. */
final class Grouping implements Result {
  private static final int MAX_GROUPS = 10_000;

  private final Query query;
  private final ResultSize size = new ResultSize();
  private final List<Expression> by;
  private final List<Expression.Aggregate> aggregates;
  private final Map<List<@Nullable Object>, Map<Expression, Accumulator>> groups =
      new LinkedHashMap<>();

  Grouping(Query query, List<Expression> by) {
    this.query = query;
    this.by = by;
    this.aggregates =
        Stream.concat(
                query.items().stream().map(Query.Item::value),
                query.orders().stream().map(Query.Order::by))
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
    aggregates.forEach(aggregate -> group.put(aggregate, new Accumulator(aggregate.function())));
    return group;
  }

  @Override
  public void add(MessageRow message) {
    List<@Nullable Object> common = new ArrayList<>();
    by.forEach(value -> common.add(Shown.cut(Evaluation.of(value, message))));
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
        accumulator.add(value == null ? true : Shown.cut(Evaluation.of(value, message)));
        size.add(accumulator.heldBytes() - before);
      }
    }
  }

  @Override
  public List<List<@Nullable Object>> rows() {
    List<Query.Order> orders =
        query.orders().isEmpty()
            ? by.stream().map(value -> new Query.Order(value, false)).toList()
            : query.orders();
    Sorting sorting = new Sorting(orders, query.limit());
    groups.forEach(
        (common, group) -> {
          Map<Expression, @Nullable Object> known = new HashMap<>();
          for (int i = 0; i < by.size(); i++) {
            known.put(by.get(i), common.get(i));
          }
          group.forEach((aggregate, accumulator) -> known.put(aggregate, accumulator.result()));
          sorting.add(new GroupRow(known), query.items());
        });
    return sorting.rows();
  }

  private record GroupRow(Map<Expression, @Nullable Object> known) implements Row {
    @Override
    public boolean knows(Expression expression) {
      return known.containsKey(expression);
    }

    @Override
    public @Nullable Object valueOf(Expression expression) {
      return known.get(expression);
    }
  }

  /** Every message counts. */
  @Override
  public boolean isComplete(long newestLeftMs) {
    return false;
  }
}
