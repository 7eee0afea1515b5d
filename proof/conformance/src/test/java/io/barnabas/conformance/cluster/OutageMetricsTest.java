package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.monitoring.Operator;
import io.barnabas.conformance.monitoring.Prometheus;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills two of three nodes in turn, and checks that the metrics, the shipped alert rules and the
 * log report it.
 */
@Tag("long")
class OutageMetricsTest {
  @Test
  @Timeout(300)
  void eachFaultMovesItsMetricFiresItsRuleAndIsLogged(@TempDir Path folder) throws Exception {
    List<Integer> ports = List.of(Ports.free(), Ports.free(), Ports.free());
    try (Prometheus prometheus = Prometheus.scraping(folder, ports);
        ThreeNodes nodes =
            ThreeNodes.start(folder, id -> Map.of("console.port", "" + ports.get(id - 1)));
        Operator operator = new Operator(nodes.process(2))) {
      for (int id = 1; id <= 3; id++) {
        Operator.consolePort(nodes.process(id));
      }
      String onTwo = "{instance='" + ports.get(1) + "'}";
      prometheus.await("count(kafka_controller_kafkacontroller_activebrokercount == 3) == 3");
      operator.create("everywhere", List.of(2, 1, 3), Map.of("min.insync.replicas", "3"));
      operator.create("failover", List.of(1, 2, 3), Map.of());
      operator.create("only-on-one", List.of(1), Map.of());
      operator.write("everywhere", 10);
      prometheus.await("count(kafka_log_log_logendoffset{topic='everywhere'} == 10) == 3");
      prometheus.await(
          "kafka_server_brokertopicmetrics_replicationbytesout_total" + onTwo + " > 4000");
      prometheus.await("sum(kafka_server_brokertopicmetrics_bytesout_total) == 0");
      prometheus.await(
          "count(kafka_server_raftmetrics_current_state{current_state='follower'}) == 2");
      prometheus.awaitQuiet();

      reassignSlowly(operator);
      prometheus.awaitFiring("ReplicaLag");
      prometheus.await(
          "kafka_server_brokertopicmetrics_reassignmentbytesin_total" + onTwo + " > 0");
      prometheus.await("sum(kafka_server_brokertopicmetrics_reassignmentbytesout_total) > 0");
      prometheus.await("sum(kafka_server_replicamanager_reassigningpartitions) == 1");

      nodes.process(1).kill();
      prometheus.awaitFiring(
          "NodeDown",
          "FencedBrokers",
          "OfflinePartitions",
          "UnderReplicatedPartitions",
          "UnderMinIsr",
          "IsrShrinking",
          "UncleanLeaderElection");
      prometheus.await("max(kafka_controller_kafkacontroller_activebrokercount) == 2");

      nodes.process(3).kill();
      prometheus.awaitFiring("QuorumLost", "NoActiveController");
      prometheus.await("max(kafka_controller_kafkacontroller_activebrokercount) == 1");
      prometheus.await("kafka_cluster_partition_insyncreplicascount{topic='everywhere'} == 1");
      assertThat(Operator.logOf(nodes.process(2)))
          .contains(
              "Broker 1 is fenced",
              "Shrinking ISR of everywhere-0 from [2, 1, 3] to [2, 3]",
              "Elected broker 2 as the leader of failover-0",
              "Unclean leader election for slow-0",
              "Lost the controller quorum",
              "Unreachable brokers: [3]");
      // Changing a log level needs no controller.
      operator.set(ConfigResource.Type.BROKER_LOGGER, "2", "state.change.logger", "DEBUG");

      nodes.restart(3);
      nodes.process(2).awaitOutput(Pattern.compile("The active controller is reachable again"));
      prometheus.await("count(barnabas_quorum_controllerreachable == 1) == 2");
    }
  }

  /** Broker 2 gets a replica that stays far behind. */
  private static void reassignSlowly(Operator operator) throws Exception {
    operator.create(
        "slow",
        List.of(1),
        Map.of(
            "unclean.leader.election.enable",
            "true",
            "follower.replication.throttled.replicas",
            "*"));
    operator.set(ConfigResource.Type.BROKER, "2", "follower.replication.throttled.rate", "1000");
    operator.write("slow", 25_000);
    operator
        .admin()
        .alterPartitionReassignments(
            Map.of(
                new TopicPartition("slow", 0),
                Optional.of(new NewPartitionReassignment(List.of(1, 2)))))
        .all()
        .get();
  }
}
