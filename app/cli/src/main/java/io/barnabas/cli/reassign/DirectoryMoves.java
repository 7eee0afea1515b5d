package io.barnabas.cli.reassign;

import io.barnabas.client.ClientException;
import io.barnabas.client.admin.LogDir;
import io.barnabas.client.admin.LogDirAdmin;
import io.barnabas.protocol.ErrorCode;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Moves replicas to other log directories of their brokers, and tells how far that is. */
record DirectoryMoves(LogDirAdmin admin, PrintStream out) {
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** Where a replica is, and where it is being copied to. */
  private record Place(@Nullable String current, @Nullable String future) {}

  private Map<ReplicaName, Place> places(Iterable<ReplicaName> replicas) {
    Map<ReplicaName, Place> places = new TreeMap<>();
    Map<Integer, List<LogDir>> described = new TreeMap<>();
    for (ReplicaName replica : replicas) {
      List<LogDir> dirs = described.computeIfAbsent(replica.broker(), admin::describe);
      places.put(replica, new Place(find(dirs, replica, false), find(dirs, replica, true)));
    }
    return places;
  }

  private static @Nullable String find(List<LogDir> dirs, ReplicaName name, boolean isFuture) {
    for (LogDir dir : dirs) {
      for (LogDir.Replica replica : dir.replicas()) {
        if (replica.partition().equals(name.partition()) && replica.isFuture() == isFuture) {
          return dir.path();
        }
      }
    }
    return null;
  }

  /** Prints a line for each; returns whether none is under way. */
  boolean report(SortedMap<ReplicaName, String> wanted) {
    Map<ReplicaName, Place> places = places(wanted.keySet());
    List<String> lines = new ArrayList<>();
    wanted.forEach((name, path) -> lines.add(line(name, path, places.get(name))));
    out.println(String.join(System.lineSeparator(), lines));
    return places.values().stream().allMatch(place -> place.future() == null);
  }

  private static String line(ReplicaName name, String wanted, @Nullable Place place) {
    if (place == null || place.current() == null) {
      return "Partition %s is not found in any live log dir on broker %d. There is likely an offline log directory on the broker."
          .formatted(name.partition(), name.broker());
    }
    if (place.future() == null) {
      return place.current().equals(wanted)
          ? "Reassignment of replica " + name + " completed successfully."
          : "Partition %s on broker %d is not being moved from log dir %s to %s."
              .formatted(name.partition(), name.broker(), place.current(), wanted);
    }
    return place.future().equals(wanted)
        ? "Reassignment of replica " + name + " is still in progress."
        : "Partition %s on broker %d is being moved to log dir %s instead of %s."
            .formatted(name.partition(), name.broker(), place.future(), wanted);
  }

  /** Begins the moves. A replica that is new on its broker has to come there first. */
  void begin(SortedMap<ReplicaName, String> wanted, long timeoutMs) {
    SortedMap<ReplicaName, String> pending = new TreeMap<>(wanted);
    long endNs = System.nanoTime() + Duration.ofMillis(timeoutMs).toNanos();
    while (true) {
      for (ReplicaName name : new TreeSet<>(pending.keySet())) {
        if (hasBegun(name, pending.getOrDefault(name, ""))) {
          out.printf(
              "Successfully started moving log directory to %s for replica %s with broker %d %n",
              pending.remove(name), name.partition(), name.broker());
        }
      }
      if (pending.isEmpty()) {
        return;
      }
      if (System.nanoTime() > endNs) {
        throw new ClientException(
            "Timed out before log directory move%s could be started for: %s"
                .formatted(pending.size() == 1 ? "" : "s", Plan.joined(pending.keySet())));
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private boolean hasBegun(ReplicaName name, String path) {
    ErrorCode error = admin.move(name.broker(), name.partition(), path);
    return switch (error) {
      case NONE -> true;
      case REPLICA_NOT_AVAILABLE -> false;
      default ->
          throw new ClientException("Failed to alter dir for " + name + ": " + error.message());
    };
  }

  /** Has replicas that are being copied stay where they are. */
  void cancel(SortedMap<ReplicaName, String> wanted, long timeoutMs) {
    SortedMap<ReplicaName, String> back = new TreeMap<>();
    places(wanted.keySet())
        .forEach(
            (name, place) -> {
              if (place.future() != null && place.current() != null) {
                back.put(name, place.current());
              }
            });
    if (back.isEmpty()) {
      out.println("None of the specified partition moves are active.");
    } else {
      begin(back, timeoutMs);
    }
  }
}
