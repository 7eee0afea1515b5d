package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.cli.Tool.ToolFactory;
import io.barnabas.cli.ToolRun;
import io.barnabas.cli.quorum.FeaturesCommand;
import io.barnabas.cli.quorum.KafkaClusterCommand;
import io.barnabas.cli.quorum.MetadataQuorumCommand;
import io.barnabas.cli.reassign.ReassignPartitionsCommand;
import io.barnabas.cli.storage.ServerConfigFile;
import io.barnabas.cli.storage.StorageCommand;
import io.barnabas.cli.topics.TopicsCommand;
import io.barnabas.environment.text.UserProperties;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the tools that list nodes, reassign replicas and unregister nodes, on a two-node cluster.
 */
@Timeout(180)
@Tag("slow")
class NodeToolsTest {
  @TempDir Path folder;
  private final List<BrokerProcess> running = new ArrayList<>();
  private String controller = "";
  private String broker = "";

  @AfterEach
  void stop() {
    running.reversed().forEach(BrokerProcess::stop);
  }

  @Test
  void aNodeIsListedUntilItHasLeft() throws Exception {
    controller = freeAddress();
    broker = freeAddress();
    start(1, broker, controller, "--standalone");
    Path second = start(2, freeAddress(), freeAddress(), "--no-initial-controllers");
    assertThat(endpointsOnce("-b BROKER", it -> it.contains("r2")))
        .matches(
            """
            ID +HOST +PORT +RACK +STATE +ENDPOINT_TYPE *
            1 +127.0.0.1 +\\d+ +r1 +unfenced +broker *
            2 .* unfenced .*
            """);
    aReplicaIsNotAdded();
    theControllerLeaves(second);

    running.removeLast().stop();
    assertThat(endpointsOnce("-b BROKER", it -> !it.contains("r2"))).contains("r1");
    assertThat(
            out(KafkaClusterCommand::create, "list-endpoints -b BROKER --include-fenced-brokers"))
        .containsPattern("r2 +fenced");

    running.add(BrokerProcess.start(ServerConfigFile.read(second)));
    assertThat(endpointsOnce("-C CONTROLLER", it -> it.contains("\n2 "))).contains("\n1 ");
    assertThat(out(KafkaClusterCommand::create, "unregister-controller -b BROKER --id 2"))
        .isEqualTo("Controller 2 is no longer registered.\n");
    assertThat(endpointsOnce("-C CONTROLLER", it -> !it.contains("\n2 "))).contains("\n1 ");
  }

  @Test
  void theLeaderOfTwoIsRemovedThroughItsOwnAddress() throws Exception {
    controller = freeAddress();
    start(1, freeAddress(), controller, "--standalone");
    theControllerJoins(start(2, freeAddress(), freeAddress(), "--no-initial-controllers"));

    assertThat(out(MetadataQuorumCommand::create, "-C CONTROLLER remove-controller " + voter(1)))
        .startsWith("Removed KRaft controller 1");
  }

  private void aReplicaIsNotAdded() throws IOException {
    out(TopicsCommand::new, "--bootstrap-server BROKER --create --topic t --replica-assignment 1");
    Path plan =
        Files.writeString(
            folder.resolve("plan"),
            "{\"version\":1,\"partitions\":[{\"topic\":\"t\",\"partition\":0,\"replicas\":[1,2]}]}");
    String execute = "--bootstrap-server BROKER --execute --reassignment-json-file " + plan;
    assertThat(
            run(ReassignPartitionsCommand::new, execute + " --disallow-replication-factor-change")
                .err())
        .contains("replication factor");
    assertThat(out(ReassignPartitionsCommand::new, execute)).contains("Successfully started");
  }

  private void theControllerJoins(Path settings) {
    String add = "-C CONTROLLER --command-config " + settings + " add-controller";
    while (run(MetadataQuorumCommand::create, add).exitCode() != 0 && !Thread.interrupted()) {
      Thread.onSpinWait(); // until the new controller has caught up
    }
  }

  private String voter(int id) throws IOException {
    Path identity = folder.resolve(id + "/meta.properties");
    return "-i %d -d=%s".formatted(id, UserProperties.read(identity).get("directory.id"));
  }

  private void theControllerLeaves(Path settings) throws IOException {
    theControllerJoins(settings);
    assertThat(endpointsOnce("-C CONTROLLER", it -> it.contains("\n2 ")))
        .containsPattern("\n2 +127.0.0.1 +\\d+ +null +controller");
    assertThat(out(KafkaClusterCommand::create, "api-versions -C CONTROLLER"))
        .containsSubsequence("(id: 1", "Produce(0): UNSUPPORTED", "Vote(52)", "(id: 2", "Vote(52)");
    assertThat(out(FeaturesCommand::create, "-C CONTROLLER describe --node-id 2"))
        .contains("kraft");

    String remove = "-C CONTROLLER remove-controller --unregister " + voter(2);
    assertThat(out(MetadataQuorumCommand::create, remove + " --dry-run"))
        .endsWith("DRY RUN of unregistering KRaft controller 2\n");
    assertThat(out(MetadataQuorumCommand::create, remove))
        .startsWith("Removed KRaft controller 2")
        .endsWith("Unregistered KRaft controller 2\n");
    assertThat(endpointsOnce("-C CONTROLLER", it -> !it.contains("\n2 "))).contains("\n1 ");
    assertThat(run(KafkaClusterCommand::create, "unregister-controller -b BROKER --id 2").err())
        .contains("Controller 2 is not registered");
  }

  /** Polls, because a node learns of a change shortly after the controller commits it. */
  private String endpointsOnce(String arguments, Predicate<String> isCurrent) {
    return Stream.generate(() -> out(KafkaClusterCommand::create, "list-endpoints " + arguments))
        .filter(isCurrent)
        .findFirst()
        .orElseThrow();
  }

  private Path start(int id, String forClients, String forControllers, String voters)
      throws IOException {
    Path settings =
        Files.writeString(
            folder.resolve(id + ".properties"),
            """
            process.roles=broker,controller
            node.id=%1$d
            broker.rack=r%1$d
            log.dirs=%2$s/%1$d
            listeners=PLAINTEXT://%3$s,CONTROLLER://%4$s
            controller.listener.names=CONTROLLER
            controller.quorum.bootstrap.servers=%5$s
            """
                .formatted(id, folder, forClients, forControllers, controller));
    out(StorageCommand::create, "format -t MkU3OEVBNTcwNTJENDM2Qg -c " + settings + " " + voters);
    running.add(BrokerProcess.start(ServerConfigFile.read(settings)));
    return settings;
  }

  private static String freeAddress() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return "127.0.0.1:" + free.getLocalPort();
    }
  }

  private ToolRun run(ToolFactory tool, String arguments) {
    return ToolRun.of(
        tool, arguments.replace("BROKER", broker).replace("CONTROLLER", controller).split(" "));
  }

  private String out(ToolFactory tool, String arguments) {
    ToolRun run = run(tool, arguments);
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }
}
