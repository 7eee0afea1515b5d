package io.barnabas.environment.real;

import io.barnabas.environment.Clock;
import io.barnabas.environment.CommitLane;
import io.barnabas.environment.CommitWork;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Disk;
import io.barnabas.environment.DiskScheduler;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.DiskWait;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * The threads that wait for the disk so that shards need not. Lanes are striped over the threads; a
 * lane stays on one thread, which is what keeps its order. Of several directories each has its own
 * threads.
 */
public final class DiskThreads implements AutoCloseable {
  /** A second reader goes on while the first waits. */
  private static final int MIN_COLD_THREADS = 2;

  /** Half of the default {@code num.io.threads}. */
  private static final int EAGER_WRITE_THREADS = 4;

  /** More would only crowd the device. */
  private static final int MAX_COLD_THREADS = 16;

  private final Volume volume;
  private final List<DiskThread> threads = new ArrayList<>();
  private final List<DiskThread> coldThreads = new ArrayList<>();
  private final List<DiskThread> housekeepers = new ArrayList<>();
  private final AtomicInteger commitThreads = new AtomicInteger();
  private final List<CallClock> clocks = new CopyOnWriteArrayList<>();

  private final Map<Path, DiskThreads> directories = new HashMap<>();
  private final String suffix;

  /** The first threads, which only have the shards' write lanes. */
  private final int writeThreads;

  /** With several directories, replaced by the device's shared one when the directory is opened. */
  private volatile DiskScheduler scheduler = DeviceSchedulers.create();

  private volatile Runnable findDevice = () -> {};

  /**
   * The threads of one log directory.
   *
   * @param writers fill the page cache, which takes a core each at full speed
   * @param others open and sync, and so mostly wait for the device
   * @param coldReaders read from the device, and verify what they have read
   */
  record Counts(int writers, int others, int coldReaders) {
    /** {@code num.io.threads} includes the writers while they are at most half of it. */
    static Counts of(int ioThreads, int shards, int directories) {
      if (ioThreads < 1) {
        throw new IllegalArgumentException("At least one disk thread is needed, not " + ioThreads);
      }
      int coldReaders = Math.clamp(shards / directories / 2, MIN_COLD_THREADS, MAX_COLD_THREADS);
      if (shards <= ioThreads / 2) {
        return new Counts(shards, ioThreads - shards, coldReaders);
      }
      int writers = Math.max(ioThreads / 2, Math.ceilDiv(shards, directories));
      return new Counts(ioThreads == 1 ? 0 : writers, ioThreads, coldReaders);
    }
  }

  /** Starts {@code count} threads that work on a volume, and those for cold reads. */
  public DiskThreads(Volume volume, int count) {
    this(volume, Counts.of(count, 0, 1), "");
  }

  /** Starts the threads of each log directory; {@code count} is {@code num.io.threads}. */
  public static DiskThreads of(
      Volume volume, int count, int shards, List<Path> logDirs, Path metadataDir) {
    Map<Path, Counts> counts = new LinkedHashMap<>();
    logDirs.forEach(it -> counts.put(keyOf(it), Counts.of(count, shards, logDirs.size())));
    counts.putIfAbsent(keyOf(metadataDir), Counts.of(1, 0, 1));
    if (counts.size() == 1) {
      return new DiskThreads(volume, Counts.of(count, shards, 1), "");
    }
    DiskThreads common = new DiskThreads(volume, 1);
    counts.forEach(
        (path, own) ->
            common.directories.put(
                path, new DiskThreads(volume, own, "-dir" + common.directories.size())));
    var devices = new DeviceSchedulers();
    common.directories.forEach(
        (path, own) -> own.findDevice = () -> own.scheduler = devices.of(path));
    return common;
  }

  private static Path keyOf(Path directory) {
    return directory.toAbsolutePath().normalize();
  }

  private DiskThreads(Volume volume, Counts counts, String suffix) {
    this.volume = volume;
    this.suffix = suffix;
    writeThreads = counts.writers();
    addThreads(threads, "disk-", writeThreads, EAGER_WRITE_THREADS);
    addThreads(threads, "disk-", counts.others(), counts.others());
    addThreads(coldThreads, "cold-", counts.coldReaders(), MIN_COLD_THREADS);
    addThreads(
        housekeepers,
        "housekeeping-",
        Math.max(MIN_COLD_THREADS, Math.min(writeThreads, counts.others())),
        1);
  }

  /**
   * The eager ones take their memory now. Only a large machine has others, which wait for a task.
   */
  private void addThreads(List<DiskThread> all, String prefix, int count, int eager) {
    int first = all.size();
    for (int index = 0; index < count; index++) {
      ThreadFactory factory =
          Thread.ofPlatform()
              .name(prefix + all.size() + suffix)
              .daemon()
              .uncaughtExceptionHandler((ended, e) -> Defects.report(e))
              .factory();
      CallClock clock = new CallClock();
      clocks.add(clock);
      DiskThread standIn = index < eager ? null : all.get(first + index % eager);
      DiskThread thread =
          new DiskThread(task -> factory.newThread(() -> runMetered(task)), volume, clock, standIn);
      all.add(thread);
      if (standIn == null) {
        thread.start();
      }
    }
  }

  private void runMetered(Runnable thread) {
    ThreadMeter.set(bytes -> scheduler.meter(DiskUse.OTHER).count(bytes));
    thread.run();
  }

  /** The disk of a shard: its work is done here and completed there. */
  public Disk diskOf(Shard shard) {
    Map<Path, Disk> disks = new HashMap<>();
    directories.forEach((path, own) -> disks.put(path, own.diskOf(shard)));
    return new ThreadedDisk(
        shard,
        lanes(shard, threads.subList(0, writeThreads)),
        lanes(shard, threads.subList(writeThreads, threads.size())),
        lanes(shard, coldThreads),
        lanes(shard, housekeepers),
        disks,
        this);
  }

  private static List<ShardLane> lanes(Shard shard, List<DiskThread> threads) {
    return threads.stream().map(thread -> new ShardLane(shard, thread)).toList();
  }

  /**
   * Does what was submitted, completes it, and ends the threads; work that comes later fails. The
   * shards must still run.
   */
  @Override
  public void close() {
    List<DiskThread> all =
        Stream.of(threads, coldThreads, housekeepers).flatMap(List::stream).toList();
    all.forEach(DiskThread::finish);
    all.forEach(DiskThread::awaitEnd);
    directories.values().forEach(DiskThreads::close);
  }

  private record ThreadedDisk(
      Shard shard,
      List<ShardLane> writeLanes,
      List<ShardLane> lanes,
      List<ShardLane> coldLanes,
      List<ShardLane> housekeepingLanes,
      Map<Path, Disk> directories,
      DiskThreads owner)
      implements Disk {
    @Override
    public Disk of(Path directory) {
      Disk known = directories.isEmpty() ? this : directories.get(directory);
      return known != null ? known : directories.getOrDefault(keyOf(directory), this);
    }

    @Override
    public Disk of(VolumeFile segment) {
      return directories.isEmpty() ? this : Disk.super.of(segment);
    }

    @Override
    public boolean isStalled() {
      return !owner.suffix.isEmpty() && longestCallMs() >= DiskWait.STALL_MS;
    }

    @Override
    public DiskScheduler scheduler(Clock clock) {
      return owner.scheduler;
    }

    @Override
    public void findDevice() {
      owner.findDevice.run();
    }

    @Override
    public <E, R> CommitLane<E, R> commitLane(CommitWork<E, R> work) {
      return CommitThread.start(
          "commit-" + owner.commitThreads.incrementAndGet() + owner.suffix,
          owner.volume,
          work,
          owner.clocks);
    }

    @Override
    public long longestCallMs() {
      return owner.clocks.stream().mapToLong(CallClock::elapsedMs).max().orElse(0);
    }

    @Override
    public Lane lane(int key) {
      return of(lanes, key);
    }

    @Override
    public Lane lane(DiskUse use, int key) {
      Lane thread =
          switch (use.pool()) {
            case WRITE ->
                writeLanes.isEmpty() ? lane(key) : writeLanes.get(key % writeLanes.size());
            case GENERAL -> lane(key);
            case COLD -> of(coldLanes, key);
            case HOUSEKEEPING -> of(housekeepingLanes, key);
          };
      return owner.scheduler.lane(shard, use, thread);
    }

    private static Lane of(List<ShardLane> lanes, int key) {
      return lanes.get(indexOf(key, lanes.size()));
    }
  }

  /**
   * A log has a pair of keys, and a topic's pairs are consecutive. They go round the threads: two
   * partitions on one thread sync in turn, and leave the device idle. Distant keys are hash codes;
   * the multiplier is 2^32 by the golden ratio.
   */
  private static int indexOf(int key, int count) {
    int start = ((key >>> 8) * 0x9e3779b9) >>> 8;
    return (start + (key & 0xff) / 2 + (key & 1) * Math.ceilDiv(count, 2)) % count;
  }
}
