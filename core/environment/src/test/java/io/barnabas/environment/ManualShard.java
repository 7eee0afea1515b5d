package io.barnabas.environment;

import java.util.Comparator;
import java.util.TreeMap;

/** A shard with a manually advanced clock and no jitter. */
final class ManualShard implements Shard, Clock, Randomness {
  private final TreeMap<Due, Runnable> timers =
      new TreeMap<>(Comparator.comparingLong(Due::ms).thenComparingLong(Due::sequence));
  private final Supervisor supervisor = new Supervisor(this);
  private long nowMs;
  private long sequence;

  private record Due(long ms, long sequence) {}

  void pass(long ms) {
    long endMs = nowMs + ms;
    while (!timers.isEmpty() && timers.firstKey().ms() <= endMs) {
      nowMs = Math.max(nowMs, timers.firstKey().ms());
      timers.pollFirstEntry().getValue().run();
    }
    nowMs = endMs;
  }

  /** Advances the clock without running any timers. */
  void stall(long ms) {
    nowMs += ms;
  }

  int timerCount() {
    return timers.size();
  }

  @Override
  public Timers timers() {
    return (delayMs, task) -> {
      Due due = new Due(nowMs + delayMs, sequence++);
      timers.put(due, task);
      return () -> timers.remove(due) != null;
    };
  }

  @Override
  public void execute(Runnable task) {
    timers().schedule(0, task);
  }

  @Override
  public Supervisor supervisor() {
    return supervisor;
  }

  @Override
  public long wallMs() {
    return nowMs;
  }

  @Override
  public long monotonicNs() {
    return nowMs * 1_000_000;
  }

  @Override
  public long nextLong() {
    return 0;
  }

  @Override
  public int nextInt(int bound) {
    return bound / 2;
  }

  @Override
  public int index() {
    return 0;
  }

  @Override
  public boolean isCurrent() {
    return true;
  }

  @Override
  public Clock clock() {
    return this;
  }

  @Override
  public Randomness randomness() {
    return this;
  }

  @Override
  public Disk disk() {
    throw new AssertionError("no task needs a disk");
  }
}
