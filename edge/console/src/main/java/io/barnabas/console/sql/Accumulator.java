package io.barnabas.console.sql;

import java.math.BigDecimal;
import java.math.MathContext;
import org.jspecify.annotations.Nullable;

/** Sums up the values of one aggregate, as they come. Unknown values do not count. */
final class Accumulator {
  private final Expression.Function function;
  private long count;
  private BigDecimal sum = BigDecimal.ZERO;
  private @Nullable Object extreme;

  Accumulator(Expression.Function function) {
    this.function = function;
  }

  void add(@Nullable Object value) {
    switch (function) {
      case COUNT -> count += value == null ? 0 : 1;
      case SUM, AVG -> {
        BigDecimal number = Values.number(value);
        if (number != null) {
          count++;
          sum = sum.add(number, MathContext.DECIMAL128);
        }
      }
      case MIN, MAX -> {
        int sign = function == Expression.Function.MIN ? -1 : 1;
        if (value != null && (extreme == null || Values.compare(value, extreme) * sign > 0)) {
          extreme = value;
        }
      }
    }
  }

  @Nullable Object result() {
    return switch (function) {
      case COUNT -> count;
      case SUM -> count == 0 ? null : sum;
      case AVG -> count == 0 ? null : sum.divide(BigDecimal.valueOf(count), MathContext.DECIMAL64);
      case MIN, MAX -> extreme;
    };
  }

  long heldBytes() {
    return ResultSize.of(extreme);
  }
}
