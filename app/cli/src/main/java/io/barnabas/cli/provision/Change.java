package io.barnabas.cli.provision;

/**
 * One difference between a file and a cluster.
 *
 * @param text begins with + for an addition, ~ for an update, - for a deletion, and = for a note
 */
record Change(String text, Runnable apply) {
  static Change note(String text) {
    return new Change("= " + text, () -> {});
  }

  boolean isDifference() {
    return !text.startsWith("=");
  }
}
