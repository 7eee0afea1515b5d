package io.barnabas.simulated;

import io.barnabas.environment.Clock;
import io.barnabas.environment.DiskScheduler;
import io.barnabas.environment.StateMemory;
import io.barnabas.environment.SteadyClock;
import io.barnabas.environment.Transport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One run of a program: its shards, and the volume and transport they share. */
public final class SimulatedProcess {
  private final SimulatedWorld world;
  private final int id;
  private final SimulatedVolume volume;
  private final SimulatedClock clock;
  private Clock steadyClock;
  private final List<SimulatedShard> shards = new ArrayList<>();
  private final SimulatedTransport transport;
  private final StateMemory stateMemory;
  private final Map<String, LanePool> pools = new HashMap<>();
  private final Map<String, DiskScheduler> schedulers = new HashMap<>();
  private boolean alive = true;
  private long pausedUntilNs;
  private long syncsStalledUntilNs;

  SimulatedProcess(SimulatedWorld world, int id, SimulatedVolume volume, int shardCount) {
    this.world = world;
    this.id = id;
    this.volume = volume;
    clock = new SimulatedClock(this::nowNs);
    steadyClock = new SteadyClock(clock);
    stateMemory = new StateMemory(world.budget());
    for (int index = 0; index < shardCount; index++) {
      shards.add(new SimulatedShard(this, index));
    }
    transport = new SimulatedTransport(this);
  }

  public int id() {
    return id;
  }

  public List<SimulatedShard> shards() {
    return List.copyOf(shards);
  }

  public Transport transport() {
    return transport;
  }

  public SimulatedVolume volume() {
    return volume;
  }

  public Clock clock() {
    return steadyClock;
  }

  /** Moves the wall clock, forward or back, as an administrator or a time server may. */
  public void jumpWallClock(long byMs) {
    clock.jump(byMs);
  }

  /** Sets the wall clock off without a leap that the process could notice. */
  public void startWithWrongClock(long byMs) {
    clock.jump(byMs);
    steadyClock = new SteadyClock(clock);
  }

  /** The process stands still for a while, as with SIGSTOP; then all comes at once. */
  public void pause(long durationNs) {
    pausedUntilNs = Math.max(pausedUntilNs, world.nowNs() + durationNs);
  }

  /** Syncs take very long: no commit lane begins anything for a while. */
  public void stallSyncs(long durationNs) {
    syncsStalledUntilNs = Math.max(syncsStalledUntilNs, world.nowNs() + durationNs);
  }

  LanePool pool(String name) {
    return pools.computeIfAbsent(name, _ -> new LanePool(this));
  }

  /** A capped volume is one device. Otherwise each directory is, since each can hang by itself. */
  DiskScheduler scheduler(String directory) {
    return schedulers.computeIfAbsent(
        volume.device.isCapped() ? "" : directory,
        _ -> new DiskScheduler(shards().getFirst().clock(), Runnable::run));
  }

  boolean isOnShard() {
    for (SimulatedShard shard : shards) {
      if (shard.isCurrent()) {
        return true;
      }
    }
    return false;
  }

  StateMemory stateMemory() {
    return stateMemory;
  }

  /** When the messages that are under way between its shards, and their replies, have arrived. */
  long quietAtNs() {
    return nowNs() + (shards().size() == 1 ? 0 : 4 * world().delays().taskMaxNs());
  }

  long syncsStalledUntilNs() {
    return syncsStalledUntilNs;
  }

  /** The time as the running code sees it, which slow syncs put ahead of the world's. */
  long nowNs() {
    return world.nowNs() + volume.device.waitedNs();
  }

  /** When it goes on. */
  long pausedUntilNs() {
    return pausedUntilNs;
  }

  public boolean isAlive() {
    return alive;
  }

  /** The machine stops: nothing of this process happens any more, unsynced data is at risk. */
  public void crash() {
    if (alive) {
      if (!volume.isCrashed()) {
        volume.crash();
      }
      end("crash");
    }
  }

  /** The process is killed, or ends: nothing of it happens any more; the volume keeps all. */
  public void kill() {
    if (alive) {
      volume.detach();
      end("kill");
    }
  }

  private void end(String how) {
    alive = false;
    world.trace().note(world.nowNs(), how, id);
    transport.cutAll();
  }

  /**
   * Runs a task of this process. A crash planned for a volume operation inside it may have been
   * caught on the way out, so the volume is asked.
   */
  void run(Runnable task) {
    try {
      task.run();
    } catch (CrashedException e) {
      crash();
    }
    if (volume.isCrashed()) {
      crash();
    }
  }

  SimulatedWorld world() {
    return world;
  }
}
