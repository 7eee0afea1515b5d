package io.barnabas.cli.front;

import io.barnabas.broker.takeover.TakeoverPlan;
import io.barnabas.client.Cluster;
import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.takeover.ConfigReview;
import io.barnabas.metadata.takeover.Finding;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks whether the nodes of a KRaft cluster can be replaced one by one. */
record KraftCheck(PrintStream out) {
  private static final String NODE_BY_NODE =
      "Replace one node at a time: shut Kafka down cleanly, and run kafka-server-start.sh with its server.properties.";

  /**
   * Checks a running cluster.
   *
   * @param file the settings of one of its nodes
   */
  boolean run(Cluster cluster, @Nullable BrokerConfig file) {
    KraftSurvey survey = new KraftSurvey(cluster);
    Set<Integer> brokers = new TreeSet<>(survey.view().nodes().keySet());
    out.printf(
        "Cluster %s, running: brokers %s, controllers %s, metadata.version %s, %d topics with %d partitions.%n",
        survey.image().clusterId(),
        brokers,
        survey.voters(),
        MetadataVersion.nameOf(KnownFeature.METADATA_VERSION.levelIn(survey.image())),
        survey.view().allTopics().size(),
        survey.view().allTopics().stream().mapToInt(it -> it.partitions().size()).sum());
    boolean isAlone = brokers.size() == 1 && brokers.equals(survey.voters());
    PlanReport report = new PlanReport(out);
    report.list("Before you stop a node:", survey.cautions());
    report.list("In the brokers' settings:", survey.warnings());
    report.listSettings(survey.image(), file);
    report.list(
        "Not checked, because brokers do not report them:",
        List.of(
            "the secrets of %s, and the settings of dedicated controllers: run this on each node with its server.properties"
                .formatted(file == null ? "all nodes" : "other nodes")));
    return conclude(survey.image(), survey.obstacles(), isAlone);
  }

  /** Checks the cluster metadata in a stopped node's directories. */
  boolean run(TakeoverPlan plan, @Nullable BrokerConfig file) {
    out.printf(
        "Cluster %s, node %d. The cluster has other nodes, so this one stays in it.%n",
        plan.image().clusterId(), plan.owner().nodeId());
    PlanReport report = new PlanReport(out);
    report.listSettings(plan.image(), file);
    report.list(
        "Not checked, because the directories do not record them:",
        List.of(
            "the nodes' settings and health: run this with --bootstrap-server while the cluster runs"));
    return conclude(plan.image(), List.of(), false);
  }

  private boolean conclude(ClusterImage image, List<String> known, boolean isAlone) {
    List<String> obstacles = new ArrayList<>(known);
    image
        .features()
        .forEach((name, level) -> KnownFeature.obstacle(name, level).ifPresent(obstacles::add));
    // Taking over a single node upgrades it to the newest feature levels.
    if (!isAlone && !MetadataVersion.OLDEST.isReachedBy(image)) {
      obstacles.add(
          "metadata.version is below %s: raise it with Kafka's kafka-features.sh upgrade"
              .formatted(MetadataVersion.OLDEST));
    }
    List<String> kept = new ArrayList<>();
    for (Finding finding : ConfigReview.of(image)) {
      (finding.weight() == Finding.Weight.REFUSED ? obstacles : kept).add(finding.text());
    }
    PlanReport report = new PlanReport(out);
    report.list("Kept, as far as it goes:", kept);
    report.list("What stands in the way:", obstacles);
    out.println();
    if (!obstacles.isEmpty()) {
      out.println("It can't be migrated like this. Nothing was changed.");
      return false;
    }
    out.println("It can be migrated. Nothing was changed.");
    out.println(
        isAlone
            ? "This is a single node, which is taken over: stop Kafka, and run this check on its server.properties."
            : NODE_BY_NODE);
    return true;
  }
}
