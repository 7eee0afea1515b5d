package io.barnabas.broker.share;

import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.share.SharePartitions.Target;
import io.barnabas.coordinator.share.delivery.Acquired;
import io.barnabas.coordinator.share.delivery.Demand;
import io.barnabas.coordinator.share.delivery.SharePartition;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Timers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Acquires records for one ShareFetch. Partitions are read one at a time, because reading locks the
 * records. If no partition has records, the fetch waits; it locks nothing while waiting for {@code
 * fetch.min.bytes}. Confined to the connection's shard.
 */
public final class ShareFetchExecution {
  /** The result of the fetch. A partition that is in neither map had no records. */
  public record Result(Map<Target, Acquired> acquired, Map<Target, Failure> failures) {}

  /**
   * The available bytes are polled, because partitions do not signal when they reach {@code
   * fetch.min.bytes}.
   */
  private static final long MEASURE_INTERVAL_MS = 20;

  private final SharePartitions partitions;
  private final Shard shard;
  private final ShareWaits waits;
  private final ReadMemory memory;
  private final Demand demand;
  private final int maxBytes;
  private final Result result = new Result(new LinkedHashMap<>(), new LinkedHashMap<>());
  private final CompletableFuture<Result> done = new CompletableFuture<>();
  private final Queue<Target> toRead = new ArrayDeque<>();
  private final List<Target> empty = new ArrayList<>();
  private final Set<Target> unverified = new LinkedHashSet<>();
  private final Map<Target, Integer> measured = new LinkedHashMap<>();
  private int minBytes;
  private boolean mayWait;
  private boolean hasEnough;
  private boolean isMeasureScheduled;
  private Timers.@Nullable Timer timer;
  private long records;
  private long bytes;
  private boolean isReading;
  private boolean isAdvancing;
  private boolean isStopped;

  /**
   * Creates a fetch without starting it.
   *
   * @param demand the limits for all partitions together
   */
  public ShareFetchExecution(SharePartitions partitions, Call<?> call, Demand demand) {
    this(partitions, call.shard(), partitions.waitsOf(call), demand);
  }

  private ShareFetchExecution(
      SharePartitions partitions, Shard shard, ShareWaits waits, Demand demand) {
    this.partitions = partitions;
    this.shard = shard;
    this.waits = waits;
    this.memory = partitions.on(shard).readMemory();
    this.demand = demand;
    this.maxBytes = Math.clamp(demand.maxBytes(), 1, memory.maxReadBytes());
  }

  /**
   * Completes when the fetch has records, has an error, or times out.
   *
   * @param newInSession the targets that this request added to the session
   */
  public CompletionStage<Result> start(
      List<Target> targets, List<Target> newInSession, int minBytes, long maxWaitMs) {
    this.minBytes = Math.min(minBytes, maxBytes);
    unverified.addAll(newInSession);
    mayWait = maxWaitMs > 0;
    // A fetch that cannot wait must read every partition, because a wake-up may be in flight or may
    // have gone to another member.
    toRead.addAll(waits.begin(this, targets, it -> !mayWait || unverified.contains(it)));
    isStopped |= !mayWait || targets.isEmpty();
    if (!isStopped) {
      timer = shard.timers().schedule(maxWaitMs, this::stop);
    }
    advance();
    return done;
  }

  /** Stops waiting for records. Must not be called before {@link #start}. */
  public void stop() {
    isStopped = true;
    advance();
  }

  /** Releases the locks of a result that cannot be sent. */
  public void giveBack() {
    result
        .acquired()
        .forEach(
            (target, acquired) ->
                tell(target, it -> it.giveBack(demand.memberId(), acquired.ranges())));
  }

  private void advance() {
    if (isAdvancing) {
      return;
    }
    isAdvancing = true;
    try {
      takeSteps();
    } catch (RuntimeException defect) {
      Defects.report(defect);
      end();
    }
    isAdvancing = false;
  }

  private void takeSteps() {
    while (!isReading && !done.isDone()) {
      boolean mayAcquire = minBytes <= 1 || hasEnough || isStopped || !result.failures().isEmpty();
      if (mayAcquire && !measured.isEmpty()) {
        requeueMeasured();
      } else if (!toRead.isEmpty() && !mayAcquire) {
        measure(toRead.remove());
      } else if (!toRead.isEmpty() && !isFull()) {
        read(toRead.remove());
      } else if (isStopped || isFull() || records > 0 || !result.failures().isEmpty()) {
        end();
      } else if (!empty.isEmpty()) {
        waits.add(this, empty.removeLast());
      } else {
        hasEnough = false;
        measureAgainSoon();
        break;
      }
    }
  }

  private void measure(Target target) {
    isReading = true;
    Stages.whenDone(
        partitions.availableBytes(shard, target, minBytes, unverified.remove(target)),
        (available, failure) -> {
          isReading = false;
          if (failure != null) {
            result.failures().put(target, Failure.of(failure));
          } else if (available == 0) {
            empty.add(target);
          } else {
            measured.put(target, available);
            hasEnough = measured.values().stream().mapToLong(it -> it).sum() >= minBytes;
          }
          advance();
        });
  }

  private void measureAgainSoon() {
    if (!measured.isEmpty() && !isMeasureScheduled) {
      isMeasureScheduled = true;
      shard
          .timers()
          .schedule(
              MEASURE_INTERVAL_MS,
              () -> {
                isMeasureScheduled = false;
                requeueMeasured();
                advance();
              });
    }
  }

  private void requeueMeasured() {
    toRead.addAll(measured.keySet());
    measured.clear();
  }

  private boolean isFull() {
    return records >= demand.maxRecords() || bytes >= maxBytes || (bytes > 0 && memory.isTight());
  }

  private void read(Target target) {
    isReading = true;
    Demand rest =
        new Demand(
            demand.memberId(),
            (int) (demand.maxRecords() - records),
            demand.isExact(),
            (int) (maxBytes - bytes),
            bytes == 0,
            demand.batchSize());
    Stages.whenDone(
        partitions.acquire(shard, target, rest, unverified.remove(target)),
        (acquired, failure) -> {
          isReading = false;
          if (failure == null) {
            add(target, acquired);
          } else {
            result.failures().put(target, Failure.of(failure));
          }
          advance();
        });
  }

  private void add(Target target, Acquired acquired) {
    if (acquired.ranges().isEmpty()) {
      empty.add(target);
      return;
    }
    result.acquired().put(target, acquired);
    records += acquired.count();
    bytes += acquired.batches().remaining();
    memory.hold(acquired.batches().remaining());
  }

  void onWoken(Target target, @Nullable Throwable failure) {
    if (failure == null) {
      toRead.add(target);
    } else {
      result.failures().put(target, Failure.of(failure));
    }
    advance();
  }

  private void end() {
    if (timer != null) {
      timer.cancel();
    }
    if (mayWait) {
      empty.forEach(target -> waits.add(this, target));
    }
    waits.end(this);
    unverified.forEach(target -> tell(target, SharePartition::verify));
    memory.hold(-bytes);
    done.complete(result);
  }

  private void tell(Target target, Consumer<SharePartition> message) {
    partitions.tell(target.key().groupId(), target.partition(), message);
  }
}
