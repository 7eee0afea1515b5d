package io.barnabas.cli.storage;

import static io.barnabas.cli.OptionChecks.count;
import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.cli.Console;
import io.barnabas.cli.feature.LevelOptions;
import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ClusterConfig;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.log.directory.DirectorySurvey.Verdict;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.quorum.InitialVoters.Voter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-storage.sh format}. */
@Command(
    name = "format",
    sortOptions = false,
    description =
        "Give the log directories of a configuration to a cluster. A broker does it by"
            + " itself when it starts on new ones.")
final class FormatCommand implements Callable<Integer> {
  private final Console console;

  @Option(
      names = {"--config", "-c"},
      paramLabel = "FILE",
      required = true,
      description = "The broker's server.properties. Required.")
  private Path config = Path.of("");

  @Option(
      names = {"--cluster-id", "-t"},
      paramLabel = "ID",
      required = true,
      description = "The cluster's id, as random-uuid prints one. Required.")
  private String clusterId = "";

  @Option(
      names = {"--ignore-formatted", "-g"},
      description = "Leave alone what belongs to a cluster already.")
  private boolean ignoreFormatted;

  @Option(
      names = {"--add-scram", "-S"},
      paramLabel = "USER",
      description =
          "A user that the cluster begins with, as 'SCRAM-SHA-256=[name=alice,password=secret]'.")
  private List<String> users = List.of();

  @Option(
      names = {"--standalone", "-s"},
      description = "Begin a cluster with this node as its only controller; others can join it.")
  private boolean standalone;

  @Option(
      names = {"--initial-controllers", "-I"},
      paramLabel = "ID@HOST:PORT:DIRECTORY,...",
      description = "Begin a cluster with these controllers; the same for each of them.")
  private @Nullable String initialControllers;

  @Option(
      names = {"--no-initial-controllers", "-N"},
      description = "Join the controllers that are there.")
  private boolean joins;

  @Mixin private final LevelOptions levels = new LevelOptions();

  FormatCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    // Kafka takes any text, such as base64 with its padding. meta.properties has it unescaped.
    if (!clusterId.matches("[!-~&&[^\\\\]]+")) {
      throw new ClientException(
          "'" + clusterId + "' is not a cluster id; kafka-storage.sh random-uuid prints one");
    }
    refuse(
        count(standalone, initialControllers != null, joins) > 1,
        "choose one of --standalone, --initial-controllers and --no-initial-controllers");
    BrokerConfig server = ServerConfigFile.read(config);
    LogDirectories directories = new LogDirectories(server);
    LogDirectories.requireDisks(server);
    DirectorySurvey survey = LogDirectories.survey(server);
    List<Path> unformatted = unformatted(directories);
    if (unformatted.isEmpty()) {
      console.out().println("All of the log directories are already formatted.");
      return 0;
    }
    if (!survey.clusterId().orElse(clusterId).equals(clusterId)) {
      throw new ClientException(
          "The other directories belong to cluster %s, not to %s"
              .formatted(survey.clusterId().orElseThrow(), clusterId));
    }
    for (Path path : List.copyOf(unformatted)) {
      Optional<String> objection = objection(server, survey, path);
      if (objection.isPresent()) {
        console.err().println("Not formatting " + path + ". " + objection.get());
        unformatted.remove(path);
      }
    }
    List<Message> records = new ArrayList<>(levels.ofNewCluster());
    records.addAll(NewUsers.of(users));
    Path metadataDir = Path.of(server.storage().metadataLogDir());
    Uuid metadataDirId = RandomUuid.next();
    List<Voter> voters = voters(server, metadataDirId);

    Uuid ownId =
        voters.stream()
            .filter(voter -> voter.nodeId() == server.nodeId())
            .findFirst()
            .map(Voter::directoryId)
            .orElse(metadataDirId);
    directories.format(
        unformatted, clusterId, path -> path.equals(metadataDir) ? ownId : RandomUuid.next());
    // A node that has data must not begin another cluster, which would know none of its topics.
    if (!(survey.isAnyUsed() && survey.clusterId().isPresent())
        && unformatted.contains(metadataDir)) {
      beginMetadata(server, directories, voters, records);
    }
    unformatted.forEach(path -> console.out().println("Formatting log directory " + path + "."));
    return 0;
  }

  /** A missing directory is formatted only if the node needs it to rejoin its peers. */
  private static Optional<String> objection(
      BrokerConfig server, DirectorySurvey survey, Path path) {
    Verdict verdict = survey.verdict(path);
    if (survey.isIndispensable(path) && !InitialControllers.knowsNoOther(server)) {
      return verdict == Verdict.UNMOUNTED ? Optional.of(survey.advice(path)) : Optional.empty();
    }
    if (path.equals(Path.of(server.storage().metadataLogDir()))
        && LogDirectories.hasLostMetadataLog(server)) {
      return Optional.of(survey.metadataAdvice(false));
    }
    return verdict == Verdict.MISSING
            || verdict == Verdict.UNMOUNTED
            || (verdict == Verdict.UNDECIDED && survey.isIndispensable(path))
        ? Optional.of(survey.advice(path))
        : Optional.empty();
  }

  /** A node that joins others gets all from them. */
  private void beginMetadata(
      BrokerConfig server, LogDirectories directories, List<Voter> voters, List<Message> records) {
    ClusterConfig cluster = server.cluster();
    if (!voters.isEmpty()
        || (cluster.isQuorum() && cluster.isController() && cluster.hasFixedVoters())) {
      directories.nameVoters(InitialControllers.of(server, voters), records);
    } else if ((levels.areGiven() || !users.isEmpty())
        && !joins
        && InitialControllers.knowsNoOther(server)) {
      directories.begin(records);
    } else if (!joins && cluster.isController() && !InitialControllers.knowsNoOther(server)) {
      console
          .err()
          .println(
              "WARNING: this controller will wait to join an existing quorum, as with --no-initial-controllers. If the cluster already exists, no action is needed. To start a new cluster, move "
                  + String.join(
                      ", ", directories.withMetadataDir().stream().map(Path::toString).toList())
                  + " away, and format again with --standalone (on one controller only) or --initial-controllers.");
    }
  }

  /** Those that the log is to name; none where the configuration does, or nobody else will come. */
  private List<Voter> voters(BrokerConfig server, Uuid directoryId) {
    if (!server.cluster().isQuorum() || !server.cluster().isController()) {
      return List.of();
    }
    if (initialControllers != null) {
      return InitialControllers.parse(initialControllers);
    }
    return standalone && !server.cluster().hasFixedVoters()
        ? List.of(InitialControllers.alone(server, directoryId))
        : List.of();
  }

  private List<Path> unformatted(LogDirectories directories) {
    List<Path> paths = directories.withMetadataDir();
    for (Path path : paths) {
      if (!ignoreFormatted && LogDirectories.isFormatted(path)) {
        throw new ClientException(
            "Log directory "
                + path
                + " is already formatted. Use --ignore-formatted to ignore this directory and format"
                + " the others.");
      }
    }
    paths.removeIf(LogDirectories::isFormatted);
    return paths;
  }
}
