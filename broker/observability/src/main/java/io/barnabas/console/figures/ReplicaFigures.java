package io.barnabas.console.figures;

/**
 * What is wrong with this broker's replicas.
 *
 * @param corrupt how many are corrupt, may be incomplete, or are being fetched again
 * @param unwritable how many are on a disk that is full, hangs or has failed
 * @param corruptions how often corruption or a loss was found since the start
 */
public record ReplicaFigures(int corrupt, int unwritable, long corruptions) {
  public static final ReplicaFigures HEALTHY = new ReplicaFigures(0, 0, 0);
}
