package io.barnabas.registry.store;

import java.util.List;

/**
 * A planned write: the records to append atomically, and the result to return once they are
 * committed.
 */
record Change<R>(List<SchemaRecord> records, R result) {
  static <R> Change<R> none(R result) {
    return new Change<>(List.of(), result);
  }
}
