package io.barnabas.cli.doctor;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigEntry;
import io.barnabas.client.admin.ConfigResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds settings that are allowed each by itself and harm together.
 *
 * @param values those in force
 * @param brokers how many there are
 */
record Settings(Map<String, String> values, int brokers) {
  /** Looks at the first broker that responds. */
  static List<Finding> findings(Cluster cluster, ClusterFaults faults) {
    Optional<Integer> first =
        cluster.view().nodes().keySet().stream().filter(faults::responds).findFirst();
    if (first.isEmpty()) {
      // The addresses are looked at elsewhere.
      return List.of();
    }
    List<ConfigEntry> configs;
    try {
      configs = new ConfigAdmin(cluster).describe(ConfigResource.broker(first.get()));
    } catch (ClientException e) {
      return List.of(Finding.warning("The settings were not checked: " + e.getMessage()));
    }
    return new Settings(ConfigAdmin.values(configs), faults.brokers(cluster)).findings();
  }

  private List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    int replicas = number("default.replication.factor");
    int inSync = number("min.insync.replicas");
    if (replicas > brokers) {
      findings.add(
          Finding.fault(
              "New topics want %d replicas, and there are %d brokers: lower default.replication.factor."
                  .formatted(replicas, brokers)));
    }
    if (inSync > replicas) {
      findings.add(
          Finding.fault(
              "New topics refuse acks=all: min.insync.replicas=%d, default.replication.factor=%d."
                  .formatted(inSync, replicas)));
    } else if (inSync == replicas && replicas > 1) {
      findings.add(
          Finding.warning(
              "With one broker away, acks=all is refused: min.insync.replicas and"
                  + " default.replication.factor are both %d.".formatted(replicas)));
    }
    if (Boolean.parseBoolean(values.get("unclean.leader.election.enable"))) {
      findings.add(
          Finding.warning(
              "Acknowledged records can be lost: unclean.leader.election.enable is true."));
    }
    return findings.isEmpty()
        ? List.of(Finding.good("The brokers' settings agree with each other."))
        : findings;
  }

  private int number(String name) {
    return Integer.parseInt(values.getOrDefault(name, "1"));
  }
}
