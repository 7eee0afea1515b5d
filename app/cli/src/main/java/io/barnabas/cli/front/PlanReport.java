package io.barnabas.cli.front;

import io.barnabas.broker.takeover.TakeoverPlan;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.text.ShellWord;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.takeover.Finding;
import io.barnabas.registry.store.MigrationCheck;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells what a take-over would come to. */
record PlanReport(PrintStream out) {
  void print(TakeoverPlan plan, List<Path> logDirs, @Nullable BrokerConfig file) {
    out.printf(
        "Cluster %s, node %d, metadata.version %s, %s.%n",
        plan.image().clusterId(),
        plan.owner().nodeId(),
        MetadataVersion.nameOf(plan.metadataVersion()),
        plan.wasClosedInOrder()
            ? "shut down cleanly"
            : "not shut down cleanly: its logs will be recovered from their recovery points");
    out.println();
    out.println("Taken over as they are:");
    out.printf(
        "  %d topics with %d partitions: ids, records, producers' state, log start offsets%n",
        plan.image().topics().size(), plan.partitionCount());
    out.printf(
        "  configs of %d topics, %d brokers or all of them, %d groups%n",
        configured(plan, ConfigResource.Type.TOPIC),
        configured(plan, ConfigResource.Type.BROKER),
        configured(plan, ConfigResource.Type.GROUP));
    out.println("  groups with their committed offsets (__consumer_offsets)");
    list("Kept, as far as it goes:", plan.findings(Finding.Weight.KEPT));
    list(
        "Not taken along (Kafka's metadata log, which is kept aside, still has it):",
        plan.findings(Finding.Weight.LEFT_BEHIND));
    listSettings(plan.image(), file);
    list("What stands in the way:", plan.findings(Finding.Weight.REFUSED));
    out.println();
    out.println(
        plan.isPossible()
            ? "Nothing was changed. To take it over, give Kafka's own server.properties to kafka-server-start.sh: it has the retention, listeners and security."
            : "It can't be taken over like this. Nothing was changed.");
    if (plan.isPossible() && file == null) {
      out.println(
          "With the default settings instead: kafka-server-start.sh --override log.dirs="
              + ShellWord.of(
                  logDirs.stream().map(Path::toString).collect(Collectors.joining(","))));
    }
  }

  /** Lists the warnings of a KRaft node's file, and the defaults that it leaves to differ. */
  void listSettings(ClusterImage image, @Nullable BrokerConfig file) {
    if (file != null) {
      list("In the file:", Stream.concat(file.warnings().stream(), file.notes().stream()).toList());
    }
    list(ChangedDefaults.TITLE, ChangedDefaults.ofKraft(image, file));
  }

  void print(MigrationCheck check) {
    out.printf(
        "_schemas has %d subjects with %d versions. To add to them, a node needs more than %d MB of heap.%n",
        check.subjects(), check.versions(), Math.ceilDiv(check.heapBytes(), 1 << 20));
    check
        .differences()
        .forEach(
            (name, lines) ->
                list(
                    name.isEmpty() ? "The default context:" : printable(name) + ":",
                    lines.stream().map(PlanReport::printable).toList()));
    out.println();
    out.println(
        check.differences().isEmpty()
            ? "No subject would behave differently. Nothing was changed."
            : "Subjects or contexts that would behave differently: %d. Nothing was changed."
                .formatted(check.differences().size()));
  }

  /** Names and schemas are other people's text, which must not steer the terminal. */
  private static String printable(String text) {
    return text.replaceAll("\\p{Cc}", "?");
  }

  private static long configured(TakeoverPlan plan, ConfigResource.Type type) {
    return plan.image().configs().keySet().stream()
        .filter(resource -> resource.type() == type)
        .count();
  }

  void list(String title, List<String> lines) {
    if (!lines.isEmpty()) {
      out.println();
      out.println(title);
      lines.forEach(line -> out.println("  " + line));
    }
  }
}
