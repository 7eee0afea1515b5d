package io.barnabas.console.group;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ActiveProducer;
import io.barnabas.client.admin.ProducerAdmin;
import io.barnabas.client.admin.TransactionAdmin;
import io.barnabas.client.group.RecordTimes.Range;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.console.message.RecentMessages;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.observability.group.PartitionLag;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds lag that a {@code read_committed} consumer can't reduce, because it consists of open or
 * aborted transactions. Thread-safe.
 */
public final class TransactionWaits {
  /** A longer range is assumed to hold a committed message. */
  private static final int MAX_READ_OFFSETS = 10_000;

  private static final int MAX_READS = 100;
  private static final int MAX_REMEMBERED = 10_000;

  private final Map<Range, Boolean> hasCommitted = new ConcurrentHashMap<>();

  /**
   * Why a consumer gets nothing from a partition.
   *
   * @param producerId the producer of the open transaction; -1 if all unread messages were aborted
   * @param transactionalId empty if no coordinator knows the transaction
   */
  public record Wait(long producerId, String transactionalId) {
    public boolean isOpen() {
      return producerId >= 0;
    }
  }

  /**
   * Returns the partitions that transactions block. Omits a partition that has a committed message
   * to read, or whose leader does not describe its producers.
   */
  public Map<PartitionLag, Wait> of(Cluster cluster, List<PartitionLag> lagging) {
    if (hasCommitted.size() > MAX_REMEMBERED) {
      hasCommitted.clear();
    }
    try {
      Map<PartitionLag, Long> producers = blockingProducers(cluster, lagging);
      Map<Long, String> ids =
          new TransactionAdmin(cluster)
              .idsOf(producers.values().stream().filter(it -> it >= 0).distinct().toList());
      Map<PartitionLag, Wait> waits = new LinkedHashMap<>();
      producers.forEach(
          (at, producer) -> waits.put(at, new Wait(producer, ids.getOrDefault(producer, ""))));
      return Collections.unmodifiableMap(waits);
    } catch (ClientException | BadRequestException _) {
      // The lag is still reported, only without this explanation.
      return Map.of();
    }
  }

  private Map<PartitionLag, Long> blockingProducers(Cluster cluster, List<PartitionLag> lagging) {
    var described =
        new ProducerAdmin(cluster)
            .describe(lagging.stream().map(TransactionWaits::partitionOf).toList());
    int maxKnown = hasCommitted.size() + MAX_READS;
    Map<PartitionLag, Long> blocking = new LinkedHashMap<>();
    for (PartitionLag lag : lagging) {
      if (described.get(partitionOf(lag))
          instanceof Outcome.Answered<List<ActiveProducer>>(var producers)) {
        Optional<ActiveProducer> oldest =
            producers.stream()
                .filter(ActiveProducer::hasOpenTransaction)
                .min(Comparator.comparingLong(ActiveProducer::transactionStartOffset));
        long stable = oldest.map(ActiveProducer::transactionStartOffset).orElse(lag.end());
        Range unread = new Range(partitionOf(lag), lag.committed(), stable);
        boolean hasMarkers = producers.stream().anyMatch(it -> it.coordinatorEpoch() >= 0);
        if (lag.committed() == stable
            || (hasMarkers && isUncommitted(cluster, unread, hasCommitted.size() < maxKnown))) {
          blocking.put(lag, oldest.map(ActiveProducer::producerId).orElse(-1L));
        }
      }
    }
    return blocking;
  }

  private boolean isUncommitted(Cluster cluster, Range range, boolean mayRead) {
    long offsets = range.end() - range.from();
    if (mayRead && offsets > 0 && offsets <= MAX_READ_OFFSETS && !hasCommitted.containsKey(range)) {
      hasCommitted.put(
          range,
          new RecentMessages(cluster, range.partition().topic())
              .hasCommitted(range.partition().partition(), range.from(), range.end()));
    }
    return !hasCommitted.getOrDefault(range, true);
  }

  private static TopicPartition partitionOf(PartitionLag lag) {
    return new TopicPartition(lag.topic(), lag.partition());
  }
}
