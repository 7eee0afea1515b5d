package io.barnabas.console.sql;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A query as it was understood.
 *
 * @param where null for all messages
 * @param groups what messages of a group have in common; null if nothing is grouped or counted
 * @param orders empty for the newest first
 * @param having null for all groups
 * @param limit null if the query names none
 */
record Query(
    String topic,
    List<Item> items,
    @Nullable Expression where,
    @Nullable List<Expression> groups,
    @Nullable Expression having,
    boolean isDistinct,
    List<Order> orders,
    @Nullable Integer limit) {

  /** What is worked out for each row of the result. */
  Stream<Expression> outputs() {
    return Stream.of(
            items.stream().map(Item::value),
            orders.stream().map(Order::by),
            Stream.ofNullable(having))
        .flatMap(it -> it);
  }

  /** A column of the result. */
  record Item(String name, Expression value) {
    /** A name may be written in either case, but for the path of a field. */
    boolean isNamed(String written) {
      return written.contains(".") ? name.equals(written) : name.equalsIgnoreCase(written);
    }
  }

  record Order(Expression by, boolean isDown) {}
}
