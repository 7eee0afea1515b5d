package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.cli.ToolRun;
import io.barnabas.cli.front.BarnabasCommand;
import io.barnabas.environment.task.Defects;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.HostDefaults;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DoctorTest {
  @TempDir Path folder;

  @Test
  void aHealthyBrokerIsToldSo() {
    ToolRun run = doctor(Map.of());
    assertThat(run.exitCode()).as(run.out()).isZero();
    assertThat(run.out())
        .contains("ok       Broker 1 tells clients to come to 127.0.0.1:", "and answers there")
        .contains(
            "The active controller is node 1", "No partition is offline", "Node 1 has no failing")
        .contains("settings agree", "GB left in " + folder);
  }

  /** The fault that most people have who run a broker in a container. */
  @Test
  void anAddressThatClientsCantReachIsNamedWithTheSettingToChange() {
    ToolRun run = doctor(Map.of("advertised.listeners", "PLAINTEXT://broker.invalid:9092"));
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out())
        .contains("fault    Broker 1 tells clients to come to broker.invalid:9092. From here that")
        .contains("Set advertised.listeners in the configuration of broker 1");
  }

  @Test
  void settingsThatContradictEachOtherAreFound() {
    ToolRun run = doctor(Map.of("min.insync.replicas", "3", "default.replication.factor", "2"));
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out())
        .contains("New topics want 2 replicas, and there are 1 brokers")
        .contains("min.insync.replicas=3");
  }

  @Test
  void aDefectIsAFaultThatNamesItsTask() {
    try (TestBroker broker = TestBroker.start(folder)) {
      Defects.report("log retention", new IllegalStateException("planted"));
      ToolRun run = doctor(broker.server());

      assertThat(Defects.drain()).hasSize(1);
      assertThat(run.exitCode()).isEqualTo(1);
      assertThat(run.out()).contains("fault    Node 1: unexpected failures in 'log retention': 1,");
    }
  }

  @Test
  void aDedicatedControllerIsAskedThroughABroker() throws IOException {
    String address;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    Map<String, String> quorum =
        Map.of(
            "controller.listener.names",
            "C",
            "controller.quorum.voters",
            "9@" + address,
            "listener.security.protocol.map",
            "C:PLAINTEXT,PLAINTEXT:PLAINTEXT");
    Map<String, String> ofController = new HashMap<>(quorum);
    ofController.putAll(
        Map.of("process.roles", "controller", "node.id", "9", "listeners", "C://" + address));
    Map<String, String> ofBroker = new HashMap<>(quorum);
    ofBroker.putAll(Map.of("process.roles", "broker", "node.id", "1"));
    HostDefaults defaults = new HostDefaults(1, folder.resolve("controller").toString());
    BrokerProcess controller = BrokerProcess.start(BrokerConfig.parse(ofController, defaults));
    try (TestBroker broker = TestBroker.start(folder.resolve("broker"), ofBroker)) {
      assertThat(doctor(broker.server()).out())
          .contains("ok       Node 1 has no failing", "ok       Node 9 has no failing");
    } finally {
      controller.stop();
    }
  }

  @Test
  void aClientWithoutTheRightLearnsNothingOfTasks() {
    ToolRun run =
        doctor(
            Map.of(
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer"));

    assertThat(run.out())
        .contains("The tasks of node 1 were not checked: it needs DESCRIBE")
        .doesNotContain("has no failing");
  }

  private static ToolRun doctor(String server) {
    return ToolRun.of(BarnabasCommand::create, "doctor", "--bootstrap-server", server);
  }

  private ToolRun doctor(Map<String, String> settings) {
    try (TestBroker broker = TestBroker.start(folder, settings)) {
      return doctor(broker.server());
    }
  }
}
