package io.barnabas.observability.status;

/**
 * Counts of this broker's faulty replicas.
 *
 * @param corrupt replicas that are corrupt, may be incomplete, or are being fetched again
 * @param unwritable replicas on a full, hung or failed disk
 * @param corruptions how often corruption or data loss was found since startup
 */
public record ReplicaFigures(int corrupt, int unwritable, long corruptions) {
  public static final ReplicaFigures HEALTHY = new ReplicaFigures(0, 0, 0);
}
