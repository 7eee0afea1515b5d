package io.barnabas.simulator.mixed;

import io.barnabas.simulated.SimulatedLink;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulator.cluster.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs storms: periods of random faults on all clusters and on the network between them. */
final class Storms {
  private static final Logger LOG = LoggerFactory.getLogger(Storms.class);
  private static final int MAX_STORM_MS = 3_000;
  private static final int MAX_CUT_MS = 1_500;
  private static final int MAX_DOWN_MS = 500;
  private static final int AMBUSH_MS = 40;

  private final Scene scene;
  private final List<Site> sites;
  private final List<SimulatedLink> links = new ArrayList<>();
  private boolean isRaging;
  private boolean isSevered;

  Storms(Scene scene, List<Site> sites) {
    this.scene = scene;
    this.sites = sites;
    List<SimulatedVolume> others =
        sites.stream().skip(1).flatMap(it -> it.brokerMachines().stream()).toList();
    for (SimulatedVolume one : sites.getFirst().brokerMachines()) {
      for (SimulatedVolume other : others) {
        links.add(scene.world().network().link(one, other));
        links.add(scene.world().network().link(other, one));
      }
    }
  }

  /** Starts a storm, unless one is in progress. The storm ends after a random time. */
  void begin() {
    if (isRaging) {
      return;
    }
    isRaging = true;
    List<Runnable> ends =
        sites.stream()
            .map(site -> site.hardships().beginStorm(scene.chance().chance(300)))
            .toList();
    scene.later(MAX_CUT_MS, this::disturbLinks);
    scene.later(
        MAX_STORM_MS,
        () -> {
          LOG.info("The storm ends");
          isRaging = false;
          ends.forEach(Runnable::run);
          heal(links);
        });
  }

  /**
   * Crashes some brokers right after the condition becomes true. This targets states too brief for
   * random faults to hit.
   */
  void ambush(Site site, BooleanSupplier hasCome) {
    if (!hasCome.getAsBoolean()) {
      scene.later(AMBUSH_MS, () -> ambush(site, hasCome));
      return;
    }
    begin();
    int perMille = scene.chance().oneOf(List.of(0, 300, 300, 1_000));
    IntStream.rangeClosed(1, site.brokerPorts().size())
        .filter(_ -> scene.chance().chance(perMille))
        .forEach(
            broker ->
                scene.later(
                    AMBUSH_MS,
                    () ->
                        scene.later(MAX_DOWN_MS, site.crash(broker, scene.chance().chance(500)))));
  }

  private void disturbLinks() {
    if (!isRaging || links.isEmpty()) {
      return;
    }
    int perMille = scene.chance().oneOf(List.of(100, 400, 1_000));
    List<SimulatedLink> some = links.stream().filter(_ -> scene.chance().chance(perMille)).toList();
    boolean cuts = scene.chance().chance(600);
    LOG.info(
        "{} of {} links between the clusters are {}",
        some.size(),
        links.size(),
        cuts ? "cut" : "slow");
    some.forEach(
        cuts ? SimulatedLink::cut : link -> link.slowBy(scene.chance().nextLong(300 * Scene.MS)));
    scene.later(MAX_CUT_MS, () -> heal(some));
    scene.later(MAX_CUT_MS, this::disturbLinks);
  }

  private void heal(List<SimulatedLink> some) {
    if (!isSevered) {
      some.forEach(SimulatedLink::heal);
    }
  }

  /** Blocks all traffic between the clusters until {@link #rejoin}. */
  void sever() {
    LOG.info("The clusters are severed");
    isSevered = true;
    links.forEach(SimulatedLink::cut);
  }

  void rejoin() {
    LOG.info("The clusters are joined");
    isSevered = false;
    heal(links);
  }

  void awaitCalm() {
    scene.patience().require(() -> !isRaging, "The storm lasts");
    sites.forEach(Site::awaitHealth);
  }
}
