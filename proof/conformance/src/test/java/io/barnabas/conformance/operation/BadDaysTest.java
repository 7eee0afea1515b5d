package io.barnabas.conformance.operation;

import static io.barnabas.conformance.operation.Machines.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Looks after a cluster over ssh on days when things go wrong. */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class BadDaysTest {
  private static final String SERVER = " --bootstrap-server kafka1:9092 ";
  private static final String LIST = "bin/kafka-reassign-partitions.sh --list" + SERVER;
  private static final String DESCRIBE = "bin/kafka-topics.sh --describe" + SERVER;

  @TempDir Path folder;

  @Test
  void mistakesAreToldInALineAndOneCanGoOn() throws IOException {
    try (Machines machines = new Machines(folder)) {
      machines.name("kafka1", "kafka9");
      assertThat(machines.refused(cluster("distribute"))).hasLineCount(1).contains("kafka9: ssh:");
      assertThat(machines.type("ls ../kafka1")).isEmpty();

      machines.name("kafka1");
      assertThat(machines.refused(cluster("start")))
          .hasLineCount(1)
          .contains("nothing is installed");
      machines.type("mkdir -p ../kafka1/other/libs ../kafka1/barnabas-node/incoming/half");
      assertThat(machines.refused(cluster("distribute --folder other")))
          .contains("libs is not of Barnabas");
      machines.type(cluster("distribute"));
      machines.type(cluster("start"));

      machines.name("kafka3", "kafka1", "kafka2");
      assertThat(machines.type(cluster("distribute"))).contains("kafka1: node 1", "kafka3: node 2");
      machines.type(cluster("start"));
      aRestartEndsAtTheFirstNodeThatFails(machines);
    }
  }

  private static void aRestartEndsAtTheFirstNodeThatFails(Machines machines) {
    machines.type(
        "bin/kafka-topics.sh --create --topic lonely --partitions 3 --replication-factor 1"
            + SERVER);
    machines.type("(cat config/server.properties; echo log.dirs=/dev/null/data) > bad");
    machines.type(cluster("distribute --config bad"));
    assertThat(machines.refused(cluster("rolling-restart")))
        .contains("pause: lonely", "can't start")
        .doesNotContain("2 of 3");
    assertThat(machines.refused(cluster("status"))).contains("Not well");

    machines.type(cluster("distribute --config config/server.properties"));
    machines.type(cluster("rolling-restart"));
    assertThat(machines.type(cluster("status"))).doesNotContain("after a restart");
  }

  @Test
  void aLeaveIsStoppedAndKilledAndItsTargetDies() throws IOException {
    try (Machines machines = new Machines(folder)) {
      startWithAnEmptyFourth(machines);
      assertThat(machines.refused(cluster("leave --broker 7"))).contains("there is no broker 7");
      String slowly = cluster("leave --broker 3 --watch 0 --throttle 1000");
      try (Job _ = machines.begin(slowly)) {
        awaitMove(machines);
      }
      assertThat(machines.type(LIST)).contains("No partition reassignments");
      assertThat(machines.type(DESCRIBE)).doesNotContain("throttled");

      try (Job killed = machines.begin(slowly)) {
        awaitMove(machines);
        killed.process().destroyForcibly();
      }
      try (Job leave = machines.begin(cluster("leave --broker 3 --watch 0"))) {
        leave.awaitOutput("Waiting for moves");
        machines.kill(4);
        assertThat(leave.awaitExit(0)).contains("a broker has gone", "2 controllers are left");
      }
      assertThat(machines.type(DESCRIBE))
          .doesNotContain("throttled")
          .doesNotContainPattern("Replicas: \\S*[34]");
      assertThat(machines.type("bin/kafka-get-offsets.sh" + SERVER)).contains("heavy:0:8000");
      assertThat(machines.type(cluster("leave --broker 4 --watch 0")))
          .contains("forgotten broker 4");
      assertThat(machines.refused(cluster("leave --broker 2"))).contains("no majority");
    }
  }

  @Test
  void aLeaveIsPlannedAnewWhenItsTargetDies() throws IOException {
    try (Machines machines = new Machines(folder)) {
      startWithAnEmptyFourth(machines);
      machines.type(
          "bin/kafka-configs.sh --alter --entity-type brokers --entity-name 4"
              + " --add-config replica.move.max.bytes.per.second=1000"
              + SERVER);
      try (Job leave = machines.begin(cluster("leave --broker 3 --watch 0"))) {
        awaitMove(machines);
        machines.kill(4);
        assertThat(leave.awaitExit(0))
            .containsSubsequence("a broker has gone", "Planning again", "forgotten broker 3");
      }
    }
  }

  private static void startWithAnEmptyFourth(Machines machines) {
    machines.name("kafka1", "kafka2", "kafka3", "kafka4");
    machines.type(cluster("distribute"));
    machines.type(cluster("start"));
    machines.type("bin/kafka-topics.sh --create --topic light --replica-assignment 1:2" + SERVER);
    machines.type("bin/kafka-topics.sh --create --topic heavy --replica-assignment 3:1" + SERVER);
    machines.type("seq -f %01000g 8000 | bin/kafka-console-producer.sh --topic heavy" + SERVER);
  }

  private static void awaitMove(Machines machines) {
    Eventually.holds(
        () -> machines.type(LIST).contains("adding: 4"), () -> machines.type(DESCRIBE));
  }
}
