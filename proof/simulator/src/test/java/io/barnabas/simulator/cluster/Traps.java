package io.barnabas.simulator.cluster;

import io.barnabas.environment.Defects;
import io.barnabas.simulator.Simulation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Makes the callbacks of a {@link TrappedBroker} throw, one at a time, and records which of the
 * exceptions would fail a seed.
 */
public final class Traps {
  /**
   * How many simulation events to wait for an exception to be reported. A failed stage may cross a
   * disk and several shards first.
   */
  private static final int PATIENCE = 5_000;

  /**
   * Attempts per callback. One miss proves nothing, because the process may be killed before it
   * reports the exception.
   */
  private static final int TRIES = 3;

  private static @Nullable Traps current;

  private final Set<String> seen = new TreeSet<>();
  private final Map<String, Integer> misses = new HashMap<>();
  private final Set<String> triedInRun = new HashSet<>();
  private @Nullable String sprung;
  private int events;
  private int quietEvents;

  /** Uses a JDK exception type, as a real bug would. */
  private static RuntimeException planted(String site) {
    return new IllegalStateException("planted in " + site);
  }

  /**
   * Triggers as many traps as possible in one run, which may well break the cluster.
   *
   * @param quiet the number of events before the first trap
   */
  void run(Simulation simulation, long seed, int quiet) {
    triedInRun.clear();
    events = 0;
    quietEvents = quiet;
    current = this;
    try {
      simulation.run(seed);
    } catch (RuntimeException | Error thrown) {
      note(thrown);
    } finally {
      Defects.drain().forEach(this::note);
      current = null;
      sprung = null;
    }
  }

  Set<String> seen() {
    return seen;
  }

  Set<String> hidden() {
    Set<String> hidden = new TreeSet<>(misses.keySet());
    hidden.removeIf(site -> seen.contains(site) || misses.get(site) < TRIES);
    return hidden;
  }

  private void note(@Nullable Throwable failure) {
    if (failure == null || sprung == null) {
      return;
    }
    if (("planted in " + sprung).equals(failure.getMessage())) {
      seen.add(sprung);
      sprung = null;
    } else {
      note(failure.getCause());
    }
  }

  /** Called at the start of each callback. */
  public static void enter(String site) {
    Traps it = current;
    if (it != null
        && it.sprung == null
        && it.events >= it.quietEvents
        && !it.seen.contains(site)
        && it.misses.getOrDefault(site, 0) < TRIES
        && it.triedInRun.add(site)) {
      it.sprung = site;
      it.events = 0;
      it.quietEvents = 0;
      throw planted(site);
    }
  }

  /** Called before each event of the simulation. */
  public static void step() {
    Traps it = current;
    if (it != null) {
      Defects.drain().forEach(it::note);
      if (++it.events > PATIENCE && it.sprung != null) {
        it.misses.merge(it.sprung, 1, Integer::sum);
        it.sprung = null;
      }
    }
  }
}
