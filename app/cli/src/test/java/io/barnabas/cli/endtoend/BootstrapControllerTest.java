package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.cli.Tool;
import io.barnabas.cli.ToolRun;
import io.barnabas.cli.acls.AclsCommand;
import io.barnabas.cli.configs.ConfigsCommand;
import io.barnabas.cli.reassign.ReassignPartitionsCommand;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests tools that connect to a controller while no broker is running. */
class BootstrapControllerTest {
  private static BrokerProcess controller;
  private static String address;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    Map<String, String> settings =
        Map.of(
            "process.roles", "controller",
            "node.id", "9",
            "listeners", "C://" + address,
            "controller.listener.names", "C",
            "controller.quorum.bootstrap.servers", address,
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:ANONYMOUS");
    controller =
        BrokerProcess.start(BrokerConfig.parse(settings, new HostDefaults(3, folder.toString())));
  }

  @AfterAll
  static void stop() {
    controller.stop();
  }

  private static ToolRun run(Tool.ToolFactory tool, String arguments) {
    return ToolRun.of(tool, ("--bootstrap-controller " + address + " " + arguments).split(" "));
  }

  private static String configs(String arguments) {
    ToolRun run = run(ConfigsCommand::new, arguments);
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }

  @Test
  void settingsOfTheClusterAndOfAControllerAreChangedAndShown() {
    configs("--alter --broker-defaults --add-config log.retention.ms=7000");
    configs("--alter --broker 9 --add-config message.max.bytes=8000");
    configs("--alter --group g --add-config consumer.session.timeout.ms=50000");

    assertThat(configs("--describe --entity-type brokers"))
        .containsSubsequence(
            "broker 9", "message.max.bytes=8000", "Default", "log.retention.ms=7000");
    assertThat(configs("--describe --group g")).contains("consumer.session.timeout.ms=50000");
    assertThat(configs("--describe --topic absent")).contains("'absent' doesn't exist");
  }

  @Test
  void usersAndAclsAreMade() {
    configs("--alter --user ann --add-config SCRAM-SHA-256=[password=secret]");
    configs("--alter --user ann --add-config producer_byte_rate=1000");
    run(AclsCommand::new, "--add --allow-principal User:ann --operation Read --topic t");

    assertThat(run(AclsCommand::new, "--list").out()).contains("User:ann");
  }

  @Test
  void reassignmentsAreListedAndCancelledButNotBegun(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("plan.json"),
            "{\"version\":1,\"partitions\":[{\"topic\":\"t\",\"partition\":0,\"replicas\":[1]}]}");
    String plan = " --reassignment-json-file " + file;

    assertThat(run(ReassignPartitionsCommand::new, "--list").out())
        .contains("No partition reassignments found.");
    ToolRun cancel = run(ReassignPartitionsCommand::new, "--cancel --preserve-throttles" + plan);
    assertThat(cancel.exitCode()).as(cancel.err()).isZero();
    assertThat(cancel.out()).contains("None of the specified partition reassignments are active.");
    assertThat(run(ReassignPartitionsCommand::new, "--execute" + plan).err())
        .contains("use --bootstrap-server");
  }

  @Test
  void whatOnlyBrokersKnowIsRefusedWithTheReason() {
    assertThat(run(ConfigsCommand::new, "--describe --entity-type topics").err())
        .contains("--bootstrap-server");
    assertThat(run(ConfigsCommand::new, "--describe --user ann").err())
        .contains("--bootstrap-server");
    assertThat(
            run(ConfigsCommand::new, "--describe --broker 9 --bootstrap-server " + address).err())
        .contains("one of --bootstrap-server and --bootstrap-controller");
  }

  @Test
  void aBrokerIsNoController(@TempDir Path folder) {
    try (TestBroker broker = TestBroker.start(folder)) {
      ToolRun run =
          ToolRun.of(
              ConfigsCommand::new,
              "--bootstrap-controller",
              broker.server(),
              "--describe",
              "--broker-defaults");

      assertThat(run.exitCode()).isEqualTo(1);
      assertThat(run.err()).contains("endpoint of type BROKER");
    }
  }
}
