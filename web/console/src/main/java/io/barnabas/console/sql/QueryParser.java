package io.barnabas.console.sql;

import io.barnabas.console.sql.Query.Item;
import io.barnabas.console.sql.Query.Order;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Understands a query: {@code select ... from topic where ... group by ... having ... order by ...
 * limit ...}, of which only the first two parts are needed.
 */
final class QueryParser {
  private final String text;
  private final Cursor cursor;
  private final ExpressionParser expressions;

  private QueryParser(String text, ZoneId zone) {
    this.text = text;
    List<Token> tokens = Token.all(text);
    this.cursor = new Cursor(tokens);
    this.expressions = new ExpressionParser(cursor, zone).withDays(isGrouped(tokens));
  }

  /** Must be known before the selected columns are read. */
  private static boolean isGrouped(List<Token> tokens) {
    return IntStream.range(1, tokens.size())
        .anyMatch(
            i ->
                (tokens.get(i - 1).is("group") && tokens.get(i).is("by"))
                    || (tokens.get(i - 1).is("select") && tokens.get(i).is("distinct")));
  }

  /**
   * Understands it.
   *
   * @param zone of times that name none
   * @throws BrokenQueryException with the place, if it can't be understood
   */
  static Query parse(String text, ZoneId zone) {
    return new QueryParser(text, zone).query();
  }

  private Query query() {
    cursor.expect("select");
    boolean isDistinct = cursor.takeIf("distinct");
    int itemsAt = cursor.peek().at();
    List<Item> items = items();
    cursor.expect("from");
    String topic = topic();
    Expression where = cursor.takeIf("where") ? expressions.withDays(false).filter() : null;
    if (where != null && where.hasAggregate()) {
      throw new BrokenQueryException(
          "where looks at single messages, and can't count; use having", itemsAt);
    }
    List<Expression> groups = groups(items);
    Expression having = cursor.takeIf("having") ? expressions.withAliases(items).filter() : null;
    List<Order> orders = orders(items);
    Integer limit = limit();
    cursor.takeIf(";");
    if (cursor.peek().kind() != Token.Kind.END) {
      throw cursor.expected("where, group by, having, order by, limit or the end");
    }
    return grouped(
        new Query(topic, items, where, groups, having, isDistinct, orders, limit), itemsAt);
  }

  /** Aggregates without group by make one group of all; distinct makes one of each row. */
  private static Query grouped(Query query, int at) {
    List<Expression> selected = query.items().stream().map(Item::value).toList();
    boolean isAggregated =
        query.having() != null || query.outputs().anyMatch(Expression::hasAggregate);
    List<Expression> groups =
        query.groups() != null
            ? query.groups()
            : isAggregated ? List.of() : query.isDistinct() ? selected : null;
    if (query.isDistinct()
        && !query.orders().stream().map(Order::by).allMatch(selected::contains)) {
      throw new BrokenQueryException("with distinct, order by takes only selected columns", at);
    }
    if (groups != null) {
      query.outputs().forEach(value -> requireKnown(value, groups, at));
    }
    return new Query(
        query.topic(),
        query.items(),
        query.where(),
        groups,
        query.having(),
        query.isDistinct(),
        query.orders(),
        query.limit());
  }

  private List<Item> items() {
    if (cursor.takeIf("*")) {
      return Stream.of(Column.values()).map(column -> new Item(column.title(), column)).toList();
    }
    List<Item> items = new ArrayList<>();
    do {
      int from = cursor.peek().at();
      Expression value = expressions.condition();
      String written = text.substring(from, cursor.peek().at()).strip();
      cursor.takeIf("as");
      Token next = cursor.peek();
      boolean isName =
          next.kind() == Token.Kind.NAME || (next.kind() == Token.Kind.WORD && !next.is("from"));
      items.add(new Item(isName ? cursor.take().text() : nameOf(value, written), value));
    } while (cursor.takeIf(","));
    return List.copyOf(items);
  }

  private static String nameOf(Expression value, String written) {
    return value instanceof Column column ? column.title() : written;
  }

  private String topic() {
    Token topic = cursor.take();
    return switch (topic.kind()) {
      case WORD, NAME, NUMBER -> topic.text();
      case TEXT, SIGN, END ->
          throw new BrokenQueryException("a topic is expected here", topic.at());
    };
  }

  private @Nullable List<Expression> groups(List<Item> items) {
    if (!cursor.takeIf("group")) {
      return null;
    }
    cursor.expect("by");
    List<Expression> groups = new ArrayList<>();
    do {
      int at = cursor.peek().at();
      groups.add(itemOr(items));
      if (groups.getLast().hasAggregate()) {
        throw new BrokenQueryException("group by takes no aggregate", at);
      }
    } while (cursor.takeIf(","));
    return groups;
  }

  private List<Order> orders(List<Item> items) {
    List<Order> orders = new ArrayList<>();
    if (cursor.takeIf("order")) {
      cursor.expect("by");
      do {
        Expression by = itemOr(items);
        boolean isDown = cursor.takeIf("desc");
        if (!isDown) {
          cursor.takeIf("asc");
        }
        orders.add(new Order(by, isDown));
      } while (cursor.takeIf(","));
    }
    return orders;
  }

  /** A column of the result by its name or number, or any other value. */
  private Expression itemOr(List<Item> items) {
    Token next = cursor.peek();
    for (int i = 0; i < items.size(); i++) {
      boolean isNumber =
          next.kind() == Token.Kind.NUMBER && next.text().equals(String.valueOf(i + 1));
      boolean isName =
          (next.kind() == Token.Kind.WORD || next.kind() == Token.Kind.NAME)
              && items.get(i).isNamed(next.text());
      if (isNumber || (isName && !cursor.isCall())) {
        cursor.take();
        return items.get(i).value();
      }
    }
    if (next.kind() == Token.Kind.NUMBER) {
      throw new BrokenQueryException("the result has no column " + next.text(), next.at());
    }
    return expressions.condition();
  }

  private @Nullable Integer limit() {
    if (!cursor.takeIf("limit")) {
      return null;
    }
    Token number = cursor.expect(Token.Kind.NUMBER, "a number");
    if (!number.text().matches("\\d{1,9}")) {
      throw new BrokenQueryException("the number of rows is expected here", number.at());
    }
    return Integer.valueOf(number.text());
  }

  /** What is told of a group has to be the same for all its messages. */
  private static void requireKnown(Expression value, List<Expression> groups, int at) {
    if (groups.contains(value) || value instanceof Expression.Aggregate) {
      return;
    }
    String name =
        switch (value) {
          case Column column -> column.title();
          case Expression.Field field ->
              field.document().title() + "." + String.join(".", field.path().steps());
          case Expression.Header(String header) -> "the header " + header;
          default -> null;
        };
    if (name != null) {
      throw new BrokenQueryException(
          name + " differs within a group: add it to group by, or take its min or max", at);
    }
    value.parts().forEach(part -> requireKnown(part, groups, at));
  }
}
