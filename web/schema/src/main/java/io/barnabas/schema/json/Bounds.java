package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.limit.Budget;
import io.barnabas.schema.limit.Reasons;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares the bounds of numbers, strings and sizes. */
final class Bounds {
  private Bounds() {}

  static void checkNumber(Rule reader, Case written, Reasons reasons, Budget budget) {
    for (String keyword : List.of("minimum", "exclusiveMinimum", "maximum", "exclusiveMaximum")) {
      int sign = keyword.endsWith("inimum") ? 1 : -1;
      reader
          .number(keyword)
          .filter(bound -> !staysBeyond(written, bound, sign, keyword.startsWith("exclusive")))
          .ifPresent(_ -> stricter(reader, keyword, reasons));
    }
    Stream<BigDecimal> steps =
        Stream.concat(
            written.numbers("multipleOf"),
            written.kind() == Kind.INTEGER ? Stream.of(BigDecimal.ONE) : Stream.empty());
    reader
        .number("multipleOf")
        .filter(divisor -> steps.noneMatch(step -> divides(divisor, step, budget)))
        .ifPresent(_ -> stricter(reader, "multipleOf", reasons));
  }

  private static boolean divides(BigDecimal divisor, BigDecimal number, Budget budget) {
    budget.spend(divisionSteps(number, divisor));
    return number.remainder(divisor).signum() == 0;
  }

  /** The cost of a division is quadratic in the number of digits that the operands span. */
  static long divisionSteps(BigDecimal number, BigDecimal divisor) {
    long digits =
        (long) number.precision()
            + divisor.precision()
            + Math.abs(number.scale() - divisor.scale());
    return digits * digits / 50;
  }

  /** Whether all of the writer's numbers are above the bound (sign 1) or below it (sign -1). */
  private static boolean staysBeyond(Case written, BigDecimal bound, int sign, boolean strictly) {
    Stream<BigDecimal> inclusive = written.numbers(sign > 0 ? "minimum" : "maximum");
    Stream<BigDecimal> exclusive =
        written.numbers(sign > 0 ? "exclusiveMinimum" : "exclusiveMaximum");
    Predicate<BigDecimal> isBeyond = own -> side(own, bound) * sign >= (strictly ? 1 : 0);
    if (written.kind() == Kind.INTEGER) {
      RoundingMode inwards = sign > 0 ? RoundingMode.CEILING : RoundingMode.FLOOR;
      RoundingMode outwards = sign > 0 ? RoundingMode.FLOOR : RoundingMode.CEILING;
      return inclusive.map(own -> own.setScale(0, inwards)).anyMatch(isBeyond)
          || exclusive
              .map(own -> own.setScale(0, outwards).add(BigDecimal.valueOf(sign)))
              .anyMatch(isBeyond);
    }
    return inclusive.anyMatch(isBeyond) || exclusive.anyMatch(own -> side(own, bound) * sign >= 0);
  }

  static void checkString(Rule reader, Case written, Reasons reasons) {
    checkSize(reader, "Length", written.atLeast("minLength"), written.atMost("maxLength"), reasons);
    JsonNode pattern = reader.assertions.get("pattern");
    if (pattern != null
        && written.rules().stream()
            .noneMatch(rule -> pattern.equals(rule.assertions.get("pattern")))) {
      reasons.add(
          reader.location,
          "the reader has the pattern "
              + pattern
              + ", and the writer does not have the same pattern");
    }
  }

  /** {@code unit} is the keyword's suffix, such as "Length" for minLength and maxLength. */
  static void checkSize(Rule reader, String unit, int least, int most, Reasons reasons) {
    if (reader.assertions.path("min" + unit).asInt(0) > least) {
      stricter(reader, "min" + unit, reasons);
    }
    if (reader.assertions.path("max" + unit).asInt(Integer.MAX_VALUE) < most) {
      stricter(reader, "max" + unit, reasons);
    }
  }

  /** Whether no value can satisfy the bounds of both the rule and the case. */
  static boolean areApart(Rule rule, Case written) {
    return switch (written.kind()) {
      case INTEGER, FRACTION ->
          rule.number("minimum").filter(bound -> staysBeyond(written, bound, -1, true)).isPresent()
              || rule.number("exclusiveMinimum")
                  .filter(bound -> staysBeyond(written, bound, -1, false))
                  .isPresent()
              || rule.number("maximum")
                  .filter(bound -> staysBeyond(written, bound, 1, true))
                  .isPresent()
              || rule.number("exclusiveMaximum")
                  .filter(bound -> staysBeyond(written, bound, 1, false))
                  .isPresent();
      case STRING -> sizesAreApart(rule, written, "Length");
      case ARRAY -> sizesAreApart(rule, written, "Items");
      case OBJECT -> sizesAreApart(rule, written, "Properties");
      case NULL, BOOLEAN -> false;
    };
  }

  private static boolean sizesAreApart(Rule rule, Case written, String unit) {
    return rule.assertions.path("min" + unit).asInt(0) > written.atMost("max" + unit)
        || rule.assertions.path("max" + unit).asInt(Integer.MAX_VALUE)
            < written.atLeast("min" + unit);
  }

  static void stricter(Rule reader, String keyword, Reasons reasons) {
    reasons.add(
        reader.location,
        "the reader's "
            + keyword
            + " of "
            + reader.assertions.path(keyword)
            + " is stricter than the writer");
  }

  private static int side(BigDecimal own, BigDecimal bound) {
    return Integer.signum(own.compareTo(bound));
  }
}
