package io.barnabas.console.sql;

import io.barnabas.console.message.ScanRange;
import io.barnabas.console.sql.Expression.Literal;
import io.barnabas.console.sql.Expression.Operator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds out from a condition what need not be read at all. */
final class Bounds {
  private Bounds() {}

  /** A range that has all messages for which the condition can hold. */
  static ScanRange of(@Nullable Expression condition) {
    return switch (condition) {
      case Expression.And(Expression left, Expression right) -> both(of(left), of(right));
      case Expression.Comparison(Operator operator, Column column, Literal(Long bound)) ->
          compared(operator, column, bound);
      case Expression.In(Expression column, List<Expression> values)
          when column == Column.PARTITION ->
          inPartitions(values);
      case null, default -> ScanRange.ALL;
    };
  }

  private static ScanRange compared(Operator operator, Column column, long bound) {
    ScanRange all = ScanRange.ALL;
    return switch (column) {
      case PARTITION ->
          operator == Operator.EQUAL ? inPartitions(List.of(new Literal(bound))) : all;
      case OFFSET ->
          switch (operator) {
            case EQUAL -> new ScanRange(null, bound, behind(bound), all.sinceMs());
            case GREATER -> new ScanRange(null, behind(bound), all.to(), all.sinceMs());
            case GREATER_OR_EQUAL -> new ScanRange(null, bound, all.to(), all.sinceMs());
            case LESS -> new ScanRange(null, all.from(), bound, all.sinceMs());
            case LESS_OR_EQUAL -> new ScanRange(null, all.from(), behind(bound), all.sinceMs());
            case NOT_EQUAL -> all;
          };
      case TIME ->
          switch (operator) {
            case EQUAL, GREATER, GREATER_OR_EQUAL ->
                new ScanRange(null, all.from(), all.to(), bound);
            case LESS, LESS_OR_EQUAL, NOT_EQUAL -> all;
          };
      case KEY, VALUE, HEADERS -> all;
    };
  }

  private static long behind(long offset) {
    return offset == Long.MAX_VALUE ? offset : offset + 1;
  }

  private static ScanRange inPartitions(List<Expression> values) {
    Set<Integer> partitions = new HashSet<>();
    for (Expression value : values) {
      if (!(value instanceof Literal(Long partition))) {
        return ScanRange.ALL;
      }
      partitions.add(Math.clamp(partition, -1, Integer.MAX_VALUE));
    }
    return ScanRange.ALL.inPartitions(partitions);
  }

  private static ScanRange both(ScanRange left, ScanRange right) {
    Set<Integer> partitions = left.partitions();
    if (partitions == null) {
      partitions = right.partitions();
    } else if (right.partitions() != null) {
      partitions = new HashSet<>(partitions);
      partitions.retainAll(right.partitions());
    }
    return new ScanRange(
        partitions,
        Math.max(left.from(), right.from()),
        Math.min(left.to(), right.to()),
        Math.max(left.sinceMs(), right.sinceMs()));
  }
}
