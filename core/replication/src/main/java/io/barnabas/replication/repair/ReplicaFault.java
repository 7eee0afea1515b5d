package io.barnabas.replication.repair;

/**
 * What is wrong with a replica.
 *
 * @param cause an explanation for the operator
 */
public record ReplicaFault(Standing standing, Kind kind, String cause) {
  /** Where the fault lies. */
  public enum Kind {
    DISK,
    CORRUPT_LOG,
    /** No records are known to be missing, but the log cannot be proven complete. */
    UNPROVEN_LOG
  }
}
