package io.barnabas.cli.doctor;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.console.cluster.HealthReading;
import io.barnabas.observability.status.ClusterHealth;
import io.barnabas.observability.status.PartitionFaults;
import io.barnabas.observability.status.PartitionFaults.Affected;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reports a lost quorum, nodes that are down, and offline or under-replicated partitions.
 *
 * @param unserved the partitions that have a leader which does not serve them, as when it can't
 *     open their logs
 */
record ClusterFaults(HealthReading reading, List<String> unserved) {
  private static final int EXAMPLES = 5;

  /** Longer than an election takes. */
  private static final int TIMEOUT_MS = 8_000;

  static ClusterFaults of(Cluster cluster) {
    HealthReading reading = HealthReading.of(cluster, TIMEOUT_MS);
    return new ClusterFaults(
        reading, unserved(cluster, reading).stream().map(TopicPartition::toString).toList());
  }

  private static Set<TopicPartition> unserved(Cluster cluster, HealthReading reading) {
    ClusterView view = cluster.describeAllTopics();
    Set<TopicPartition> led = new TreeSet<>();
    for (TopicView topic : view.allTopics()) {
      topic.partitions().stream()
          .filter(
              it ->
                  view.nodes().containsKey(it.leaderId())
                      && !reading.unreachable().contains(it.leaderId()))
          .map(it -> new TopicPartition(topic.name(), it.index()))
          .forEach(led::add);
    }
    cluster
        .askLeaders(view, led, OffsetLookup.question(Map.of(), false, TIMEOUT_MS), TIMEOUT_MS)
        .forEach(
            (partition, outcome) -> {
              if (outcome instanceof Outcome.Answered<?>) {
                led.remove(partition);
              }
            });
    return led;
  }

  /** Whether the broker is reachable, so that other checks can query it without timing out. */
  boolean responds(int broker) {
    return !reading.unreachable().contains(broker);
  }

  boolean isDown(int broker) {
    return reading.health().brokersDown().contains(broker);
  }

  /**
   * Counts all brokers, including those that are down, so that a broker failure does not make a
   * setting look wrong.
   */
  int brokers(Cluster cluster) {
    return (int) cluster.view().nodes().keySet().stream().filter(id -> !isDown(id)).count()
        + reading.health().brokersDown().size();
  }

  List<Finding> findings() {
    ClusterHealth health = reading.health();
    List<Finding> findings = new ArrayList<>(List.of(quorum(health)));
    for (int id : health.brokersDown()) {
      findings.add(
          Finding.fault(
              "Broker %d is down: it %s it, or look at its log."
                  .formatted(
                      id,
                      responds(id)
                          ? "is fenced or not registered. Restart"
                          : "does not respond. Start")));
    }
    for (int id : health.controllersDown()) {
      if (!isDown(id)) {
        findings.add(
            Finding.fault(
                "Controller " + id + " is down: it does not fetch from the active controller."));
      }
    }
    findings.addAll(partitions(health.partitions()));
    return findings;
  }

  private static Finding quorum(ClusterHealth health) {
    return switch (health.quorum()) {
      case AVAILABLE ->
          Finding.good(
              health.controllerId() < 0
                  ? "A controller is active."
                  : "The active controller is node " + health.controllerId() + ".");
      case LOST ->
          Finding.fault(
              health.usesZooKeeper()
                  ? "ZooKeeper quorum lost or unreachable: no active controller responds. Start a majority of the ensemble."
                  : "Controller quorum lost: no active controller responds. Start a majority of the controllers.");
      case UNKNOWN ->
          Finding.warning(
              "The quorum was not checked: that needs a reachable broker of Kafka 2.4 or later, and DESCRIBE on the cluster.");
    };
  }

  private List<Finding> partitions(PartitionFaults faults) {
    List<Finding> findings = new ArrayList<>();
    if (faults.offline().count() > 0) {
      findings.add(
          Finding.fault(
              told("Offline partitions", faults.offline())
                  + " They can be neither written nor read."));
    }
    if (!unserved.isEmpty()) {
      var some = new Affected(unserved.size(), unserved.stream().limit(EXAMPLES).toList());
      findings.add(
          Finding.fault(
              told("Offline partitions that have a leader", some)
                  + " The leader does not serve them; its log says why."));
    }
    if (faults.underMinIsr().count() > 0) {
      findings.add(
          Finding.fault(
              told("Partitions under min ISR", faults.underMinIsr())
                  + " They refuse writes with acks=all."));
    }
    if (faults.underReplicated().count() > 0) {
      findings.add(Finding.warning(told("Under-replicated partitions", faults.underReplicated())));
    }
    if (!reading.knowsMinIsr()) {
      findings.add(Finding.warning("Min ISR was not checked: topic configs could not be read."));
    }
    return findings.isEmpty()
        ? List.of(Finding.good("No partition is offline or under-replicated."))
        : findings;
  }

  static String told(String what, Affected partitions) {
    return "%s: %d (%s%s)."
        .formatted(
            what,
            partitions.count(),
            String.join(", ", partitions.examples()),
            partitions.count() > partitions.examples().size() ? ", ..." : "");
  }
}
