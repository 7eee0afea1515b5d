package io.barnabas.console.sql;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** Keeps the first rows in the order of a query, and no more of them than are wanted. */
final class Sorting {
  private final List<Query.Order> orders;
  private final int limit;
  private final Shown cells;
  private final ResultSize size = new ResultSize();
  private final Comparator<Sorted> order;

  /** The last one first. */
  private final PriorityQueue<Sorted> kept;

  /**
   * @param keys decide the order
   */
  private record Sorted(List<@Nullable Object> keys, List<@Nullable Object> row) {}

  Sorting(List<Query.Order> orders, int limit, Shown cells) {
    this.cells = cells;
    this.orders = orders;
    this.limit = limit;
    this.order = this::compare;
    this.kept = new PriorityQueue<>(order.reversed());
  }

  private int compare(Sorted left, Sorted right) {
    for (int i = 0; i < orders.size(); i++) {
      int compared = Values.ORDER.compare(left.keys().get(i), right.keys().get(i));
      if (compared != 0) {
        return orders.get(i).isDown() ? -compared : compared;
      }
    }
    return 0;
  }

  void add(Row row, List<Query.Item> items) {
    List<@Nullable Object> keys = new ArrayList<>();
    orders.forEach(by -> keys.add(Evaluation.of(by.by(), row)));
    Sorted last = kept.peek();
    boolean isFull = kept.size() >= limit;
    if (isFull && (last == null || compare(new Sorted(keys, List.of()), last) >= 0)) {
      return;
    }
    List<@Nullable Object> values = new ArrayList<>();
    items.forEach(item -> values.add(cells.cut(Evaluation.of(item.value(), row))));
    kept.add(new Sorted(keys, values));
    if (kept.size() > limit) {
      Sorted dropped = kept.remove();
      size.add(-ResultSize.of(dropped.keys()) - ResultSize.of(dropped.row()));
    }
    size.add(ResultSize.of(keys) + ResultSize.of(values));
  }

  /** The first key of the last row that is kept; null as long as there is room for more. */
  @Nullable Object lastKey() {
    Sorted last = kept.peek();
    return kept.size() < limit || last == null ? null : last.keys().getFirst();
  }

  int size() {
    return kept.size();
  }

  List<List<@Nullable Object>> rows() {
    return kept.stream().sorted(order).map(Sorted::row).toList();
  }
}
