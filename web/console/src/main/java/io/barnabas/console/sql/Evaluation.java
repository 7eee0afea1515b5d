package io.barnabas.console.sql;

import io.barnabas.console.sql.Expression.Operator;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Works out what expressions are worth. What is compared with something unknown is unknown. */
final class Evaluation {
  private Evaluation() {}

  static boolean holds(@Nullable Expression condition, Row row) {
    return condition == null || Boolean.TRUE.equals(of(condition, row));
  }

  static @Nullable Object of(Expression expression, Row row) {
    if (row.knows(expression)) {
      return row.valueOf(expression);
    }
    return switch (expression) {
      case Expression.Literal(Object value) -> value;
      case Expression.Comparison(Operator operator, Expression left, Expression right) ->
          compare(operator, beside(right, left, row), beside(left, right, row), row);
      case Expression.TimeAsText(Expression time, ZoneId zone, ChronoUnit unit) ->
          of(time, row) instanceof Long timeMs ? TimeText.format(timeMs, zone, unit) : null;
      case Expression.In(Expression value, List<Expression> values) -> isIn(value, values, row);
      case Expression.Like(Expression value, String pattern) -> {
        Object text = of(value, row);
        yield text == null ? null : (Object) Values.isLike(Values.text(text), pattern);
      }
      case Expression.IsNull(Expression value) -> of(value, row) == null;
      case Expression.Not(Expression value) ->
          of(value, row) instanceof Boolean known ? (Object) !known : null;
      case Expression.And(Expression left, Expression right) -> both(left, right, row, false);
      case Expression.Or(Expression left, Expression right) -> both(left, right, row, true);
      case Column _, Expression.Field _, Expression.Header _, Expression.Aggregate _ ->
          throw new IllegalArgumentException(expression + " has no value here");
    };
  }

  /**
   * Beside a number, binary data counts as the number that it holds, not as its hexadecimal digits.
   */
  private static @Nullable Object beside(Expression other, Expression operand, Row row) {
    return other instanceof Expression.Literal(Number _)
        ? preferringNumber(operand, row)
        : of(operand, row);
  }

  static @Nullable Object preferringNumber(Expression operand, Row row) {
    Long number = row.binaryNumber(operand);
    return number != null ? number : of(operand, row);
  }

  private static @Nullable Object compare(
      Operator operator, @Nullable Object left, @Nullable Object right, Row row) {
    if (left == null || right == null) {
      return null;
    }
    if (operator == Operator.EQUAL || operator == Operator.NOT_EQUAL) {
      return Values.areEqual(left, right) == (operator == Operator.EQUAL);
    }
    Integer order = Values.compare(left, right);
    if (order == null) {
      row.caveats().note(QueryWarnings.Kind.NOT_A_NUMBER);
      return null;
    }
    return switch (operator) {
      case EQUAL -> order == 0;
      case NOT_EQUAL -> order != 0;
      case LESS -> order < 0;
      case LESS_OR_EQUAL -> order <= 0;
      case GREATER -> order > 0;
      case GREATER_OR_EQUAL -> order >= 0;
    };
  }

  private static @Nullable Object isIn(Expression value, List<Expression> values, Row row) {
    Object wanted = of(value, row);
    boolean isAnyUnknown = wanted == null;
    for (Expression one : values) {
      Object found = of(one, row);
      isAnyUnknown |= found == null;
      if (Boolean.TRUE.equals(compare(Operator.EQUAL, beside(one, value, row), found, row))) {
        return true;
      }
    }
    return isAnyUnknown ? null : (Object) false;
  }

  /**
   * @param deciding what one side decides alone: false for and, true for or
   */
  private static @Nullable Object both(
      Expression left, Expression right, Row row, boolean deciding) {
    Object first = of(left, row);
    if (first instanceof Boolean known && known == deciding) {
      return deciding;
    }
    Object second = of(right, row);
    if (second instanceof Boolean known && known == deciding) {
      return deciding;
    }
    return first instanceof Boolean && second instanceof Boolean ? (Object) !deciding : null;
  }
}
