package io.barnabas.broker.partition;

import io.barnabas.environment.Shard;
import io.barnabas.log.TopicPartition;
import io.barnabas.observability.status.SyncTimes;
import io.barnabas.replication.repair.ReplicaFault;
import io.barnabas.replication.repair.Standing;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Tracks this broker's faulty replicas. Thread-safe. */
public final class ReplicaFaults {
  private final Map<TopicPartition, ReplicaFault> faults = new ConcurrentHashMap<>();
  private final AtomicLong changes = new AtomicLong();
  private final AtomicLong incidents = new AtomicLong();
  private final Map<Integer, Set<Path>> hungByShard = new ConcurrentHashMap<>();
  private volatile Runnable listener = () -> {};
  private volatile SyncTimes.Source syncTimes =
      (_, _) -> CompletableFuture.completedStage(new SyncTimes(List.of()));
  private volatile Consumer<Path> onHung = _ -> {};

  public void measureSyncsBy(SyncTimes.Source source, Consumer<Path> whileHung) {
    syncTimes = source;
    onHung = whileHung;
  }

  /** Returns the sync times of the disks that hold the replicas. */
  public CompletionStage<SyncTimes> syncTimes(Shard asker, boolean probesFirst) {
    return syncTimes.get(asker, probesFirst);
  }

  /** Sets the listener, which is called on a partition's shard when its fault changes. */
  public void tell(Runnable newListener) {
    listener = newListener;
  }

  void set(TopicPartition partition, Optional<ReplicaFault> fault) {
    faults.compute(partition, (_, _) -> fault.orElse(null));
    changes.incrementAndGet();
    listener.run();
  }

  void setHung(int shard, Set<Path> directories) {
    hungByShard.put(shard, Set.copyOf(directories));
    directories.forEach(onHung);
  }

  /** Whether a write in a log directory has outlasted {@code log.disk.timeout.ms}. */
  public boolean isHung(Path directory) {
    return hungByShard.values().stream().anyMatch(it -> it.contains(directory));
  }

  void countIncident() {
    incidents.incrementAndGet();
  }

  /** How often corruption or a likely loss was found since the start. */
  public long incidents() {
    return incidents.get();
  }

  /** Returns a counter that increases with every change. */
  public long changes() {
    return changes.get();
  }

  public Standing standingOf(TopicPartition partition) {
    ReplicaFault fault = faults.get(partition);
    return fault == null ? Standing.ONLINE : fault.standing();
  }

  public Map<TopicPartition, ReplicaFault> all() {
    return new HashMap<>(faults);
  }
}
