package io.barnabas.console.message;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.observability.topics.ScheduleStatus;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Exports only those records of a schedule topic that their leader reports as pending. */
final class PendingExport implements Transfer.Sink {
  private static final int WINDOW_OFFSETS = 2_000;

  private final Cluster cluster;
  private final Transfer.Sink out;
  private @Nullable TopicPartition partition;
  private long windowEnd;
  private Set<Long> pending = Set.of();

  PendingExport(Cluster cluster, Transfer.Sink out) {
    this.cluster = cluster;
    this.out = out;
  }

  /** Fails before the export has begun, if a leader can't tell. */
  static void requirePossible(Cluster cluster, TopicOffsets offsets) {
    try {
      offsets.available().forEach(it -> ScheduledMessages.pendingAmong(cluster, it, List.of()));
    } catch (ClientException e) {
      throw new ClientException(
          "the pending messages are unknown: "
              + e.getMessage()
              + ". To export the whole log, use the Log tab, or add all=true",
          e);
    }
  }

  @Override
  public void write(ConsumerRecord<ByteBuffer, ByteBuffer> record) throws IOException {
    if (!record.partition().equals(partition) || record.offset() >= windowEnd) {
      partition = record.partition();
      windowEnd = record.offset() + WINDOW_OFFSETS;
      pending =
          ScheduledMessages.pendingAmong(
                  cluster, partition, LongStream.range(record.offset(), windowEnd).boxed().toList())
              .stream()
              .map(ScheduleStatus.Entry::offset)
              .collect(Collectors.toSet());
    }
    if (pending.contains(record.offset())) {
      out.write(record);
    }
  }
}
