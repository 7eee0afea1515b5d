package io.barnabas.broker.metrics;

import io.barnabas.coordinator.group.GroupMetrics;
import io.barnabas.coordinator.group.GroupType;
import io.barnabas.coordinator.runtime.CoordinatorMetrics;
import io.barnabas.observability.status.GroupActivity;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts what the groups of a broker do, on all its shards together: there is little of it beside
 * what producers and consumers do.
 */
public final class GroupCounters implements GroupMetrics, CoordinatorMetrics {
  private final LongAdder offsetCommits = new LongAdder();
  private final LongAdder classicRebalances = new LongAdder();
  private final LongAdder consumerRebalances = new LongAdder();
  private final LongAdder shareRebalances = new LongAdder();
  private final LongAdder streamsRebalances = new LongAdder();
  private final LongAdder loads = new LongAdder();
  private final LongAdder loadNs = new LongAdder();
  private final LongAdder failedLoads = new LongAdder();
  private final LongAccumulator longestLoadNs = new LongAccumulator(Math::max, 0);

  @Override
  public void onRebalanced(GroupType type) {
    switch (type) {
      case CLASSIC -> classicRebalances.increment();
      case CONSUMER -> consumerRebalances.increment();
      case SHARE -> shareRebalances.increment();
      case STREAMS -> streamsRebalances.increment();
    }
  }

  @Override
  public void onOffsetsCommitted(int offsets, long durationNs) {
    offsetCommits.add(offsets);
  }

  @Override
  public void onLoaded(long records, long bytes, long durationNs) {
    longestLoadNs.accumulate(durationNs);
    loads.increment();
    loadNs.add(durationNs);
  }

  @Override
  public void onLoadFailed() {
    failedLoads.increment();
  }

  /** The sums since the start. */
  public GroupActivity figures() {
    return new GroupActivity(
        offsetCommits.sum(),
        classicRebalances.sum(),
        consumerRebalances.sum(),
        failedLoads.sum(),
        longestLoadNs.get(),
        shareRebalances.sum(),
        streamsRebalances.sum());
  }

  public double averageLoadMs() {
    return loadNs.sum() / 1e6 / Math.max(1, loads.sum());
  }
}
