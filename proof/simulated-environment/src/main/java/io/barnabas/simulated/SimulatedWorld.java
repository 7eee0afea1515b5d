package io.barnabas.simulated;

import io.barnabas.environment.ResourceBudget;
import java.nio.file.Path;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Everything there is, in one thread: virtual time, and the events that are yet to happen. Code
 * that runs takes no time; time passes between events.
 */
public final class SimulatedWorld {
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final Trace trace = new Trace();
  private final long seed;
  private final SeededRandomness randomness;
  private final Delays delays;
  private final SimulatedNetwork network;
  private long nowNs;
  private long tracedInEvents;
  private long tasksBetweenShards;
  private ResourceBudget budget = ResourceBudget.DEFAULT;
  private int diskThreads = 8;
  private long scheduled;
  private int processes;
  private Consumer<@Nullable SimulatedProcess> observer = ignored -> {};

  public SimulatedWorld(long seed) {
    this(seed, Delays.USUAL);
  }

  public SimulatedWorld(long seed, Delays delays) {
    this.seed = seed;
    randomness = new SeededRandomness(seed);
    this.delays = delays;
    network = new SimulatedNetwork(this);
  }

  public Trace trace() {
    return trace;
  }

  /** The world's own chance; a workload should take a {@link SeededRandomness#fork}. */
  public SeededRandomness randomness() {
    return randomness;
  }

  public SimulatedNetwork network() {
    return network;
  }

  public long nowNs() {
    return nowNs;
  }

  /** What a wall clock shows that never jumped. */
  public long wallMs() {
    return SimulatedClock.START_MS + nowNs / 1_000_000;
  }

  /** An empty volume. */
  public SimulatedVolume newVolume(Path root) {
    return new SimulatedVolume(randomness.fork(), root, trace, this::nowNs);
  }

  /** Starts a process without anything in it yet; its volume may have been another's before. */
  public SimulatedProcess start(SimulatedVolume volume, int shards) {
    volume.restart();
    return new SimulatedProcess(this, processes++, volume, shards);
  }

  /** Has something happen later, outside of all processes. */
  public void schedule(long delayNs, String what, Runnable task) {
    add(nowNs + delayNs, null, what, task);
  }

  /** Tells before each event whose it is; null for one outside of all processes. */
  public void observe(Consumer<@Nullable SimulatedProcess> newObserver) {
    observer = newObserver;
  }

  /** Lets the next event happen; false when there is none. What an event throws comes through. */
  public boolean step() {
    Event event = events.poll();
    if (event == null) {
      return false;
    }
    nowNs = event.dueNs;
    observer.accept(event.owner);
    long tracedBefore = trace.count();
    if (event.owner == null) {
      trace.note(nowNs, event.what, -1);
      event.task.run();
    } else if (event.owner.pausedUntilNs() > nowNs) {
      events.add(event.at(event.owner.pausedUntilNs()));
    } else if (event.owner.isAlive()) {
      trace.note(nowNs, event.what, event.owner.id());
      event.owner.run(event.task);
    }
    tracedInEvents += trace.count() - tracedBefore;
    return true;
  }

  /** What the trace has counted, without what a test did between events, such as copying a disk. */
  public long tracedInEvents() {
    return tracedInEvents;
  }

  /** How many tasks a shard has handed to another shard of its process, in all processes. */
  public long tasksBetweenShards() {
    return tasksBetweenShards;
  }

  void countTaskBetweenShards() {
    tasksBetweenShards++;
  }

  /** Lets the time pass, with all that happens in it. */
  public void runFor(long durationNs) {
    long endNs = nowNs + durationNs;
    runUntil(() -> false, durationNs);
    nowNs = endNs;
  }

  /** Lets events happen until the condition holds; false when it does not within the time. */
  public boolean runUntil(BooleanSupplier condition, long maxNs) {
    long endNs = nowNs + maxNs;
    while (!condition.getAsBoolean()) {
      Event next = events.peek();
      if (next == null || next.dueNs > endNs) {
        return false;
      }
      step();
    }
    return true;
  }

  Delays delays() {
    return delays;
  }

  /** An event of a process happens only while the process lives. */
  void add(long dueNs, @Nullable SimulatedProcess owner, String what, Runnable task) {
    events.add(new Event(dueNs, scheduled++, owner, what, task));
  }

  private record Event(
      long dueNs, long sequence, @Nullable SimulatedProcess owner, String what, Runnable task)
      implements Comparable<Event> {
    Event at(long laterNs) {
      return new Event(laterNs, sequence, owner, what, task);
    }

    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(dueNs, other.dueNs);
      return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
    }
  }

  /** Sets the budget of the processes that start from now on. */
  public void useBudget(ResourceBudget next) {
    budget = next;
  }

  /** Sets how many threads the lanes of a disk share; before any lane is in use. */
  public void useDiskThreads(int count) {
    diskThreads = count;
  }

  int diskThreads() {
    return diskThreads;
  }

  ResourceBudget budget() {
    return budget;
  }

  public long seed() {
    return seed;
  }
}
