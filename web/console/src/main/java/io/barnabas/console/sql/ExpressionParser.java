package io.barnabas.console.sql;

import static java.util.Locale.ROOT;

import io.barnabas.console.sql.Expression.Operator;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Understands conditions and values; what binds less comes first. */
record ExpressionParser(Cursor cursor, ZoneId zone, List<Query.Item> aliases, boolean isDateADay) {
  /**
   * @param zone of times that name none
   */
  ExpressionParser(Cursor cursor, ZoneId zone) {
    this(cursor, zone, List.of(), false);
  }

  /** One that knows the result's columns by their names too. */
  ExpressionParser withAliases(List<Query.Item> items) {
    return new ExpressionParser(cursor, zone, items, isDateADay);
  }

  /** One for which {@code date} is a message's day, as in groups, or else its time. */
  ExpressionParser withDays(boolean hasDays) {
    return new ExpressionParser(cursor, zone, aliases, hasDays);
  }

  /** A condition that chooses rows: what can't be true or false would choose none. */
  Expression filter() {
    int at = cursor.peek().at();
    Expression condition = condition();
    requireTruth(condition, at);
    return condition;
  }

  private static void requireTruth(Expression condition, int at) {
    switch (condition) {
      case Expression.And _, Expression.Or _, Expression.Not _ ->
          condition.parts().forEach(part -> requireTruth(part, at));
      case Column _,
          Expression.Header _,
          Expression.Aggregate _,
          Expression.Literal(String _),
          Expression.Literal(Number _) ->
          throw new BrokenQueryException("a condition is expected here, such as key = 'a'", at);
      default -> {}
    }
  }

  Expression condition() {
    Expression condition = conjunction();
    while (cursor.takeIf("or")) {
      condition = new Expression.Or(condition, conjunction());
    }
    return condition;
  }

  private Expression conjunction() {
    Expression condition = negation();
    while (cursor.takeIf("and")) {
      condition = new Expression.And(condition, negation());
    }
    return condition;
  }

  private Expression negation() {
    return cursor.takeIf("not") ? new Expression.Not(negation()) : comparison();
  }

  private Expression comparison() {
    Token first = cursor.peek();
    Expression left = value();
    Operator operator = operator();
    if (operator != null) {
      return compared(first, left, operator);
    }
    if (cursor.takeIf("is")) {
      boolean isNot = cursor.takeIf("not");
      cursor.expect("null");
      return notIf(isNot, new Expression.IsNull(left));
    }
    boolean isNot = cursor.takeIf("not");
    if (cursor.takeIf("in")) {
      return notIf(
          isNot,
          (left.isTime() || left instanceof Expression.TimeAsText)
              ? times(first, left)
              : new Expression.In(left, values()));
    }
    if (cursor.takeIf("like")) {
      String pattern = cursor.expect(Token.Kind.TEXT, "a pattern in single quotes").text();
      return notIf(
          isNot,
          left.isTime() ? TimeText.like(left, pattern, zone) : new Expression.Like(left, pattern));
    }
    if (cursor.takeIf("between")) {
      Expression low = compared(first, left, Operator.GREATER_OR_EQUAL);
      cursor.expect("and");
      return notIf(isNot, new Expression.And(low, compared(first, left, Operator.LESS_OR_EQUAL)));
    }
    if (isNot) {
      throw cursor.expected("in, like or between");
    }
    return left;
  }

  private Expression compared(Token first, Expression left, Operator operator) {
    Token second = cursor.peek();
    if (left.isTime() && second.kind() == Token.Kind.TEXT) {
      return TimeText.compared(left, isDate(first, left), operator, cursor.take(), zone);
    }
    if (left instanceof Expression.TimeAsText span
        && (second.kind() == Token.Kind.TEXT || second.kind() == Token.Kind.NUMBER)) {
      return TimeText.compared(span, operator, cursor.take());
    }
    Expression right = value();
    if (right instanceof Expression.TimeAsText span && left instanceof Expression.Literal) {
      return TimeText.compared(span, operator.mirrored(), first);
    }
    return right.isTime() && first.kind() == Token.Kind.TEXT
        ? TimeText.compared(right, isDate(second, right), operator.mirrored(), first, zone)
        : new Expression.Comparison(operator, left, right);
  }

  /** Kafka Eagle's name for the time. It equals the day or second that it lies in. */
  private static boolean isDate(Token first, Expression value) {
    return value == Column.TIME && first.text().equalsIgnoreCase("date");
  }

  private Expression times(Token first, Expression time) {
    List<Expression> spans = new ArrayList<>();
    cursor.expect("(");
    do {
      spans.add(compared(first, time, Operator.EQUAL));
    } while (cursor.takeIf(","));
    cursor.expect(")");
    return new Expression.In(new Expression.Literal(true), spans);
  }

  private static Expression notIf(boolean isNot, Expression condition) {
    return isNot ? new Expression.Not(condition) : condition;
  }

  private @Nullable Operator operator() {
    Operator operator =
        cursor.peek().kind() != Token.Kind.SIGN
            ? null
            : switch (cursor.peek().text()) {
              case "=", "==" -> Operator.EQUAL;
              case "<>", "!=" -> Operator.NOT_EQUAL;
              case "<" -> Operator.LESS;
              case "<=" -> Operator.LESS_OR_EQUAL;
              case ">" -> Operator.GREATER;
              case ">=" -> Operator.GREATER_OR_EQUAL;
              default -> null;
            };
    if (operator != null) {
      cursor.take();
    }
    return operator;
  }

  private List<Expression> values() {
    List<Expression> values = new ArrayList<>();
    cursor.expect("(");
    do {
      values.add(value());
    } while (cursor.takeIf(","));
    cursor.expect(")");
    return values;
  }

  Expression value() {
    Token token = cursor.take();
    return switch (token.kind()) {
      case TEXT -> new Expression.Literal(token.text());
      case NUMBER -> new Expression.Literal(numberOf(token));
      case NAME -> named(token);
      case WORD -> cursor.peek().is("(") ? new Functions(cursor, this).call(token) : word(token);
      case SIGN -> {
        if (!token.is("(")) {
          throw new BrokenQueryException(
              "a value is expected here, not " + token.text(), token.at());
        }
        Expression inner = condition();
        cursor.expect(")");
        yield inner;
      }
      case END -> throw new BrokenQueryException("a value is missing at the end", token.at());
    };
  }

  private static Object numberOf(Token token) {
    try {
      return Values.canonical(new BigDecimal(token.text()));
    } catch (NumberFormatException e) {
      throw new BrokenQueryException("this is not a number", token.at());
    }
  }

  private Expression word(Token token) {
    return switch (token.text().toLowerCase(ROOT)) {
      case "null" -> new Expression.Literal(null);
      case "true" -> new Expression.Literal(true);
      case "false" -> new Expression.Literal(false);
      default -> named(token);
    };
  }

  /** A column, or a field of one: {@code value.customer.name}. */
  private Expression named(Token token) {
    String name = token.text();
    for (Query.Item alias : aliases) {
      if (alias.isNamed(name) && Column.named(name) == null) {
        return alias.value();
      }
    }
    Expression span =
        TimeText.column(isDateADay && name.equalsIgnoreCase("date") ? "day" : name, zone);
    if (span != null) {
      return span;
    }
    int dot = name.indexOf('.');
    Column column = Column.named(dot < 0 ? name : name.substring(0, dot));
    if (column == null) {
      throw new BrokenQueryException(
          "there is no column "
              + name
              + ": there are partition, offset, time, day, hour, minute, key, value and headers; a text is written"
              + " in 'single quotes'",
          token.at());
    }
    return dot < 0 ? column : Functions.field(column, name.substring(dot + 1), token.at());
  }
}
