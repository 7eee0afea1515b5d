package io.barnabas.metadata.session;

import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a dead broker from one that only a firewall in front of the controller rejects. Both refuse
 * the controller's probes. Confined to the controller's shard.
 */
final class Witnesses {
  private final Controller controller;
  private final BrokerProbe probe;
  private final Function<BrokerRegistration, BrokerSession> sessionOf;

  /** By leader, the members of its ISRs in the image at that offset. */
  private Map<Integer, Set<Integer>> inSync = Map.of();

  private long inSyncOffset = -1;

  Witnesses(
      Controller controller,
      BrokerProbe probe,
      Function<BrokerRegistration, BrokerSession> sessionOf) {
    this.controller = controller;
    this.probe = probe;
    this.sessionOf = sessionOf;
  }

  /**
   * A leader is dead once all its in-sync followers on other nodes have lost it too. Without such
   * followers, it is enough that another broker is not rejected.
   */
  CompletionStage<Boolean> confirmDeathOf(int id, BrokerSession suspect) {
    Map<Integer, BrokerRegistration> brokers = controller.image().brokers();
    Predicate<BrokerRegistration> isOther =
        it -> it.id() != id && it.isInService() && !sessionOf.apply(it).isInProcess();
    List<BrokerRegistration> followers =
        inSyncWith(id).stream()
            .filter(controller.reports()::hasReported)
            .flatMap(it -> Stream.ofNullable(brokers.get(it)))
            .filter(isOther.and(it -> !sessionOf.apply(it).isDead()))
            .toList();
    if (!followers.isEmpty()) {
      return CompletableFuture.completedStage(
          followers.stream().allMatch(it -> controller.reports().isCut(it.id(), id)));
    }

    List<BrokerRegistration> reachable =
        brokers.values().stream()
            .filter(isOther.and(it -> sessionOf.apply(it).isReachable()))
            .toList();
    return reachable.stream()
        .filter(it -> !sessionOf.apply(it).isRefused())
        .min(Comparator.comparingLong(it -> sessionOf.apply(it).silentMs()))
        .map(it -> isReached(it, suspect))
        .orElseGet(() -> CompletableFuture.completedStage(reachable.isEmpty()));
  }

  private Set<Integer> inSyncWith(int leader) {
    ClusterImage image = controller.image();
    if (inSyncOffset != image.offset()) {
      inSyncOffset = image.offset();
      inSync =
          image.topics().all().stream()
              .flatMap(it -> it.partitions().stream())
              .collect(
                  Collectors.groupingBy(
                      PartitionImage::leader,
                      Collectors.flatMapping(it -> it.isr().stream(), Collectors.toSet())));
    }
    return inSync.getOrDefault(leader, Set.of());
  }

  /** A dedicated controller may lack the listener's protocol. Then a heartbeat has to tell. */
  private CompletionStage<Boolean> isReached(BrokerRegistration witness, BrokerSession suspect) {
    BrokerSession session = sessionOf.apply(witness);
    return probe
        .probeOnce(witness)
        .thenApply(
            result -> {
              session.onProbed(result);
              return result == BrokerProbe.Result.ALIVE
                  || (result == BrokerProbe.Result.UNKNOWN && session.hasOutlived(suspect));
            });
  }
}
