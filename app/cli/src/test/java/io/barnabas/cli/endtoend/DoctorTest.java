package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.cli.configs.ConfigsCommand;
import io.barnabas.cli.front.BarnabasCommand;
import io.barnabas.cli.topics.TopicsCommand;
import io.barnabas.environment.Defects;
import io.barnabas.observability.status.ConsoleMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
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
        .contains("settings agree", "GB left in " + folder)
        .doesNotContain("acknowledged", "JMX");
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
  void aLoneBrokerIsWarnedOfThePageCacheButNotOfOneReplica() {
    try (TestBroker broker = TestBroker.start(folder, Map.of("log.durability", "pagecache"))) {
      broker.run(TopicsCommand::new, "--create --topic fast");
      broker.run(TopicsCommand::new, "--create --topic safe --config durability=journal");
      ToolRun run = doctor(broker.server());

      assertThat(run.exitCode()).as(run.out()).isZero();
      assertThat(run.out())
          .contains("warning  Topics with durability=pagecache: 1 (fast).")
          .contains("warning  Brokers with log.durability=pagecache: 1 (broker 1).")
          .doesNotContain("one replica", "min.insync.replicas");
    }
  }

  @Test
  void aTopicThatAllowsLargerMessagesThanTheBrokerTakesIsNamed() {
    try (TestBroker broker =
        TestBroker.start(folder, Map.of("max.broker.message.bytes", "2000000"))) {
      broker.run(TopicsCommand::new, "--create --topic large --config max.message.bytes=2000001");
      broker.run(TopicsCommand::new, "--create --topic fits --config max.message.bytes=2000000");

      assertThat(doctor(broker.server()).out())
          .contains(
              "warning  Topics with a max.message.bytes that a broker can't take: 1 (large).");
    }
  }

  @ParameterizedTest
  @CsvSource({"0, -1, true", "-1, 0, true", "-1, -1, false"})
  void aTopicThatAllowsLargerMessagesThanTheConsoleOrProxyReadsIsNamed(
      String consolePort, String httpPort, boolean isNamed) {
    try (TestBroker broker =
        TestBroker.start(folder, Map.of("console.port", consolePort, "http.port", httpPort))) {
      String create = "--create --topic %s --config max.message.bytes=%d";
      broker.run(TopicsCommand::new, create.formatted("large", ConsoleMemory.RESPONSE_BYTES + 1));
      broker.run(TopicsCommand::new, create.formatted("fits", ConsoleMemory.RESPONSE_BYTES));

      assertThat(doctor(broker.server()).out().lines().filter(it -> it.contains("can't read")))
          .hasSize(isNamed ? 1 : 0)
          .allMatch(it -> it.contains("console or HTTP proxy can't read: 1 (large)."));
    }
  }

  @Test
  void aThrottleThatWasLeftOnIsNamed() {
    try (TestBroker broker = TestBroker.start(folder)) {
      broker.run(TopicsCommand::new, "--create --topic free");
      broker.run(
          TopicsCommand::new,
          "--create --topic moved --config follower.replication.throttled.replicas=*");
      assertThat(doctor(broker.server()).out()).doesNotContain("throttled");

      broker.run(
          ConfigsCommand::new,
          "--alter --entity-type brokers --entity-name 1 --add-config follower.replication.throttled.rate=1000");

      assertThat(doctor(broker.server()).out())
          .contains("warning  Topics whose replication is throttled: 1 (moved).");
    }
  }

  @Test
  void aLockedTopicIsNamed() {
    try (TestBroker broker = TestBroker.start(folder)) {
      broker.run(TopicsCommand::new, "--create --topic moved --config read.only=true");
      broker.run(TopicsCommand::new, "--create --topic open --config read.only=false");
      ToolRun run = doctor(broker.server());

      assertThat(run.exitCode()).as(run.out()).isZero();
      assertThat(run.out()).contains("warning  Topics with read.only=true: 1 (moved).");
    }
  }

  /** The JVM reads these properties only at its start, so no port opens. */
  @Test
  void anOpenJmxPortIsAWarning() {
    Map<String, String> jmx =
        Map.of(
            "com.sun.management.jmxremote.port", "9999",
            "com.sun.management.jmxremote.authenticate", "false");
    jmx.forEach(System::setProperty);
    try {
      ToolRun run = doctor(Map.of());

      assertThat(run.exitCode()).as(run.out()).isZero();
      assertThat(run.out())
          .contains("warning  Node 1: risk: JMX port 9999 has no auth", "Node 1 has no failing");
    } finally {
      jmx.keySet().forEach(System::clearProperty);
    }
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
    try (TestController controller = new TestController(folder);
        TestBroker broker = controller.broker(1)) {
      assertThat(doctor(broker.server()).out())
          .contains("ok       Node 1 has no failing", "ok       Node 9 has no failing");
    }
  }

  @Test
  void topicsThatCanLoseAcknowledgedRecordsAreNamedWithoutAFault() throws IOException {
    try (TestController controller = new TestController(folder);
        TestBroker broker = controller.broker(1);
        TestBroker _ = controller.broker(2)) {
      String two = " --replica-assignment 1:2 --config min.insync.replicas=";
      String unclean = " --config unclean.leader.election.enable=true";
      for (String topic :
          List.of(
              "single --replication-factor 1" + unclean,
              "lax" + two + 1,
              "hasty" + two + 2 + unclean,
              "safe" + two + 2)) {
        assertThat(broker.run(TopicsCommand::new, "--create --topic " + topic).exitCode()).isZero();
      }
      ToolRun run = doctor(broker.server());

      assertThat(run.exitCode()).as(run.out()).isZero();
      assertThat(run.out())
          .contains("warning  Topics with one replica and no backup: 1 (single).")
          .contains("warning  Replicated topics with min.insync.replicas=1: 1 (lax).")
          .contains("warning  Topics with unclean.leader.election.enable=true: 1 (hasty).");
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
