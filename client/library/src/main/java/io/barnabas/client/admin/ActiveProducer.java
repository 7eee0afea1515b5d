package io.barnabas.client.admin;

/**
 * A producer that has written to a partition lately.
 *
 * <pre>{@code
 * var outcome = new ProducerAdmin(cluster).describe(Set.of(partition)).get(partition);
 * boolean isHeldUp = outcome.orThrow().stream().anyMatch(ActiveProducer::hasOpenTransaction);
 * }</pre>
 *
 * @param coordinatorEpoch of the last marker, -1 if there was none
 * @param lastTimestampMs of its newest record
 * @param transactionStartOffset of its open transaction, -1 if it has none
 */
public record ActiveProducer(
    long producerId,
    int producerEpoch,
    int coordinatorEpoch,
    int lastSequence,
    long lastTimestampMs,
    long transactionStartOffset) {
  public boolean hasOpenTransaction() {
    return transactionStartOffset >= 0;
  }
}
