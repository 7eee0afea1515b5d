package io.barnabas.conformance.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.group.Eventually;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;

/** A drain of the spare broker that has not yet moved a replica. */
final class KeptDrain {
  private static final TopicPartition PARTITION = new TopicPartition("on-spare", 0);
  private static final String VALUE = "the only copy";

  private final KeptCluster cluster;

  KeptDrain(KeptCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns settings that keep the balancer idle while the data is written. */
  static BrokerSettings held(BrokerSettings node) {
    return node.with("balancer.interval.ms", "3600000");
  }

  void write() throws Exception {
    createOnSpare(PARTITION.topic());
    cluster.send(PARTITION.topic(), List.of(VALUE));
    var enable =
        new AlterConfigOp(new ConfigEntry("balancer.enable", "true"), AlterConfigOp.OpType.SET);
    var all = new ConfigResource(ConfigResource.Type.BROKER, "");
    cluster.ask(admin -> admin.incrementalAlterConfigs(Map.of(all, List.of(enable))).all());
    assertThat(drain("--timeout 0").errors()).contains("The drain continues");
    checkSpareTakesNothing();
  }

  /** Checks that the stored drain moves the replica without being requested again. */
  void check() {
    Eventually.holds(() -> !replicas().contains(cluster.spare()), this::replicas);
    assertThat(cluster.read(PARTITION, "read_uncommitted", VALUE)).containsExactly(VALUE);
    checkSpareTakesNothing();
    assertThat(KeptCluster.outputOf(drain("--timeout 50"))).contains("is empty and may be stopped");
  }

  private void checkSpareTakesNothing() {
    assertThatThrownBy(() -> createOnSpare("refused"))
        .cause()
        .isInstanceOf(InvalidReplicaAssignmentException.class)
        .hasMessageContaining("takes no new replicas");
  }

  private Command drain(String options) {
    return cluster.barnabas(
        "cluster drain --bootstrap-server %s --broker %d %s"
            .formatted(cluster.bootstrapServers(), cluster.spare(), options));
  }

  private void createOnSpare(String name) {
    var topic =
        new NewTopic(name, Map.of(0, List.of(cluster.spare())))
            .configs(Map.of("retention.ms", "-1"));
    cluster.ask(admin -> admin.createTopics(List.of(topic)).all());
  }

  private List<Integer> replicas() {
    return cluster.partition(PARTITION.topic()).replicas().stream().map(Node::id).toList();
  }
}
