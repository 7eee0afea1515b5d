package io.barnabas.cli.doctor;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.network.ConnectionException;
import io.barnabas.console.cluster.QuorumProbe;
import io.barnabas.console.figures.ClusterHealth;
import io.barnabas.console.figures.TaskStatus;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Asks every node for its unexpected failures, and for tasks that keep failing or have stopped. */
record BackgroundTasks(Cluster cluster, ClusterFaults faults) {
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

  /** Tries each broker in turn, because older brokers can't forward the request to the node. */
  private List<Finding> of(int node, List<Integer> brokers) {
    String unchecked = "The tasks of node " + node + " were not checked: ";
    Finding why = Finding.warning(unchecked + "it does not respond.");
    for (int broker : brokers.stream().filter(faults::responds).toList()) {
      try {
        var response = cluster.ask(broker, TaskStatus.request(node), DescribeClusterResponse.class);
        ServerErrorException.check(response.errorCode(), response.errorMessage());
        Optional<TaskStatus> status = TaskStatus.in(response);
        if (status.isPresent()) {
          return findings(node, status.get());
        }
        why = Finding.warning(unchecked + "that needs Barnabas 0.4 or later.");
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
