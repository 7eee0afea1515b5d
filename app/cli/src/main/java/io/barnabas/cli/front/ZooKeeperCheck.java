package io.barnabas.cli.front;

import io.barnabas.broker.takeover.ZooKeeperCluster;
import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ZooKeeperSettings;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.text.ShellWord;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.takeover.Finding;
import io.barnabas.zookeeper.Survey;
import io.barnabas.zookeeper.session.Znodes;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells what a broker would take over from a Kafka that has its metadata in ZooKeeper. Kafka may be
 * running.
 */
record ZooKeeperCheck(PrintStream out, Path file, BrokerConfig config) {
  /** Returns whether it can be taken over. */
  boolean run() {
    ZooKeeperSettings settings = config.cluster().zooKeeper().orElseThrow();
    try (Znodes znodes = Znodes.visit(settings)) {
      String clusterId =
          new ZooKeeperCluster(new NioVolume(), config)
              .existingId(znodes)
              .orElseThrow(
                  () ->
                      new ClientException(
                          "ZooKeeper at "
                              + settings
                              + " has no cluster: there is nothing to take over"));
      out.printf("Cluster %s, in ZooKeeper at %s.%n%n", clusterId, settings);
      return print(Survey.of(znodes, clusterId, config));
    }
  }

  private boolean print(Survey survey) {
    ClusterImage image = survey.image();
    out.println("Taken over as they are:");
    out.printf(
        "  %d topics with %d partitions: replicas, records, producers' state%n",
        image.topics().size(),
        image.topics().all().stream().mapToInt(it -> it.partitions().size()).sum());
    out.printf(
        "  configs of %d topics or brokers, %d ACLs, quotas of %d clients, %d users%n",
        image.configs().size(),
        image.acls().byId().size(),
        image.quotas().byEntity().size(),
        image.users().byName().size());
    out.println("  groups with their committed offsets (__consumer_offsets)");
    PlanReport report = new PlanReport(out);
    report.list(
        "In " + file + ":",
        Stream.concat(config.warnings().stream(), config.notes().stream()).toList());
    report.list(ChangedDefaults.TITLE, ChangedDefaults.of(config));
    report.list(
        "No broker has used these log.dirs; their replicas begin empty (Kafka's default is /tmp/kafka-logs):",
        config.storage().logDirs().stream()
            .filter(it -> !Files.exists(Path.of(it, MetaProperties.FILE_NAME)))
            .toList());
    report.list("Kept, as far as it goes:", texts(survey, Finding.Weight.KEPT));
    report.list(
        "Not taken along (ZooKeeper still has it):", texts(survey, Finding.Weight.LEFT_BEHIND));
    List<String> obstacles = texts(survey, Finding.Weight.REFUSED);
    report.list("What stands in the way:", obstacles);
    out.println();
    if (!obstacles.isEmpty()) {
      out.println("It can't be taken over like this. Nothing was changed.");
      return false;
    }
    out.println(
        "A rollback needs Kafka 2.3 or later: earlier ones can't read the groups any more.");
    String first =
        survey.running().isEmpty() ? "" : "stop all of the brokers " + survey.running() + ", then ";
    out.printf(
        "Nothing was changed. To take it over, %srun on each: kafka-server-start.sh %s%n",
        first, ShellWord.of(file));
    return true;
  }

  private static List<String> texts(Survey survey, Finding.Weight weight) {
    return survey.findings().stream()
        .filter(it -> it.weight() == weight)
        .map(Finding::text)
        .toList();
  }
}
