package io.barnabas.cli.quorum;

import io.barnabas.cli.Console;
import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.RemoveRaftVoterRequest;
import io.barnabas.protocol.message.RemoveRaftVoterResponse;
import io.barnabas.protocol.primitive.Uuid;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Takes a controller's vote away, for instance because its machine is gone. */
@Command(name = "remove-controller", description = "Take a controller's vote away.")
final class RemoveControllerAction implements Runnable {
  private final Console console;
  private final MetadataQuorumCommand quorum;

  @Option(
      names = {"--controller-id", "-i"},
      paramLabel = "ID",
      required = true,
      description = "The controller's node.id. Required.")
  private int nodeId;

  @Option(
      names = {"--controller-directory-id", "-d"},
      paramLabel = "ID",
      required = true,
      description = "The id of its directory, as describe --replication shows it. Required.")
  private String directory = "";

  @Option(names = "--dry-run", description = "Only say what would be done.")
  private boolean dryRun;

  @Option(names = "--unregister", description = "Also have the cluster forget the controller.")
  private boolean unregisters;

  RemoveControllerAction(Console console, MetadataQuorumCommand quorum) {
    this.console = console;
    this.quorum = quorum;
  }

  @Override
  public void run() {
    Uuid directoryId = directoryId();
    if (!dryRun) {
      RemoveRaftVoterResponse answer =
          quorum.connection.askLeader(
              new RemoveRaftVoterRequest()
                  .clusterId(null)
                  .voterId(nodeId)
                  .voterDirectoryId(directoryId),
              RemoveRaftVoterResponse.class,
              it -> it.errorCode() != ErrorCode.NOT_LEADER_OR_FOLLOWER.code(),
              quorum.config);
      ServerErrorException.check(answer.errorCode(), answer.errorMessage());
    }
    console
        .out()
        .printf(
            "%sKRaft controller %d with directory id %s%n",
            dryRun ? "DRY RUN of removing " : "Removed ", nodeId, directoryId);
    if (unregisters) {
      if (!dryRun) {
        unregister();
      }
      console
          .out()
          .printf(
              "%s KRaft controller %d%n",
              dryRun ? "DRY RUN of unregistering" : "Unregistered", nodeId);
    }
  }

  private void unregister() {
    try {
      quorum.connection.unregisterController(nodeId, quorum.config);
    } catch (ClientException e) {
      throw new ClientException(
          "the controller is still registered: %s. To try again: kafka-cluster.sh unregister-controller --id %d"
              .formatted(e.getMessage(), nodeId),
          e);
    }
  }

  private Uuid directoryId() {
    try {
      return Uuid.parse(directory);
    } catch (IllegalArgumentException e) {
      throw new ClientException("'" + directory + "' is not a directory id: " + e.getMessage(), e);
    }
  }
}
