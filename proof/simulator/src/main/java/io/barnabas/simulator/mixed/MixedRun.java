package io.barnabas.simulator.mixed;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.simulator.Simulation.Outcome;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.cluster.Mix;
import io.barnabas.simulator.cluster.PipelineWorkload;
import io.barnabas.simulator.cluster.Site;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Runs one {@link Plan}. */
final class MixedRun {
  private final Plan plan;
  private final boolean hasSchedules;
  private final Scene scene;
  private final List<Site> sites;
  private final List<SiteClient> clusters;
  private final Storms storms;
  private final CommandPostconditions promises;
  private final Set<SiteClient> commanded = new HashSet<>();

  MixedRun(long seed, Plan plan, boolean hasSchedules) {
    this.hasSchedules = hasSchedules;
    this.plan = plan;
    scene = Scene.of(seed);
    sites = Site.of(scene.world(), scene.watch(), scene.patience(), plan.mixes());
    clusters = sites.stream().map(it -> new SiteClient(scene, it)).toList();
    storms = new Storms(scene, sites);
    promises = new CommandPostconditions(scene);
  }

  Outcome run() {
    try {
      startClusters();
      Optional<Migration> migration =
          plan.mirroring()
              .filter(_ -> !hasSchedules)
              .map(it -> new Migration(scene, storms, it, clusters, this::interlude));
      Applications applications = migration.map(Migration::run).orElseGet(this::startApplications);
      Optional<Schedules> schedules =
          hasSchedules ? Optional.of(new Schedules(scene, clusters, 8_000)) : Optional.empty();
      schedules
          .filter(_ -> clusters.size() > 1)
          .ifPresent(it -> it.moveTo(storms, clusters.getLast(), scene.chance().chance(500)));
      for (SiteClient cluster : clusters) {
        giveCommands(cluster);
        storms.awaitCalm();
        cluster.site().hardships().sufferDiskFaults(cluster == applications.home());
        sufferAccidents(cluster.site());
      }
      scene.tell("end");
      sites.forEach(Site::calm);
      schedules.ifPresent(Schedules::finish);
      finish(applications);
      migration.ifPresent(Migration::audit);
      sites.forEach(site -> site.restore(scene.chance().nextLong()));
    } catch (RuntimeException | AssertionError e) {
      Violation violation =
          new Violation(this + ": " + (e instanceof Violation ? e.getMessage() : e));
      violation.initCause(e);
      throw violation;
    }
    return new Outcome(
        scene.world().trace().hash(),
        "%s, %s, %d events"
            .formatted(plan.first().features(), this, scene.world().trace().count()));
  }

  private void startClusters() {
    for (Site site : sites) {
      Mix mix = site.mix();
      List<CreatableTopic> topics = new ArrayList<>();
      Set<String> internal = new LinkedHashSet<>(mix.internalTopics());
      if (site == sites.getFirst()) {
        topics.addAll(mix.topics(sites.size() == 1 || scene.chance().chance(500)));
      }
      if (sites.size() == 1 && mix.hasBackup()) {
        topics.addAll(PipelineWorkload.topics(mix));
      }
      if (sites.size() > 1 || mix.hasBackup()) {
        internal.add(InternalTopics.OFFSETS);
      }
      topics.addAll(mix.localTopics());
      site.start(topics, List.copyOf(internal));
    }
  }

  private Applications startApplications() {
    SiteClient home = clusters.getFirst();
    Applications applications = new Applications(scene, home, 0, home.newProducerId(null), false);
    applications.start();
    return applications;
  }

  /**
   * Sometimes runs commands and accidents between two migration steps, instead of after the
   * migration.
   */
  private void interlude() {
    for (SiteClient cluster : clusters) {
      if (scene.chance().chance(250)) {
        giveCommands(cluster);
      }
      if (scene.chance().chance(300)) {
        sufferAccidents(cluster.site());
      }
    }
  }

  private void giveCommands(SiteClient cluster) {
    if (commanded.add(cluster)) {
      for (Command.Kind kind : plan.commands()) {
        if (kind.suits(cluster.site().mix())) {
          scene.tell(kind + " in " + cluster);
          storms.begin();
          scene.pass(300);
          kind.give(new Command.Desk(scene, cluster, promises));
        }
      }
    }
  }

  private void sufferAccidents(Site site) {
    if (site.hardships().hasAccidentLeft()) {
      storms.awaitCalm();
      scene.tell("accident in " + site);
      site.hardships().sufferAccidents();
    }
  }

  private void finish(Applications applications) {
    applications.finish();
    promises.requireKept();
    for (SiteClient cluster : clusters) {
      if (cluster.site().mix().hasBackup()) {
        deleteWipedTopics(cluster);
      }
      cluster.site().finishUploads(it -> cluster.endOffset(Partition.of(it)));
    }
    for (Site site : sites) {
      site.stop();
      if (site == applications.home().site()) {
        applications.auditFiles();
      } else {
        site.audit((_, _) -> {});
      }
    }
  }

  /**
   * Deletes topics whose only replica was wiped. Such a replica waits for the operator, and no
   * restore point is complete meanwhile.
   */
  private static void deleteWipedTopics(SiteClient cluster) {
    Predicate<PartitionImage> isWiped =
        it ->
            it.replicaSet().directories().equals(List.of(ReplicaSet.LOST_DIRECTORY))
                && cluster.site().hardships().mayHaveLostFiles(it.replicas().getFirst());
    for (TopicImage topic : cluster.site().image().topics().all()) {
      if (topic.partitions().stream().anyMatch(isWiped)) {
        cluster.site().giveUp(topic.name());
        cluster.deleteTopic(topic.name());
      }
    }
  }

  @Override
  public String toString() {
    return "%s %s at %d ms"
        .formatted(
            scene.story(),
            sites.stream().map(Site::hardships).toList(),
            scene.world().nowNs() / Scene.MS);
  }
}
