package io.barnabas.console.sql;

import org.jspecify.annotations.Nullable;

/** What expressions are evaluated on: a message, or a group of them. */
interface Row {
  /** Whether the value is known here; else it follows from the expression's parts. */
  boolean knows(Expression expression);

  /** The value of an expression that is known. */
  @Nullable Object valueOf(Expression expression);

  QueryWarnings caveats();

  /** The number that a binary key, value or header holds; null for anything else. */
  default @Nullable Long binaryNumber(Expression expression) {
    return null;
  }
}
