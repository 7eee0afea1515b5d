package io.barnabas.simulator.mixed;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.cluster.Mix;
import io.barnabas.simulator.cluster.Site;
import java.util.EnumSet;
import java.util.List;

/**
 * A short run of a schedule topic alone. One broker is away while the others clean, and may lead
 * afterwards. Every eighth seed fails over to a mirror instead. It has the storms of {@link
 * ScheduleSimulation}, but no disk faults, accidents or backup.
 */
public final class ScheduleCleaningSimulation implements Simulation {
  private static final int MAX_DELAY_MS = 4_000;

  @Override
  public Outcome run(long seed) {
    Mix any = Mix.of(seed, false);
    Mix first =
        new Mix(
            any.shape(),
            EnumSet.of(Mix.Feature.COMPACTION),
            any.troubles(),
            List.of(),
            List.of(),
            any.tiering());
    Scene scene = Scene.of(seed);
    List<Site> sites =
        Site.of(
            scene.world(),
            scene.watch(),
            scene.patience(),
            seed % 8 == 7 ? List.of(first, first.after(first)) : List.of(first));
    sites.forEach(
        it -> it.start(List.of(), sites.size() > 1 ? List.of(InternalTopics.OFFSETS) : List.of()));
    List<SiteClient> clusters = sites.stream().map(it -> new SiteClient(scene, it)).toList();
    Storms storms = new Storms(scene, sites);
    Schedules schedules = new Schedules(scene, clusters, MAX_DELAY_MS);
    if (sites.size() > 1) {
      schedules.moveTo(storms, clusters.getLast(), true);
    } else {
      missCleaning(scene, sites.getFirst(), schedules);
      storms.begin();
    }
    storms.awaitCalm();
    sites.forEach(Site::calm);
    schedules.finish();
    return new Outcome(
        scene.world().trace().hash(),
        "%s, %d events".formatted(scene.story(), scene.world().trace().count()));
  }

  private static void missCleaning(Scene scene, Site site, Schedules schedules) {
    scene.patience().waitFor(() -> false, 700 * Scene.MS);
    int away = 1 + scene.chance().nextInt(3);
    Runnable restart = site.crash(away, scene.chance().chance(500));
    scene.patience().waitFor(() -> false, 2_000 * Scene.MS);
    schedules.stopProducers();
    restart.run();
    site.awaitHealth();
    scene.later(500, site.crash(away % 3 + 1, scene.chance().chance(500)));
    site.awaitHealth();
  }
}
