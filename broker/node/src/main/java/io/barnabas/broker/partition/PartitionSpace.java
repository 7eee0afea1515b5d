package io.barnabas.broker.partition;

import io.barnabas.environment.Stages;
import io.barnabas.log.LogConfig.Retention;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.replication.Replica;
import io.barnabas.replication.WholeLog;
import io.barnabas.replication.repair.ReplicaLifecycle;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one partition within its retention limits and its part of the disk. Between the periodic
 * retention checks, it checks whenever the log could otherwise pass a limit by much. Confined to
 * the partition's shard.
 */
final class PartitionSpace {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionSpace.class);

  /** A limit is checked each time that this fraction of it has passed. */
  private static final int CHECKS_PER_LIMIT = 20;

  private static final long MIN_CHECK_BYTES = 256 << 10;
  private static final long SHORT_CHECK_MS = 10_000;

  /** As Kafka's {@code log.initial.task.delay.ms}. */
  private static final long FIRST_CHECK_MS = 30_000;

  private final PartitionOwner owner;
  private final ReplicaLifecycle life;
  private ShardAllowance room;
  private LastRoom.@Nullable Claim claim;

  /** The size at the last check. */
  private long knownBytes;

  /** What a log had before a repair replaced it. Fetching that again is no growth. */
  private long replacedBytes;

  private long appendedBytes;
  private long checkBytes = Long.MAX_VALUE;
  private long checkedMs;
  private boolean isChecking;
  private boolean wasShort;

  /** A lowered limit waits for the periodic check, which leaves time to correct a mistyped one. */
  private boolean isLowered;

  PartitionSpace(PartitionOwner owner, ReplicaLifecycle life) {
    this.owner = owner;
    this.life = life;
    room = owner.roomIn(life.identity().directory());
  }

  private @Nullable WholeLog whole() {
    return life.replica().map(Replica::whole).orElse(null);
  }

  private long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(owner.shard().clock().monotonicNs());
  }

  void onOpened(WholeLog log) {
    checkedMs = nowMs() + (log.local().sizeBytes() > 0 ? FIRST_CHECK_MS : 0);
    replacedBytes = Math.max(replacedBytes, knownBytes);
    fit(log);
  }

  private void fit(WholeLog log) {
    knownBytes = log.local().sizeBytes();
    replacedBytes = knownBytes < replacedBytes ? replacedBytes : 0;
    log.local().segments().fitTo(room.segmentBytes());
    long limit = log.localLimitBytes();
    checkBytes = limit < 0 ? Long.MAX_VALUE : Math.max(MIN_CHECK_BYTES, limit / CHECKS_PER_LIMIT);
  }

  /** To be called when the log has its new config. */
  void onTerms(Retention before, Retention now) {
    WholeLog log = whole();
    if (log != null && !before.equals(now)) {
      long size = log.local().sizeBytes();
      isLowered |=
          (isLower(now.ms(), before.ms()) && size > 0)
              || (isLower(now.bytes(), before.bytes()) && size > now.bytes());
      checkedMs = nowMs() - SHORT_CHECK_MS;
      fit(log);
    }
  }

  private static boolean isLower(long limit, long before) {
    return limit >= 0 && (before < 0 || limit < before);
  }

  void onMoved() {
    release();
    room = owner.roomIn(life.identity().directory());
  }

  void release() {
    if (claim != null) {
      claim.end();
      claim = null;
    }
  }

  /** Takes room for an append; false if there is none. */
  boolean take(long bytes) {
    if (room.isShort()) {
      boolean fits = roomBytes() >= bytes;
      if (claim != null) {
        claim.noteRefused(!fits && room.leftBytes() >= bytes);
      }
      if (!fits) {
        return false;
      }
    }
    appendedBytes += bytes;
    if (appendedBytes >= checkBytes) {
      appendedBytes = 0;
      owner.shard().execute(this::check);
    }
    return room.take(bytes);
  }

  /** What the partition may still append; -1 if its directory can't be used. */
  long roomBytes() {
    if (room.hasFailed()) {
      return -1;
    }
    WholeLog log = room.isShort() ? whole() : null;
    if (log == null) {
      return room.leftBytes();
    }
    long sizeBytes = Math.max(log.local().sizeBytes(), replacedBytes);
    LastRoom last = room.lastRoom();
    if (claim == null || !claim.isOf(last)) {
      claim = last.new Claim(log.local().topicPartition().topic(), sizeBytes);
    }
    return claim.roomBytes(sizeBytes, room.leftBytes());
  }

  /** Whether the directory has room, but not for this topic. */
  boolean isFlooding(long bytes) {
    return room.leftBytes() >= bytes;
  }

  /** Applies retention if that is due. Called about once a second while the partition is in use. */
  void check() {
    WholeLog log = whole();
    if (log == null || isChecking) {
      return;
    }
    fit(log);
    boolean isShort = room.isShort() && !room.hasFailed();
    if (isShort || wasShort) {
      log.local().skipDeleteDelay(isShort);
    }
    if (isShort && (!wasShort || nowMs() - checkedMs >= SHORT_CHECK_MS)) {
      log.offloadBelow(log.local().segments().active().baseOffset());
      applyRetention();
    } else if ((isShort || (owner.checksRetentionEarly() && !isLowered)) && isDue(log)) {
      deleteOldSegments(log);
    }
    wasShort = isShort;
  }

  private boolean isDue(WholeLog whole) {
    PartitionLog log = whole.local();
    long limitMs = log.config().retention().ms();
    long limitBytes = whole.localLimitBytes();
    return (limitMs >= 0
            && nowMs() - checkedMs >= limitMs / CHECKS_PER_LIMIT
            && log.sizeBytes() > 0)
        || (limitBytes >= 0
            && log.sizeBytes() - log.segments().first().sizeBytes() >= Math.max(1, limitBytes));
  }

  /** The periodic check, which applies a lowered limit too. */
  void applyRetention() {
    isLowered = false;
    WholeLog log = whole();
    if (log != null) {
      deleteOldSegments(log);
    }
  }

  /** A failing disk is reported elsewhere, and the next check tries again. */
  private void deleteOldSegments(WholeLog log) {
    checkedMs = nowMs();
    isChecking = true;
    Stages.whenDone(
        Stages.attempt(log::deleteOldSegments),
        (_, failure) -> {
          isChecking = false;
          if (failure != null) {
            LOG.debug("The retention check of {} failed", log.local().topicPartition(), failure);
          }
        });
  }
}
