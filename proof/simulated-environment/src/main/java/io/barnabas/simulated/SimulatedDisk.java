package io.barnabas.simulated;

import io.barnabas.environment.Clock;
import io.barnabas.environment.CommitLane;
import io.barnabas.environment.CommitWork;
import io.barnabas.environment.Disk;
import io.barnabas.environment.DiskScheduler;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Lane;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A shard's disk; every key has a lane of its own, so that lanes mix as much as they may. */
final class SimulatedDisk implements Disk {
  private final SimulatedProcess process;
  private final SimulatedShard shard;
  private final Map<LaneKey, SimulatedLane> lanes = new HashMap<>();
  private long stalledUntilNs;
  private long backloggedUntilNs;

  SimulatedDisk(SimulatedProcess process, SimulatedShard shard) {
    this.process = process;
    this.shard = shard;
  }

  /** See {@link SimulatedShard#stallDisk}. */
  void stallUntil(long timeNs) {
    stalledUntilNs = Math.max(stalledUntilNs, timeNs);
    lanes.values().forEach(lane -> lane.stallUntil(timeNs));
  }

  /** See {@link SimulatedShard#backlogDisk}. */
  void backlogUntil(long timeNs) {
    backloggedUntilNs = timeNs;
    stallUntil(timeNs);
  }

  /**
   * Calls are not timed here: but for a backlog, work that waits is taken to wait for the device.
   */
  @Override
  public long longestCallMs() {
    return process.nowNs() < backloggedUntilNs ? 0 : Long.MAX_VALUE;
  }

  private record LaneKey(String pool, int thread, int key) {}

  private Lane laneIn(String pool, int key) {
    return lanes.computeIfAbsent(
        new LaneKey(pool, process.pool(pool).threadOf(key), key), this::newLane);
  }

  private SimulatedLane newLane(LaneKey of) {
    SimulatedLane lane =
        new SimulatedLane(process, shard, process.pool(of.pool()).thread(of.thread()));
    lane.stallUntil(stalledUntilNs);
    return lane;
  }

  private Lane laneIn(String directory, DiskUse use, int key) {
    Lane thread =
        switch (use.pool()) {
          case WRITE ->
              lanes.computeIfAbsent(new LaneKey("disk" + directory, ~key, 0), this::newLane);
          case GENERAL -> laneIn("disk" + directory, key);
          case COLD -> laneIn("cold" + directory, key);
          case HOUSEKEEPING -> laneIn("housekeeping" + directory, key);
        };
    return process.scheduler(directory).lane(shard, use, thread);
  }

  @Override
  public DiskScheduler scheduler(Clock clock) {
    return process.scheduler("");
  }

  @Override
  public <E, R> CommitLane<E, R> commitLane(CommitWork<E, R> work) {
    return new SimulatedCommitLane<>(process, work);
  }

  @Override
  public Lane lane(int key) {
    return laneIn("disk", key);
  }

  @Override
  public Lane lane(DiskUse use, int key) {
    return laneIn("", use, key);
  }

  @Override
  public Disk of(Path directory) {
    return new OfDirectory(this, directory);
  }

  private record OfDirectory(SimulatedDisk disk, Path directory) implements Disk {
    @Override
    public Lane lane(int key) {
      return disk.laneIn("disk " + directory, key);
    }

    @Override
    public Lane lane(DiskUse use, int key) {
      return disk.laneIn(" " + directory, use, key);
    }

    @Override
    public DiskScheduler scheduler(Clock clock) {
      return disk.process.scheduler(" " + directory);
    }

    @Override
    public boolean isStalled() {
      return disk.process.pool("disk " + directory).isStalled()
          || disk.process.pool("cold " + directory).isStalled()
          || disk.process.pool("housekeeping " + directory).isStalled();
    }

    @Override
    public long longestCallMs() {
      return disk.longestCallMs();
    }

    @Override
    public <E, R> CommitLane<E, R> commitLane(CommitWork<E, R> work) {
      return disk.commitLane(work);
    }
  }
}
