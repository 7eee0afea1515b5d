package io.barnabas.conformance.operation;

import static io.barnabas.conformance.operation.Machines.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.archive.PageCommands;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.release.PreviousRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Looks after clusters over ssh that were set up in other ways than the manual's. */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class OtherSetupsTest {
  private static final String CREATE =
      "bin/kafka-topics.sh --bootstrap-server kafka1:9092 --create --topic orders --partitions 6"
          + " --replication-factor 3 --config min.insync.replicas=2";
  private static final String LOGIN = " --command-config config/security/client.properties";
  private static final String BY_HAND =
      """
      set -e; id=0; cluster=$(bin/kafka-storage.sh random-uuid)
      for host in kafka1 kafka2 kafka3; do
        id=$((id + 1))
        rsync -a ./ $host:kafka
        ssh $host 'cat >> kafka/config/server.properties' <<END
      node.id=$id
      process.roles=broker,controller
      listeners=PLAINTEXT://$host:9092,CONTROLLER://$host:9093
      controller.listener.names=CONTROLLER
      controller.quorum.voters=1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
      END
        ssh $host kafka/bin/kafka-storage.sh format -t $cluster -c kafka/config/server.properties
        ssh $host kafka/bin/kafka-server-start.sh -daemon kafka/config/server.properties
      done
      """;

  @TempDir Path folder;

  @Test
  void thePreviousReleaseIsUpgradedUnderLoad() throws IOException {
    String archive = System.getProperty("previous.archive");
    String install =
        archive == null
            ? "cp -a '" + PreviousRelease.build().home() + "' old"
            : "mkdir old; tar -zxf '" + archive + "' -C old --strip-components 1";
    try (Machines machines = new Machines(folder)) {
      machines.type(install);
      machines.name("kafka1", "kafka2", "kafka3");
      machines.type(cluster("distribute --from old --config config/server.properties"));
      machines.type(cluster("start"));
      String isNew =
          "for host in $(cat hosts); do diff -rq -x version libs ../$host/*/libs || exit 1; done";
      machines.type(cluster("distribute"));
      machines.refused(isNew);

      restartUnderLoad(machines);

      machines.type(isNew);
      try (Job check =
          machines.begin(
              "bin/kafka-replica-verification.sh --broker-list kafka1:9092 --time -2 --report-interval-ms 1000")) {
        check.awaitOutput("max lag is 0 for partition orders");
        assertThat(check.output())
            .contains("among 6 partitions")
            .doesNotContain("match", "Exception");
      }
    }
  }

  @Test
  void anOlderReleaseIsUpgradedOnlyWithAFullStop() throws IOException {
    Path older = PreviousRelease.build("bebd81a3394bd58be874ed8f2bebbab95f5b31cb").home();
    try (Machines machines = new Machines(folder)) {
      String orders = " --bootstrap-server kafka1:9092 --topic orders";
      machines.type("cp -a '" + older + "' old");
      machines.name("kafka1", "kafka2", "kafka3");
      machines.type(cluster("distribute --from old --config config/server.properties"));
      machines.type(cluster("start"));
      machines.type(CREATE);
      machines.type("echo before | bin/kafka-console-producer.sh" + orders);
      machines.type(cluster("distribute"));

      assertThat(machines.refused(cluster("rolling-restart")))
          .contains("Node 1 runs Barnabas 0.6.0,", "No node was stopped")
          .doesNotContain("restarting");

      PageCommands.under("docs/operations/upgrades.md", "### With a full stop")
          .forEach(line -> machines.type(patient(line)));
      assertThat(machines.type(cluster("status"))).doesNotContain("0.6.0");
      assertThat(
              machines.type(
                  "bin/kafka-console-consumer.sh --from-beginning --max-messages 1" + orders))
          .contains("before\n");
    }
  }

  private static void restartUnderLoad(Machines machines) {
    machines.type(CREATE);
    try (Orders orders = new Orders(machines.clients(), Duration.ZERO)) {
      machines.type(cluster("rolling-restart"));
      orders.assertAllArrived();
    }
  }

  @Test
  void peoplesOwnLoopsWork() throws IOException {
    try (Machines machines = new Machines(folder)) {
      machines.type(BY_HAND);
      machines.name("kafka1", "kafka2", "kafka3");
      machines.type(
          "for host in $(cat hosts); do ssh $host 'until grep -qs ready.at kafka/logs/*; do sleep 0.2; done'; done");
      String jps = "ssh kafka2 " + System.getProperty("java.home") + "/bin/jps -v | cut -c 1-1500";
      assertThat(machines.type(jps)).containsPattern("\\d+ Kafka .*kafka2/kafka");
      assertThat(machines.type(cluster("rolling-restart --folder kafka"))).contains("3 of 3");

      machines.type(
          "set -e; for host in $(cat hosts); do ssh $host kafka/bin/kafka-server-stop.sh; done");

      Eventually.holds(
          () -> !machines.type(jps).contains(folder.toString()), () -> machines.type(jps));
    }
  }

  @Test
  void aSecuredClusterHasSecuredControllers() throws IOException {
    try (Machines machines = new Machines(folder)) {
      machines.name("kafka1", "kafka2", "kafka3");
      machines.type("bin/barnabas secure $(cat hosts)");
      machines.type(cluster("distribute"));
      assertThat(machines.type("cat ../kafka2/*/config/server.properties"))
          .contains("CONTROLLER:SASL_SSL")
          .doesNotContain("the desk");
      machines.type(cluster("start") + LOGIN);
      machines.type(CREATE + LOGIN);
      assertThat(machines.refused(cluster("status"))).contains("--command-config");
    }
  }

  @Test
  void aRunningClusterIsSecuredAndThenUpgradedAsTheManualSays() throws IOException {
    try (Machines machines = new Machines(folder)) {
      String orders = " --bootstrap-server kafka1:9092 --topic orders";
      machines.name("kafka1", "kafka2", "kafka3");
      machines.type(cluster("distribute"));
      machines.type(cluster("start"));
      machines.type(CREATE);
      machines.type("echo before | bin/kafka-console-producer.sh" + orders);

      PageCommands.under("docs/security.md", "## Secure a cluster")
          .forEach(line -> machines.type(patient(line)));
      rotateOverSsh(machines);
      PageCommands.under("docs/operations/upgrades.md", "## Rolling upgrade")
          .forEach(line -> machines.type(patient(line) + LOGIN));

      assertThat(machines.refused(cluster("status"))).contains("--command-config");
      assertThat(
              machines.type(
                  "bin/kafka-console-consumer.sh --from-beginning --max-messages 1"
                      + orders
                      + LOGIN))
          .contains("before\n");
    }
  }

  /** Each step that checks the cluster fails unless the step before has reached every host. */
  private static void rotateOverSsh(Machines machines) throws IOException {
    String secure = "bin/barnabas secure --bootstrap-server kafka1:9092 ";
    machines.type(secure + "--rotate nodes");
    machines.type("bin/barnabas secure");
    assertThat(machines.type(cluster("distribute")))
        .contains(
            "kafka3: has the new config/security/broker.pem",
            "kafka3: has the new config/security/node-passwords");
    machines.type("for try in $(seq 20); do " + secure + "--finish && exit; sleep 1; done; false");
    machines.type(cluster("distribute"));
    machines.type(secure + "--rotate admin");
  }

  private static String patient(String line) {
    return line.replace("--hosts hosts", "--hosts hosts --timeout 90");
  }

  @Test
  void zooKeeperIsStartedFirstAndStoppedLast() throws IOException {
    try (Machines machines = new Machines(folder)) {
      machines.name("kafka1 zookeeper", "kafka2 zookeeper", "kafka3 zookeeper");
      machines.type("sed -i 's/^clientPort.*/clientPort=2181/' config/zookeeper.properties");
      machines.type(cluster("distribute"));
      assertThat(machines.type(cluster("start")))
          .containsPattern("(.*ZooKeeper runs\n){3}(.*Barnabas runs\n){3}");
      restartUnderLoad(machines);
      assertThat(machines.type(cluster("stop")))
          .containsPattern("(.*Barnabas is stopped\n){3}(.*ZooKeeper is stopped\n){3}");
    }
  }
}
