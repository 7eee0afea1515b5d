package io.barnabas.replication.repair;

/**
 * What is wrong with a replica.
 *
 * @param cause for the operator
 */
public record ReplicaFault(Standing standing, Kind kind, String cause) {
  /** Where the fault lies. */
  public enum Kind {
    DISK,
    CORRUPT_LOG,
    /** Nothing was found missing, but the log can't prove that it is whole. */
    UNPROVEN_LOG
  }
}
