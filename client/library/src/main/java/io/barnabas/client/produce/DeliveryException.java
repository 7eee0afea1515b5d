package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;

/**
 * A batch was not written, or it is not known whether it was. It has been given up.
 *
 * <pre>{@code
 * try {
 *   producer.send(record).await();
 * } catch (DeliveryException e) {
 *   System.err.println(e.lostRecords() + " records may be missing in " + e.partition());
 * }
 * }</pre>
 */
public final class DeliveryException extends ClientException {
  private final TopicPartition partition;
  private final int lostRecords;

  DeliveryException(Batch batch, ClientException cause) {
    super(
        "%d record(s) for %s could not be sent: %s"
            .formatted(batch.recordCount(), batch.partition(), cause.getMessage()),
        cause);
    this.partition = batch.partition();
    this.lostRecords = batch.recordCount();
  }

  public TopicPartition partition() {
    return partition;
  }

  /** How many records were in the batch. */
  public int lostRecords() {
    return lostRecords;
  }
}
