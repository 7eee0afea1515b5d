package io.barnabas.cli.reassign;

import static io.barnabas.cli.OptionChecks.count;
import static io.barnabas.cli.OptionChecks.refuse;
import static io.barnabas.cli.OptionChecks.require;

import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.ControllerOption;
import io.barnabas.cli.Tool;
import io.barnabas.cli.UsageException;
import io.barnabas.client.Cluster;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command behind kafka-reassign-partitions.sh. */
@Command(
    name = "kafka-reassign-partitions.sh",
    sortOptions = false,
    customSynopsis = "kafka-reassign-partitions.sh --bootstrap-server HOST:PORT ACTION [OPTION]...",
    description = "Moves partitions to other brokers, and changes how many replicas they have.",
    footer = {
      "",
      "The file of a plan names the brokers of each partition, the preferred leader first:",
      "  {\"partitions\": [{\"topic\": \"orders\", \"partition\": 0, \"replicas\": [1,2,3]}], \"version\": 1}",
      "",
      "Examples:",
      "  kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --generate \\",
      "    --topics-to-move-json-file topics.json --broker-list 1,2,3",
      "  kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute \\",
      "    --reassignment-json-file plan.json --throttle 50000000",
      "  kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --verify \\",
      "    --reassignment-json-file plan.json"
    })
public final class ReassignPartitionsCommand implements Callable<Integer> {
  private final Console console;
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();
  @Mixin private final ControllerOption controllers = new ControllerOption();

  @Option(names = "--generate", description = "Propose a plan; needs the next two options.")
  private boolean generate;

  @Option(
      names = "--topics-to-move-json-file",
      paramLabel = "FILE",
      description = "The topics, as {\"topics\": [{\"topic\": \"orders\"}], \"version\": 1}.")
  private @Nullable Path topicsFile;

  @Option(
      names = "--broker-list",
      paramLabel = "ID,...",
      split = ",",
      description = "The brokers that the topics are to be on.")
  private List<Integer> brokers = List.of();

  @Option(names = "--disable-rack-aware", description = "Propose without a look at racks.")
  private boolean ignoresRacks;

  @Option(names = "--execute", description = "Begin to carry out a plan.")
  private boolean execute;

  @Option(
      names = "--verify",
      description = "Show how far a plan is, and lift the throttles when all moves have ended.")
  private boolean verify;

  @Option(names = "--cancel", description = "Have partitions go back to where they were.")
  private boolean cancel;

  @Option(names = "--list", description = "List the partitions that are being moved.")
  private boolean list;

  @Option(names = "--reassignment-json-file", paramLabel = "FILE", description = "The plan.")
  private @Nullable Path planFile;

  @Option(
      names = "--throttle",
      paramLabel = "BYTES",
      description = "Move no more than that a second between brokers.")
  private long bytesPerSecond = -1;

  @Option(
      names = "--replica-alter-log-dirs-throttle",
      paramLabel = "BYTES",
      description = "Move no more than that a second between log directories.")
  private long directoryBytesPerSecond = -1;

  @Option(
      names = "--additional",
      description = "Begin though others are being moved; also changes the throttle.")
  private boolean additional;

  @Option(
      names = "--disallow-replication-factor-change",
      description = "With --execute: refuse a move that changes the number of replicas.")
  private boolean keepsReplicationFactor;

  @Option(names = "--preserve-throttles", description = "Leave throttles as they are.")
  private boolean preservesThrottles;

  @Option(
      names = "--timeout",
      paramLabel = "MS",
      description = "How long moves between log directories may take to begin.")
  private long timeoutMs = 10_000;

  public ReassignPartitionsCommand(Console console) {
    this.console = console;
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(ReassignPartitionsCommand::new, arguments);
  }

  @Override
  public Integer call() {
    require(
        count(generate, execute, verify, cancel, list) == 1,
        "Command must include exactly one action: --generate, --execute, --verify, --cancel,"
            + " --list");
    refuse(
        controllers.isSet() && !list && !(cancel && preservesThrottles),
        "--bootstrap-controller is for --list, and for --cancel with --preserve-throttles; use"
            + " --bootstrap-server");
    refuse(
        keepsReplicationFactor && !execute,
        "--disallow-replication-factor-change is for --execute");
    try (Cluster cluster = controllers.cluster(connection)) {
      Moves moves = new Moves(cluster, console.out());
      if (generate) {
        new Proposal(cluster, console.out())
            .print(
                required("--topics-to-move-json-file", topicsFile),
                requiredBrokers(),
                !ignoresRacks);
      } else if (list) {
        moves.list();
      } else {
        act(moves, Plan.read(required("--reassignment-json-file", planFile)));
      }
    }
    return 0;
  }

  private void act(Moves moves, Plan plan) {
    if (execute) {
      moves.execute(
          plan,
          new Moves.Terms(
              additional,
              keepsReplicationFactor,
              bytesPerSecond,
              directoryBytesPerSecond,
              timeoutMs));
    } else if (verify) {
      moves.verify(plan, preservesThrottles);
    } else {
      moves.cancel(plan, preservesThrottles, timeoutMs);
    }
  }

  private List<Integer> requiredBrokers() {
    refuse(brokers.isEmpty(), "--broker-list is missing, as --broker-list 1,2,3");
    return brokers;
  }

  private static Path required(String option, @Nullable Path file) {
    if (file == null) {
      throw new UsageException(option + " is missing");
    }
    return file;
  }
}
