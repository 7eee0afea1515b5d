package io.barnabas.config.quota;

import org.jspecify.annotations.Nullable;

/** Lists what can have a quota, with Kafka's names. */
public enum QuotaKey {
  PRODUCED_BYTES("producer_byte_rate", Long.MAX_VALUE, true, false),
  FETCHED_BYTES("consumer_byte_rate", Long.MAX_VALUE, true, false),
  /** Time of a thread, in percent of a second. */
  REQUEST_TIME("request_percentage", Double.MAX_VALUE, false, false),
  /** Partitions created and deleted. */
  MUTATIONS("controller_mutation_rate", Double.MAX_VALUE, false, false),
  CONNECTIONS("connection_creation_rate", Integer.MAX_VALUE, true, true);

  private final String configName;
  private final double highest;
  private final boolean isWhole;
  private final boolean isOfAddress;

  QuotaKey(String configName, double highest, boolean isWhole, boolean isOfAddress) {
    this.configName = configName;
    this.highest = highest;
    this.isWhole = isWhole;
    this.isOfAddress = isOfAddress;
  }

  /** The key of a name, null where there is none. */
  public static @Nullable QuotaKey forName(String name) {
    for (QuotaKey key : values()) {
      if (key.configName.equals(name)) {
        return key;
      }
    }
    return null;
  }

  /** The name in requests and records. */
  public String configName() {
    return configName;
  }

  /** Whether it is for addresses, and not for users and client ids. */
  public boolean isOfAddress() {
    return isOfAddress;
  }

  /** What is wrong with a value, null for nothing. */
  public @Nullable String objection(double value) {
    if (!(value > 0)) {
      return "Quota " + configName + " must be greater than 0";
    }
    if (value > highest) {
      return "Proposed value for " + configName + " is too large.";
    }
    return isWhole && Math.abs(value % 1.0) > 1e-6
        ? configName + " cannot be a fractional value."
        : null;
  }
}
