package io.barnabas.console.message;

/** How a {@code read_committed} consumer treats a record. */
public enum TransactionStatus {
  /** Includes non-transactional records. */
  COMMITTED,
  ABORTED,
  /** The record is at or after the last stable offset, so an open transaction holds it back. */
  UNSTABLE
}
