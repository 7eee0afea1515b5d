package io.barnabas.client.consume;

import io.barnabas.client.TopicPartition;
import io.barnabas.protocol.message.FetchResponse.AbortedTransaction;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * One partition's batches from one answer, as they came.
 *
 * <p>Internal: applications have no use for it.
 *
 * @param fromOffset records before it were not asked for
 * @param nextOffset what comes behind
 * @param lastEpoch of the last batch's leader
 * @param aborted the aborted transactions among them, if only committed records are wanted
 */
public record Chunk(
    TopicPartition partition,
    long fromOffset,
    long nextOffset,
    int lastEpoch,
    ByteBuffer batches,
    List<AbortedTransaction> aborted) {

  /** Looks only at the batches' headers. The last one may be cut off. */
  static Chunk of(
      TopicPartition partition,
      long fromOffset,
      ByteBuffer batches,
      List<AbortedTransaction> aborted) {
    long next = fromOffset;
    int epoch = -1;
    for (RecordBatch batch : RecordBatches.withPartialTail(batches)) {
      next = Math.max(next, batch.nextOffset());
      epoch = batch.partitionLeaderEpoch();
    }
    return new Chunk(partition, fromOffset, next, epoch, batches, aborted);
  }
}
