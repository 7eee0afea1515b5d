package io.barnabas.console.sql;

import io.barnabas.console.web.JsonPath;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that has a value for a message: a number (Long or BigDecimal), a text, true or false,
 * or null, which stands for unknown. Equal expressions have equal values.
 */
sealed interface Expression
    permits Column,
        Expression.Literal,
        Expression.Field,
        Expression.Header,
        Expression.TimeAsText,
        Expression.Comparison,
        Expression.In,
        Expression.Like,
        Expression.IsNull,
        Expression.Not,
        Expression.And,
        Expression.Or,
        Expression.Aggregate {
  /** The same for all messages. */
  record Literal(@Nullable Object value) implements Expression {}

  /**
   * A field of a JSON document.
   *
   * @param isOfEach whether the document is an array, and the field is taken of each element
   */
  record Field(Column document, JsonPath path, boolean isOfEach) implements Expression {}

  /** A time as people write it, cut to a unit. */
  record TimeAsText(Expression time, ZoneId zone, ChronoUnit unit) implements Expression {}

  /** The first header of that name. */
  record Header(String name) implements Expression {}

  /** How two values are compared. */
  enum Operator {
    EQUAL,
    NOT_EQUAL,
    LESS,
    LESS_OR_EQUAL,
    GREATER,
    GREATER_OR_EQUAL;

    /** The one that says the same when the sides are swapped. */
    Operator mirrored() {
      return switch (this) {
        case EQUAL, NOT_EQUAL -> this;
        case LESS -> GREATER;
        case LESS_OR_EQUAL -> GREATER_OR_EQUAL;
        case GREATER -> LESS;
        case GREATER_OR_EQUAL -> LESS_OR_EQUAL;
      };
    }
  }

  record Comparison(Operator operator, Expression left, Expression right) implements Expression {}

  record In(Expression value, List<Expression> values) implements Expression {}

  /**
   * Whether a text has a form.
   *
   * @param pattern with % for any letters and _ for one
   */
  record Like(Expression value, String pattern) implements Expression {}

  record IsNull(Expression value) implements Expression {}

  record Not(Expression value) implements Expression {}

  record And(Expression left, Expression right) implements Expression {}

  record Or(Expression left, Expression right) implements Expression {}

  /** What can be said of several messages together. */
  enum Function {
    COUNT,
    SUM,
    AVG,
    MIN,
    MAX
  }

  /**
   * Something that is said of a group of messages.
   *
   * @param value null for whole messages, which can only be counted
   */
  record Aggregate(Function function, @Nullable Expression value, boolean isDistinct)
      implements Expression {}

  /** Whether its values are milliseconds since the epoch. */
  default boolean isTime() {
    return this == Column.TIME
        || (this instanceof Aggregate(Function function, Expression of, _)
            && (function == Function.MIN || function == Function.MAX)
            && of == Column.TIME);
  }

  default boolean hasAggregate() {
    return withParts().anyMatch(Aggregate.class::isInstance);
  }

  /** What its value follows from. */
  default Stream<Expression> parts() {
    return switch (this) {
      case Column _, Literal _, Header _ -> Stream.of();
      case Field(Column document, _, _) -> Stream.of(document);
      case TimeAsText(Expression time, _, _) -> Stream.of(time);
      case Comparison(_, Expression left, Expression right) -> Stream.of(left, right);
      case In(Expression of, List<Expression> values) ->
          Stream.concat(Stream.of(of), values.stream());
      case Like(Expression of, _) -> Stream.of(of);
      case IsNull(Expression of) -> Stream.of(of);
      case Not(Expression of) -> Stream.of(of);
      case And(Expression left, Expression right) -> Stream.of(left, right);
      case Or(Expression left, Expression right) -> Stream.of(left, right);
      case Aggregate(_, Expression of, _) -> Stream.ofNullable(of);
    };
  }

  /** Itself, its parts, and theirs. */
  default Stream<Expression> withParts() {
    return Stream.concat(Stream.of(this), parts().flatMap(Expression::withParts));
  }
}
