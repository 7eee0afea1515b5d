package io.barnabas.cli.doctor;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.network.ConnectionException;
import io.barnabas.console.cluster.QuorumProbe;
import io.barnabas.observability.status.ClusterHealth;
import io.barnabas.observability.status.NodeFacts;
import io.barnabas.observability.status.NodeRelease;
import io.barnabas.observability.status.TaskStatus;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Asks every node for its version, its limit of open files, its unexpected failures, and tasks that
 * keep failing or have stopped.
 */
record BackgroundTasks(Cluster cluster, ClusterFaults faults) {
  /** A connection is a file. Fewer than these are soon used up by a crowd of clients. */
  private static final long ENOUGH_FILES = 4_096;

  List<Finding> findings() {
    Set<Integer> brokers = cluster.view().nodes().keySet();
    List<Finding> findings = new ArrayList<>();
    brokers.forEach(id -> findings.addAll(of(id, List.of(id))));
    ClusterHealth health = faults.reading().health();
    if (health.quorum() == ClusterHealth.Quorum.AVAILABLE && !health.usesZooKeeper()) {
      try {
        voters().stream()
            .filter(id -> !brokers.contains(id) && !health.controllersDown().contains(id))
            .forEach(id -> findings.addAll(of(id, List.copyOf(brokers))));
      } catch (ClientException e) {
        findings.add(Finding.fault("The controllers' tasks were not checked: " + e.getMessage()));
      }
    }
    return findings;
  }

  private List<Integer> voters() {
    var response = cluster.askAny(QuorumProbe.request(), DescribeQuorumResponse.class);
    ServerErrorException.check(response.errorCode(), response.errorMessage());
    var log = response.topics().getFirst().partitions().getFirst();
    ServerErrorException.check(log.errorCode(), log.errorMessage());
    return log.currentVoters().stream().map(it -> it.replicaId()).sorted().toList();
  }

  /** Tries each broker in turn, because Kafka's brokers can't forward the request to the node. */
  private List<Finding> of(int node, List<Integer> brokers) {
    String unchecked = "The tasks of node " + node + " were not checked: ";
    Finding why = Finding.warning(unchecked + "it does not respond.");
    for (int broker : brokers.stream().filter(faults::responds).toList()) {
      try {
        var response = cluster.ask(broker, TaskStatus.request(node), DescribeClusterResponse.class);
        ServerErrorException.check(response.errorCode(), response.errorMessage());
        Optional<String> refusal = NodeRelease.refusal(node, Optional.empty(), response);
        if (refusal.isPresent()) {
          return List.of(Finding.fault(refusal.get() + "."));
        }
        Optional<TaskStatus> status = TaskStatus.in(response);
        if (status.isPresent()) {
          return Stream.concat(
                  NodeFacts.in(response).map(it -> check(node, it)).stream(),
                  findings(node, status.get()).stream())
              .toList();
        }
        why = Finding.warning(unchecked + "it runs Apache Kafka.");
      } catch (ClientException e) {
        if (e instanceof ConnectionException
            || ServerErrorException.isAmong(e, ErrorCode.NETWORK_EXCEPTION)) {
          return List.of(Finding.fault(unchecked + e.getMessage()));
        }
        why = Finding.warning(unchecked + e.getMessage());
      }
    }
    return List.of(why);
  }

  private static Finding check(int node, NodeFacts facts) {
    String text =
        "Node %d runs Barnabas %s, and may open %d files"
            .formatted(node, facts.version(), facts.openFiles());
    return facts.openFiles() < ENOUGH_FILES
        ? Finding.warning(
            text
                + ", connections among them. Raise that with ulimit -n, or LimitNOFILE in systemd.")
        : Finding.good(text + ".");
  }

  private static List<Finding> findings(int node, TaskStatus status) {
    List<Finding> findings = new ArrayList<>();
    if (status.lines().stream().allMatch(line -> line.startsWith(TaskStatus.RISK))) {
      findings.add(Finding.good("Node " + node + " has no failing or stopped task."));
    }
    for (String line : status.lines()) {
      boolean isFault = !line.startsWith(TaskStatus.PAST) && !line.startsWith(TaskStatus.RISK);
      String text = "Node " + node + ": " + line;
      findings.add(isFault ? Finding.fault(text) : Finding.warning(text));
    }
    return findings;
  }
}
