package io.barnabas.cli.front;

import io.barnabas.broker.takeover.RollbackPlan;
import io.barnabas.broker.takeover.TakeoverRefusedException;
import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.storage.ServerConfigFile;
import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Volume;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.log.LogException;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.takeover.Finding;
import io.barnabas.metadata.takeover.MetadataCopy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code barnabas rollback}. */
@Command(
    name = "rollback",
    sortOptions = false,
    description = {
      "Prepare a stopped node's directories, so that Apache Kafka starts on them with all topics, records and settings. Run it on each node, as the user who owns the data.",
      "",
      "It works after a crash too, and is safe to interrupt and to repeat. It prints what Kafka can't serve. It refuses, and changes nothing, if Kafka would lose records or grant more access."
    },
    footer = {
      "",
      "Examples:",
      "  barnabas rollback --config /opt/kafka/config/server.properties --dry-run",
      "  barnabas rollback --config /opt/kafka/config/server.properties"
    })
final class RollbackCommand implements Callable<Integer> {
  private final Console console;
  private final Volume volume = new NioVolume();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      required = true,
      description = "The node's server.properties, with which Kafka will start. Required.")
  private Path file = Path.of("");

  @Option(
      names = "--override",
      paramLabel = "NAME=VALUE",
      description = "A setting that the node was started with, over those of the file.")
  private List<String> overrides = new ArrayList<>();

  @Option(
      names = "--release-version",
      paramLabel = "VERSION",
      description =
          "The Kafka release that will start, such as 3.9. By default, a single node gets the feature levels that it had under Kafka, or else keeps its own.")
  private @Nullable String release;

  @Option(names = "--dry-run", description = "Print what would be done, and change nothing.")
  private boolean isDryRun;

  RollbackCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Optional<MetadataVersion> version = Optional.ofNullable(release).map(RollbackCommand::parse);
    BrokerConfig config = ServerConfigFile.read(file, overrides, _ -> {});
    try {
      NodeRollback rollback = new NodeRollback(volume, config, console.out());
      if (!isDryRun) {
        rollback.finishInterrupted();
      }
      RollbackPlan plan = RollbackPlan.make(volume, config, version);
      if (!report(plan, config)) {
        return 1;
      }
      if (isDryRun) {
        console.out().println("This was a dry run. Nothing was changed.");
      } else {
        rollback.run(plan);
        console.out().println("Apache Kafka can start on this node now.");
      }
      return 0;
    } catch (TakeoverRefusedException | MetadataStoreException | LogException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    } catch (IOException | UncheckedIOException e) {
      throw new ClientException(
          "the rollback is not complete; repeat it once this is corrected: " + e, e);
    }
  }

  private static MetadataVersion parse(String release) {
    return MetadataVersion.parse(release)
        .orElseThrow(
            () ->
                new UsageException(
                    "--release-version takes a Kafka release from 3.7 to %s, not '%s'"
                        .formatted(releaseOf(MetadataVersion.NEWEST.toString()), release)));
  }

  /** Returns whether the rollback is possible. */
  private boolean report(RollbackPlan plan, BrokerConfig config) {
    PlanReport report = new PlanReport(console.out());
    console
        .out()
        .printf(
            "Node %d of cluster %s.%n",
            plan.owner().nodeId(), plan.owner().clusterId().orElse("?"));
    List<String> refusals = plan.findings(Finding.Weight.REFUSED);
    report.list("What stands in the way:", refusals);
    report.list(
        "What Kafka can't serve:",
        Stream.of(Finding.Weight.KEPT, Finding.Weight.LEFT_BEHIND)
            .flatMap(it -> plan.findings(it).stream())
            .toList());
    if (refusals.isEmpty()) {
      report.list("Steps:", steps(plan));
      report.list("Kafka needs:", needs(plan, config));
    }
    console.out().println();
    if (!refusals.isEmpty()) {
      console.out().println("The node can't be rolled back like this. Nothing was changed.");
    }
    console.out().flush();
    return refusals.isEmpty();
  }

  private static List<String> steps(RollbackPlan plan) {
    List<String> steps = new ArrayList<>();
    plan.unclean().forEach(it -> steps.add("Write the journal of " + it + " into the segments"));
    plan.forKafka()
        .ifPresent(
            it ->
                steps.add(
                    "Write a metadata log for Kafka (topics: %d)"
                        .formatted(it.image().topics().size())));
    steps.add(
        "Delete cleaner-offset-checkpoint, so that Kafka compacts each compacted topic from its start");
    return steps;
  }

  private static List<String> needs(RollbackPlan plan, BrokerConfig config) {
    List<String> needs = new ArrayList<>();
    if (config.cluster().zooKeeper().isEmpty()) {
      ClusterImage image = plan.forKafka().map(MetadataCopy::image).orElse(plan.image());
      String level = MetadataVersion.nameOf(KnownFeature.METADATA_VERSION.levelIn(image));
      needs.add("Release %s or later, for metadata.version %s".formatted(releaseOf(level), level));
    }
    if (config.cluster().isAlone()) {
      int id = plan.owner().nodeId();
      needs.add(
          "node.id=%d, process.roles=broker,controller, a controller listener, and controller.quorum.voters=%d@HOST:PORT of that listener. If Kafka's settings have controller.quorum.bootstrap.servers instead, run this command with those settings"
              .formatted(id, id));
    }
    return needs;
  }

  private static String releaseOf(String metadataVersion) {
    return metadataVersion.replaceFirst("-.*", "");
  }
}
