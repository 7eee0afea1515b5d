package io.barnabas.console.figures;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * The partitions that lack a leader or replicas. An offline one is counted as nothing else.
 *
 * @param underMinIsr those that refuse {@code acks=all}; they are under-replicated too
 */
public record PartitionFaults(Affected offline, Affected underMinIsr, Affected underReplicated) {
  private static final int MAX_EXAMPLES = 5;

  /**
   * Those with one fault.
   *
   * @param examples the first few, as {@code topic-0}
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
     * @param down brokers that count for nothing: without a quorum, the metadata still lists them
     * @param minIsr of a topic; asked only for one that is under-replicated
     */
    public Tally(Collection<Integer> down, ToIntFunction<String> minIsr) {
      this.down = Set.copyOf(down);
      this.minIsr = minIsr;
    }

    /**
     * Counts one.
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
