package io.barnabas.console.message;

/** What a {@code read_committed} consumer makes of a record. */
public enum TransactionStatus {
  /** Also a record that is of no transaction. */
  COMMITTED,
  ABORTED,
  /** At or after the last stable offset: an open transaction holds it back. */
  UNSTABLE
}
