package io.barnabas.cli.quorum;

import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.storage.LogDirectories;
import io.barnabas.cli.storage.ServerConfigFile;
import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AddRaftVoterRequest;
import io.barnabas.protocol.message.AddRaftVoterResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Gives a controller that follows the quorum a vote in it. */
@Command(
    name = "add-controller",
    description = "Give a vote to the controller whose configuration is named.")
final class AddControllerAction implements Runnable {
  private static final int TIMEOUT_MS = 30_000;

  private final Console console;
  private final MetadataQuorumCommand quorum;

  @Option(names = "--dry-run", description = "Only say what would be done.")
  private boolean dryRun;

  AddControllerAction(Console console, MetadataQuorumCommand quorum) {
    this.console = console;
    this.quorum = quorum;
  }

  @Override
  public void run() {
    Path file = quorum.config;
    if (file == null) {
      throw new UsageException(
          "--command-config is missing: the server.properties of the controller to be added");
    }
    BrokerConfig config = ServerConfigFile.read(file);
    List<AddRaftVoterRequest.Listener> listeners =
        config.listeners().advertisedControllers().stream()
            .map(
                it ->
                    new AddRaftVoterRequest.Listener()
                        .name(it.name())
                        .host(it.host().isEmpty() ? "localhost" : it.host())
                        .port(it.port()))
            .toList();
    if (!config.cluster().isController() || listeners.isEmpty()) {
      throw new ClientException(file + " is not the configuration of a controller");
    }
    Uuid directoryId = directoryId(Path.of(config.storage().metadataLogDir()));
    if (!dryRun) {
      add(config.nodeId(), directoryId, listeners);
    }
    console
        .out()
        .printf(
            "%s controller %d with directory id %s and endpoints: %s%n",
            dryRun ? "DRY RUN of adding" : "Added",
            config.nodeId(),
            directoryId,
            listeners.stream()
                .map(it -> "%s://%s:%d".formatted(it.name(), it.host(), it.port()))
                .collect(Collectors.joining(", ")));
  }

  private static Uuid directoryId(Path logDir) {
    @Nullable String id = LogDirectories.metadata(logDir).get("directory.id");
    if (id == null) {
      throw new ClientException("there is no directory.id in " + logDir + "/meta.properties");
    }
    return Uuid.parse(id);
  }

  private void add(int nodeId, Uuid directoryId, List<AddRaftVoterRequest.Listener> listeners) {
    AddRaftVoterRequest request =
        new AddRaftVoterRequest()
            .clusterId(null)
            .timeoutMs(TIMEOUT_MS)
            .voterId(nodeId)
            .voterDirectoryId(directoryId)
            .listeners(listeners);
    AddRaftVoterResponse answer =
        quorum.connection.ask(
            request,
            AddRaftVoterResponse.class,
            it -> it.errorCode() != ErrorCode.NOT_LEADER_OR_FOLLOWER.code(),
            null);
    ServerErrorException.check(answer.errorCode(), answer.errorMessage());
  }
}
