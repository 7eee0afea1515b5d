package io.barnabas.simulator;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a committed offset is never read stale: an OffsetFetch sent after a commit was
 * acknowledged returns that offset, a later offset or an error. Queries every broker that ever had
 * a replica of the group's partition, which includes former coordinators. The workload must commit
 * strictly increasing offsets.
 */
public final class OffsetFreshness {
  private static final int VERSION = 9;
  private static final long MAX_PAUSE_NS = 200_000_000;
  private static final long NO_OFFSET = -1;

  /** Limits the requests that queue in a paused broker's socket. */
  private static final int MAX_IN_FLIGHT = 8;

  private final SimulatedWorld world;
  private final Watch watch;
  private final @Nullable Routes routes;
  private final BooleanSupplier isRunning;

  /** The highest acknowledged offsets, by group and then by partition. */
  private final Map<String, Map<String, Long>> acknowledged = new HashMap<>();

  /**
   * @param routes null for a single broker, where the coordinator never changes
   * @param isRunning whether the workload's clients may send requests
   */
  public OffsetFreshness(
      SimulatedWorld world, Watch watch, @Nullable Routes routes, BooleanSupplier isRunning) {
    this.world = world;
    this.watch = watch;
    this.routes = routes;
    this.isRunning = isRunning;
  }

  /** Called when an offset commit, or the transaction that contains it, is acknowledged. */
  public void onAcknowledged(String group, String topic, int partition, long offset) {
    boolean isFirst = !acknowledged.containsKey(group);
    acknowledged
        .computeIfAbsent(group, _ -> new TreeMap<>())
        .merge(topic + "-" + partition, offset, Math::max);
    if (isFirst && routes != null) {
      askAll(routes, group, new TreeMap<>(), world.randomness().fork());
    }
  }

  private void askAll(
      Routes cluster, String group, Map<Integer, Broker> byPort, SeededRandomness chance) {
    if (isRunning.getAsBoolean()) {
      cluster
          .replicas(InternalTopics.OFFSETS, cluster.partitionOf(InternalTopics.OFFSETS, group))
          .forEach(port -> byPort.computeIfAbsent(port, _ -> new Broker(cluster, port, group)));
      byPort.values().forEach(Broker::ask);
    }
    world.schedule(
        chance.nextLong(MAX_PAUSE_NS),
        "offset fetch",
        () -> watch.guard(() -> askAll(cluster, group, byPort, chance)));
  }

  private final class Broker {
    private final Routes cluster;
    private final int port;
    private final String group;
    private final WireClient client;
    private int inFlight;

    Broker(Routes cluster, int port, String group) {
      this.cluster = cluster;
      this.port = port;
      this.group = group;
      client = new WireClient(world, watch, port);
    }

    void ask() {
      if (inFlight == MAX_IN_FLIGHT) {
        return;
      }
      inFlight++;
      Map<String, Long> least = new TreeMap<>(acknowledged.getOrDefault(group, Map.of()));
      client.ask(
          VERSION,
          new OffsetFetchRequest()
              .requireStable(true)
              .groups(List.of(new OffsetFetchRequestGroup().groupId(group).topics(null))),
          OffsetFetchResponse.class,
          response -> {
            inFlight--;
            check(least, response.groups().getFirst());
          },
          () -> inFlight--);
    }

    private void check(Map<String, Long> least, OffsetFetchResponseGroup response) {
      switch (WireClient.errorOf(response.errorCode())) {
        case NONE -> requireAtLeast(least, response);
        case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS -> {}
        default -> throw new Violation("Offsets can't be fetched: " + response);
      }
    }

    private boolean hasStoppedSuccessor() {
      return cluster.hasStoppedSuccessor(
          port, InternalTopics.OFFSETS, cluster.partitionOf(InternalTopics.OFFSETS, group));
    }

    private void requireAtLeast(Map<String, Long> least, OffsetFetchResponseGroup response) {
      Map<String, Long> found = new HashMap<>();
      for (var topic : response.topics()) {
        for (var partition : topic.partitions()) {
          String name = topic.name() + "-" + partition.partitionIndex();
          found.put(name, partition.committedOffset());
          if (partition.errorCode() == ErrorCode.UNSTABLE_OFFSET_COMMIT.code()) {
            least.remove(name);
          }
        }
      }
      least.forEach(
          (name, committed) -> {
            long offset = found.getOrDefault(name, NO_OFFSET);
            if (offset < committed && !hasStoppedSuccessor()) {
              throw new Violation(
                  "Stale offset: %s has committed %d of %s, but the broker at port %d returns %d"
                      .formatted(group, committed, name, port, offset));
            }
          });
    }
  }
}
