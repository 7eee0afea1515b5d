package io.barnabas.coordinator.share.delivery;

/**
 * Records that were first delivered together: Kafka's in-flight batch. Its size determines how many
 * records are redelivered together near the delivery limit. It grows only during the first
 * acquisition.
 */
final class Cohort {
  private long records;

  Cohort(long records) {
    this.records = records;
  }

  long records() {
    return records;
  }

  void add(long more) {
    records += more;
  }
}
