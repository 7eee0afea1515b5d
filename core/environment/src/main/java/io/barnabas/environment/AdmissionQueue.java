package io.barnabas.environment;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides which background work may use a device. At most <em>depth</em> turns run at once, so the
 * queue stands here, where commits can pass it. The depth shrinks while commits are slow, and grows
 * while they are fast and work waits. Waiting classes share the time by weight. Not thread-safe.
 *
 * @param <T> identifies a turn
 */
final class AdmissionQueue<T> {
  /** A longer turn stops counting towards the depth, so that hung work holds up nothing else. */
  static final long MAX_TURN_MS = 500;

  /** The second turn keeps the device busy while the first is handed over. */
  private static final int MIN_DEPTH = 2;

  private static final int MAX_DEPTH = 64;
  private static final long GROWTH_PAUSE_NS = 50_000_000;

  /** After this time without a commit, there is nobody to protect. */
  private static final long QUIET_NS = 5_000_000_000L;

  /** So many slow commits in a row are more than a hiccup. */
  private static final int SLOW_RUN = 8;

  private static final long MEMORY_NS = 600_000_000_000L;

  /** Charged until a turn's real duration is known. */
  private static final long DEPOSIT_NS = 10_000_000;

  /** While appends need the device, housekeeping rests this many times as long as it has worked. */
  private static final int MAX_REST_FACTOR = 19;

  /** A truncation or shutdown may have to wait for the cleaner's next turn. */
  private static final long MAX_REST_NS = 1_000_000_000;

  /** While the disk has room, housekeeping that is behind takes only a fifth of the time. */
  private static final int MIN_REST_FACTOR = 4;

  /**
   * With less of the disk left, housekeeping may get half of the time. It can then read what
   * producers write in the other half.
   */
  private static final double FILLING_ROOM = 0.25;

  /** The rest factor is the ramp, divided by how long the class has had work. */
  private static final long MAX_RAMP_NS = 600_000_000_000L;

  /** A class that asks again within this time has kept working. */
  private static final long IDLE_NS = 3_000_000_000L;

  private static final long MAX_SCRUB_REST_NS = 5 * MAX_REST_NS;

  private final Map<DiskUse, Line> lines = new EnumMap<>(DiskUse.class);
  private final LinkedHashMap<T, Running> running = new LinkedHashMap<>();
  private int depth = MAX_DEPTH;

  /**
   * The most turns that ran at once since the last commit. Those that delayed the next end before
   * it.
   */
  private int peak;

  private long virtualNs;
  private long changedNs;
  private long lastCommitNs;
  private int slowCommits;
  private long missedGoalNs;
  private boolean hasMissedGoal;
  private boolean mayGrow;
  private boolean isFull;
  private boolean isNeededByAppends;
  private boolean isFilling;
  private double rampNs = MAX_RAMP_NS;

  private final class Line {
    final LinkedHashSet<T> waiting = new LinkedHashSet<>();
    final DiskUse use;

    /** The time that the class has used, divided by its weight. The lowest goes next. */
    long usedNs;

    long restFromNs;
    long restNs;
    final long maxRestNs;
    long busyFromNs;

    Line(DiskUse use, long nowNs) {
      this.use = use;
      restFromNs = busyFromNs = nowNs;
      maxRestNs = use == DiskUse.SCRUB ? MAX_SCRUB_REST_NS : use.canWait() ? MAX_REST_NS : 0;
    }

    /** The scrub never ends, and so is never behind. */
    boolean canFallBehind() {
      return use.canWait() && use != DiskUse.SCRUB;
    }

    /** Falls as housekeeping falls behind, until its busy classes together have their share. */
    double restFactor() {
      if (!canFallBehind()) {
        return MAX_REST_FACTOR;
      }
      long classes =
          lines.values().stream()
              .filter(it -> it.canFallBehind() && restFromNs - it.restFromNs <= IDLE_NS)
              .count();
      return Math.clamp(
          rampNs / Math.max(1, restFromNs - busyFromNs),
          classes * (1.0 + (isFilling ? 1 : MIN_REST_FACTOR)) - 1,
          MAX_REST_FACTOR);
    }

    boolean rests(long nowNs) {
      return nowNs - restFromNs < restNs;
    }

    /** The class rests during its own turn too, so that it runs one at a time. */
    void start(long nowNs) {
      charge(DEPOSIT_NS);
      restFromNs = nowNs;
      restNs = Math.min(maxRestNs, MAX_REST_NS);
    }

    void end(long workedNs, long nowNs) {
      charge(workedNs - DEPOSIT_NS);
      restFromNs = nowNs;
      restNs = Math.min(maxRestNs, (long) (restFactor() * workedNs));
    }

    /** Beside readers, housekeeping that is behind gets the same share as beside appends. */
    private void charge(long durationNs) {
      usedNs +=
          (long) (durationNs * Math.min(1, restFactor() / DiskUse.COLD_READ.weight)) / use.weight;
    }
  }

  private record Running(AdmissionQueue<?>.Line line, long startNs) {}

  void add(DiskUse use, T turn, long nowNs) {
    Line line = lines.computeIfAbsent(use, it -> new Line(it, nowNs));
    if (line.waiting.isEmpty()) {
      line.busyFromNs = nowNs - line.restFromNs > IDLE_NS ? nowNs : line.busyFromNs;
      line.usedNs = Math.max(line.usedNs, virtualNs); // an idle class saves no credit
    }
    line.waiting.add(turn);
  }

  /** Returns whether the turn was still waiting. */
  boolean withdraw(DiskUse use, T turn) {
    Line line = lines.get(use);
    return line != null && line.waiting.remove(turn);
  }

  /** Takes the next turn that may start, if there is one. */
  @Nullable T poll(long nowNs) {
    while (!running.isEmpty()
        && nowNs - running.firstEntry().getValue().startNs() >= MAX_TURN_MS * 1_000_000) {
      end(running.firstEntry().getKey(), nowNs);
    }
    Line next = null;
    for (Line line : lines.values()) {
      if (!line.waiting.isEmpty()
          && !(mustGiveWay(line, nowNs) && line.rests(nowNs))
          && (next == null || line.usedNs < next.usedNs)) {
        next = line;
      }
    }
    isFull = next != null && !hasRoom(nowNs);
    if (next == null || isFull) {
      return null;
    }
    T turn = next.waiting.removeFirst();
    virtualNs = Math.max(virtualNs, next.usedNs);
    next.start(nowNs);
    running.put(turn, new Running(next, nowNs));
    peak = Math.max(peak, running.size());
    return turn;
  }

  /** Unlike other housekeeping, the scrub frees no space, so it also gives way to readers. */
  private boolean mustGiveWay(Line line, long nowNs) {
    Line reads = line.use == DiskUse.SCRUB ? lines.get(DiskUse.COLD_READ) : null;
    return isNeededByAppends || (reads != null && nowNs - reads.restFromNs < IDLE_NS);
  }

  boolean hasWaiting(DiskUse use) {
    Line line = lines.get(use);
    return line != null && !line.waiting.isEmpty();
  }

  /** Whether a run of commits was slow in the last ten minutes. */
  boolean hasMissedGoal(long nowNs) {
    return hasMissedGoal && nowNs - missedGoalNs < MEMORY_NS;
  }

  /** Whether work is waiting because the depth is used up. */
  boolean isFull() {
    return isFull;
  }

  private boolean hasRoom(long nowNs) {
    if (running.size() >= depth
        && depth < MAX_DEPTH
        && (mayGrow || nowNs - lastCommitNs > QUIET_NS)
        && nowNs - changedNs >= GROWTH_PAUSE_NS) {
      depth += 1 + depth / 8;
      changedNs = nowNs;
      mayGrow = false;
    }
    return running.size() < depth;
  }

  void end(T turn, long nowNs) {
    Running ended = running.remove(turn);
    if (ended != null) {
      ended.line().end(nowNs - ended.startNs(), nowNs);
    }
  }

  /**
   * Producers with a fixed window slow down with every delay, so even the gaps they leave are not
   * spare.
   */
  void noteNeededByAppends(boolean isNeeded) {
    isNeededByAppends = isNeeded;
  }

  /**
   * The ramp falls steeply with the room, because the last tenth of a disk may last only a minute,
   * while a disk that retention keeps four fifths full is in no hurry.
   */
  void noteRoom(double shareOfDisk) {
    isFilling = shareOfDisk < FILLING_ROOM;
    rampNs = MAX_RAMP_NS * (isFilling ? Math.pow(shareOfDisk / FILLING_ROOM, 3) : 1);
  }

  void noteCommit(boolean isSlow, long nowNs) {
    lastCommitNs = nowNs;
    mayGrow = !isSlow;
    slowCommits = isSlow ? slowCommits + 1 : 0;
    if (slowCommits >= SLOW_RUN) {
      hasMissedGoal = true;
      missedGoalNs = nowNs;
    }
    if (isSlow && peak > 0) {
      // Appends that bypass the journal keep the device busy between two turns.
      // A flush has several requests at the device, and skips the queue if it is late.
      boolean isOneEnough =
          isNeededByAppends || (hasWaiting(DiskUse.FLUSH) && !hasWaiting(DiskUse.COLD_READ));
      int minDepth = isOneEnough && !hasWaiting(DiskUse.WRITE_BACK) ? 1 : MIN_DEPTH;
      depth = Math.max(minDepth, Math.min(depth, 2 * peak) / 2);
      changedNs = nowNs;
    }
    peak = running.size();
  }
}
