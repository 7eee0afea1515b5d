package io.barnabas.observability.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * The partitions that lack a leader or in-sync replicas. An offline partition is counted only as
 * offline.
 *
 * @param underMinIsr the partitions that reject {@code acks=all}; they also count as
 *     under-replicated
 */
public record PartitionFaults(Affected offline, Affected underMinIsr, Affected underReplicated) {
  private static final int MAX_EXAMPLES = 5;

  /**
   * The partitions with one kind of fault.
   *
   * @param examples the first few partitions, as {@code topic-0}
   */
  public record Affected(int count, List<String> examples) {}

  /** Counts partitions one by one. */
  public static final class Tally {
    private final Set<Integer> down;
    private final ToIntFunction<String> minIsr;
    private final Counter offline = new Counter();
    private final Counter underMinIsr = new Counter();
    private final Counter underReplicated = new Counter();

    /**
     * Creates an empty tally.
     *
     * @param down brokers to treat as down even if the metadata lists them, as it does without a
     *     quorum
     * @param minIsr returns a topic's min.insync.replicas; called only for under-replicated topics
     */
    public Tally(Collection<Integer> down, ToIntFunction<String> minIsr) {
      this.down = Set.copyOf(down);
      this.minIsr = minIsr;
    }

    /**
     * Counts one partition.
     *
     * @param leader negative if there is none
     */
    public void add(String topic, int partition, int leader, int replicas, List<Integer> isr) {
      long inSync = isr.stream().filter(id -> !down.contains(id)).count();
      if (leader < 0 || down.contains(leader)) {
        offline.add(topic, partition);
      } else if (inSync < replicas) {
        underReplicated.add(topic, partition);
        if (inSync < minIsr.applyAsInt(topic)) {
          underMinIsr.add(topic, partition);
        }
      }
    }

    public PartitionFaults faults() {
      return new PartitionFaults(offline.total(), underMinIsr.total(), underReplicated.total());
    }
  }

  private static final class Counter {
    private final List<String> examples = new ArrayList<>();
    private int count;

    void add(String topic, int partition) {
      if (count++ < MAX_EXAMPLES) {
        examples.add(topic + "-" + partition);
      }
    }

    Affected total() {
      return new Affected(count, List.copyOf(examples));
    }
  }
}
