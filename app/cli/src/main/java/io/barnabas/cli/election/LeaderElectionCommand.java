package io.barnabas.cli.election;

import static io.barnabas.cli.OptionChecks.count;
import static io.barnabas.cli.OptionChecks.refuse;
import static io.barnabas.cli.OptionChecks.require;

import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.ExceptionName;
import io.barnabas.cli.JsonFile;
import io.barnabas.cli.Tool;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.LeaderElectionAdmin;
import io.barnabas.client.admin.LeaderElectionAdmin.Kind;
import io.barnabas.protocol.ErrorCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command behind kafka-leader-election.sh. */
@Command(
    name = "kafka-leader-election.sh",
    sortOptions = false,
    customSynopsis =
        "kafka-leader-election.sh --bootstrap-server HOST:PORT --election-type TYPE [OPTION]...",
    description = "Has leaders of partitions elected.",
    footer = {
      "",
      "Examples:",
      "  kafka-leader-election.sh --bootstrap-server localhost:9092 --election-type preferred \\",
      "    --all-topic-partitions",
      "  kafka-leader-election.sh --bootstrap-server localhost:9092 --election-type unclean \\",
      "    --topic orders --partition 0"
    })
public final class LeaderElectionCommand implements Callable<Integer> {
  private static final String EXAMPLE =
      "{\"partitions\": [{\"topic\": \"orders\", \"partition\": 0}]}";

  private final Console console;
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = "--election-type",
      paramLabel = "TYPE",
      required = true,
      description = {
        "preferred: the first of the replicas leads. Required.",
        "unclean: any replica leads where there is no leader, though records may be lost."
      })
  private Kind kind = Kind.PREFERRED;

  @Option(names = "--all-topic-partitions", description = "For all partitions.")
  private boolean all;

  @Option(names = "--topic", paramLabel = "TOPIC", description = "For one of this topic.")
  private @Nullable String topic;

  @Option(names = "--partition", paramLabel = "NUMBER", description = "Which one; with --topic.")
  private @Nullable Integer partition;

  @Option(
      names = "--path-to-json-file",
      paramLabel = "FILE",
      description = "For those of a file, as " + EXAMPLE + ".")
  private @Nullable Path file;

  @Option(
      names = "--admin.config",
      paramLabel = "FILE",
      description = "The earlier name of --command-config.")
  private @Nullable Path adminConfig;

  public LeaderElectionCommand(Console console) {
    this.console = console;
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(LeaderElectionCommand::new, arguments);
  }

  @Override
  public Integer call() {
    require(
        count(all, topic != null, file != null) == 1,
        "One and only one of the following options is required: --topic, --all-topic-partitions,"
            + " --path-to-json-file");
    refuse((topic == null) != (partition == null), "--topic and --partition go together");
    try (Cluster cluster =
        connection.cluster(ClientSettings.merged(adminConfig, List.of()).values())) {
      report(new LeaderElectionAdmin(cluster).elect(kind, all ? null : chosen()));
    }
    return 0;
  }

  private Collection<TopicPartition> chosen() {
    if (topic != null && partition != null) {
      return new ArrayList<>(List.of(new TopicPartition(topic, partition)));
    }
    JsonFile json = new JsonFile(file == null ? Path.of("") : file, EXAMPLE);
    SortedSet<TopicPartition> chosen = new TreeSet<>();
    json.array("partitions")
        .forEach(
            entry -> {
              TopicPartition next = json.partition(entry);
              if (!chosen.add(next)) {
                throw new ClientException(
                    "Replica election data contains duplicate partitions: " + next);
              }
            });
    return chosen;
  }

  private void report(SortedMap<TopicPartition, Optional<ServerErrorException>> results) {
    List<TopicPartition> elected = new ArrayList<>();
    List<TopicPartition> unchanged = new ArrayList<>();
    SortedMap<TopicPartition, ServerErrorException> failed = new TreeMap<>();
    results.forEach(
        (one, failure) -> {
          if (failure.isEmpty()) {
            elected.add(one);
          } else if (failure.get().code() == ErrorCode.ELECTION_NOT_NEEDED) {
            unchanged.add(one);
          } else {
            failed.put(one, failure.get());
          }
        });
    if (!elected.isEmpty()) {
      console
          .out()
          .printf(
              "Successfully completed leader election (%s) for partitions %s%n",
              kind, joined(elected));
    }
    if (!unchanged.isEmpty()) {
      console.out().println("Valid replica already elected for partitions " + joined(unchanged));
    }
    failed.forEach(
        (one, failure) ->
            console
                .out()
                .printf(
                    "Error completing leader election (%s) for partition: %s: %s: %s%n",
                    kind, one, ExceptionName.of(failure.code()), failure.getMessage()));
    if (!failed.isEmpty()) {
      throw new ClientException(failed.size() + " replica(s) could not be elected");
    }
  }

  private static String joined(List<TopicPartition> partitions) {
    return partitions.stream().map(TopicPartition::toString).collect(Collectors.joining(", "));
  }
}
