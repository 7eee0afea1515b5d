package io.barnabas.console.sql;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sums up the values of one aggregate, as they come. Unknown values do not count. */
final class Accumulator {
  /** Exact for all but absurd numbers, whose sum could have a billion digits. */
  private static final MathContext SUM_DIGITS = new MathContext(100);

  private final Expression.Function function;
  private final @Nullable Set<Object> seen;
  private long seenBytes;
  private long count;
  private BigDecimal sum = BigDecimal.ZERO;
  private @Nullable Object extreme;

  Accumulator(Expression.Aggregate aggregate) {
    this.function = aggregate.function();
    this.seen = aggregate.isDistinct() ? new HashSet<>() : null;
  }

  void add(@Nullable Object value, QueryWarnings caveats) {
    if (value == null || (seen != null && !seen.add(value))) {
      return;
    }
    seenBytes += seen == null ? 0 : ResultSize.of(value);
    switch (function) {
      case COUNT -> count++;
      case SUM, AVG -> {
        BigDecimal number = Values.number(value);
        if (number == null) {
          caveats.note(QueryWarnings.Kind.NOT_A_NUMBER);
        } else {
          count++;
          sum = sum.add(number, SUM_DIGITS);
        }
      }
      case MIN, MAX -> {
        int sign = function == Expression.Function.MIN ? -1 : 1;
        if (extreme == null || Integer.signum(Values.ORDER.compare(value, extreme)) == sign) {
          extreme = value;
        }
      }
    }
  }

  @Nullable Object result() {
    return switch (function) {
      case COUNT -> count;
      case SUM -> count == 0 ? null : Values.canonical(sum);
      case AVG ->
          count == 0
              ? null
              : Values.canonical(sum.divide(BigDecimal.valueOf(count), averageDigits()));
      case MIN, MAX -> extreme;
    };
  }

  /** No digit that the values had is rounded away. */
  private MathContext averageDigits() {
    return new MathContext(Math.max(MathContext.DECIMAL64.getPrecision(), sum.precision() + 1));
  }

  long heldBytes() {
    return ResultSize.of(extreme) + seenBytes;
  }
}
