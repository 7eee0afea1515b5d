package io.barnabas.environment;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Keeps slow storage away from the shard (design rule 3). Work goes to a lane; a lane runs its work
 * one after the other, in the order given, off the shard; the result comes back as a task of the
 * shard that this disk belongs to.
 */
public interface Disk {
  /**
   * The lane for a key: equal keys share a lane, different keys may. A lane costs nothing and may
   * be asked for again. Its work starts without admission, so it must be short: {@link
   * DiskUse#OTHER}.
   */
  Lane lane(int key);

  /**
   * The lane for a key and a class of work, which the device's {@link #scheduler} admits and
   * counts.
   */
  Lane lane(DiskUse use, int key);

  /** The lane for a client's read of a range. It needs no admission if the range is in memory. */
  default Lane laneToRead(FileSlice slice, int key) {
    Disk disk = of(slice.file());
    return slice.file().isInMemory(slice.position(), slice.sizeBytes())
        ? disk.lane(key)
        : disk.lane(DiskUse.COLD_READ, key);
  }

  /** The scheduler of this disk's device. By default each caller has its own, so nothing waits. */
  default DiskScheduler scheduler(Clock clock) {
    return new DiskScheduler(clock, Runnable::run);
  }

  /**
   * Looks up the directory's device, whose scheduler it shares from then on. Blocking, and due when
   * the directory is opened: its disk may have been mounted after the start.
   */
  default void findDevice() {}

  /**
   * The disk of a log directory, or of the metadata log's. Its lanes share no thread with another
   * directory's, so all work on its files belongs there.
   */
  default Disk of(Path directory) {
    return this;
  }

  /** The lane for a directory's own files, and for the names in it. */
  default Lane laneOf(Path directory) {
    return of(directory).lane(directory.hashCode());
  }

  /** The disk of a file in a partition's folder. */
  default Disk of(VolumeFile segment) {
    return of(segment.path().resolveSibling("").resolveSibling(""));
  }

  /**
   * Whether this is one of several disks, and a call to it has lasted {@link DiskWait#STALL_MS}.
   */
  default boolean isStalled() {
    return false;
  }

  /** Does work on a thread of its own: one that spans two disks must hold up no third. */
  default <T> CompletionStage<T> runApart(Shard caller, DiskWork<T> work) {
    CommitLane<DiskWork<T>, T> lane = commitLane((volume, all) -> List.of(work.run(volume)));
    CompletionStage<T> done = lane.submit(caller, work);
    lane.close();
    return done;
  }

  /**
   * For how long the oldest call to the device that is under way has lasted; 0 without one. A disk
   * that can't tell says {@link Long#MAX_VALUE}.
   */
  default long longestCallMs() {
    return Long.MAX_VALUE;
  }

  /** Makes a lane of its own for commits, which all shards may use. */
  <E, R> CommitLane<E, R> commitLane(CommitWork<E, R> work);
}
