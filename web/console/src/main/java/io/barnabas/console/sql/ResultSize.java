package io.barnabas.console.sql;

import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.ConsoleBudget;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that a query's rows or groups use, and fails a query that uses too much. */
final class ResultSize {
  private static final int VALUE_BYTES = 64;

  private long bytes;

  static long of(@Nullable Object value) {
    return VALUE_BYTES
        + switch (value) {
          case String text -> 2L * text.length();
          case BigDecimal number -> number.precision();
          case List<?> values -> values.stream().mapToLong(ResultSize::of).sum();
          case null, default -> 0;
        };
  }

  void add(long change) {
    bytes += change;
    if (bytes > ConsoleBudget.RESULT_BYTES) {
      throw new BadRequestException(
          "the result needs more than %d MB; select fewer columns, or narrow it down with where or limit"
              .formatted(ConsoleBudget.RESULT_BYTES >> 20));
    }
  }
}
