package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.schema.Decoding;
import io.barnabas.observability.topics.ScheduleStatus;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the pending records whose key or id contains a text. Leaders keep neither in memory, so it
 * reads the log, newest first.
 */
final class PendingSearch implements TopicScan.Visitor {
  private static final long MAX_NS = 30_000_000_000L;

  private final long startNs = System.nanoTime();
  private final Cluster cluster;
  private final SearchText text;
  private final long fromMs;
  private final List<ScheduledMessages.Place> found;

  /** The matches in the current block, pending or not. */
  private final Map<TopicPartition, List<Long>> matches = new HashMap<>();

  private boolean isComplete;

  PendingSearch(
      Cluster cluster,
      Decoding decoding,
      String text,
      long fromMs,
      List<ScheduledMessages.Place> found) {
    this.cluster = cluster;
    this.fromMs = fromMs;
    this.found = found;
    this.text = new SearchText(decoding, SearchText.KEY_OR_SCHEDULE_ID, text);
  }

  /** Returns whether all matches can be listed. */
  boolean run(String topic, Set<Integer> partitions) throws IOException {
    TopicScan.run(
        cluster,
        topic,
        ScanRange.ALL.inPartitions(partitions),
        Isolation.READ_UNCOMMITTED,
        false,
        Set.of(),
        this);
    return isComplete && found.size() <= ScheduleStatus.MAX_LISTED;
  }

  @Override
  public void visit(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    if (text.isIn(record)) {
      matches.computeIfAbsent(record.partition(), _ -> new ArrayList<>()).add(record.offset());
    }
  }

  @Override
  public boolean wantsMore(long newestLeftMs) {
    matches.forEach(this::keepPending);
    matches.clear();
    return found.size() <= ScheduleStatus.MAX_LISTED && System.nanoTime() - startNs < MAX_NS;
  }

  private void keepPending(TopicPartition partition, List<Long> offsets) {
    ScheduledMessages.pendingAmong(cluster, partition, offsets).stream()
        .filter(it -> it.dueMs() >= fromMs)
        .forEach(it -> found.add(new ScheduledMessages.Place(partition, it)));
  }

  @Override
  public void progress(TopicScan.Progress progress) {
    isComplete = progress.read() == progress.total();
  }
}
