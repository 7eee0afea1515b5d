package io.barnabas.registry.store;

import java.util.List;

/** What a decision comes to: records that are written together, and the response once they are. */
record Change<R>(List<SchemaRecord> records, R result) {
  static <R> Change<R> none(R result) {
    return new Change<>(List.of(), result);
  }
}
