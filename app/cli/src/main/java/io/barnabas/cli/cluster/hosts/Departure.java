package io.barnabas.cli.cluster.hosts;

import static io.barnabas.cli.Patience.patiently;

import io.barnabas.cli.cluster.balance.Balancing;
import io.barnabas.cli.quorum.Voters;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.LogDirAdmin;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.console.cluster.Racks;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.RemoveRaftVoterRequest;
import io.barnabas.protocol.message.RemoveRaftVoterResponse;
import io.barnabas.protocol.message.UnregisterBrokerRequest;
import io.barnabas.protocol.message.UnregisterBrokerResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Takes a broker's partitions, vote and registration away. Each step may be done again. */
record Departure(Cluster cluster, int broker, PrintStream out) {
  private static final Duration LOOK = Duration.ofMillis(300);

  /** Also those that are fenced. */
  static List<Integer> registered(Cluster cluster) {
    return new Racks(cluster).brokers().stream().map(Place::broker).sorted().toList();
  }

  void requireKnown() {
    List<Integer> known = registered(cluster);
    if (!known.contains(broker) && topicsWith(_ -> true).isEmpty()) {
      throw new ClientException("there is no broker " + broker + "; there are " + known);
    }
  }

  /**
   * After this the broker may be stopped. What can be foreseen is refused before anything moves.
   */
  void giveAway(Balancing balancing) throws InterruptedException {
    requireMajority();
    long others = cluster.view().nodes().keySet().stream().filter(id -> id != broker).count();
    requireNone(topicsWith(partition -> partition.inSyncReplicas().size() > others));
    balancing.carryOut();
    requireNone(topicsWith(_ -> true));
    requireMajority();
  }

  private void requireMajority() {
    if (patiently(cluster, () -> Health.of(cluster, List.of())).redundancy(0).needsVoteOf(broker)) {
      throw new ClientException(
          "without node "
              + broker
              + " the controllers have no majority: have another one join first");
    }
  }

  private List<String> topicsWith(Predicate<PartitionView> chosen) {
    return cluster.describeAllTopics().allTopics().stream()
        .filter(
            topic ->
                topic.partitions().stream()
                    .anyMatch(chosen.and(it -> it.replicas().contains(broker))))
        .map(TopicView::name)
        .sorted()
        .toList();
  }

  /** The broker is asked too, since the metadata lack topics that this user may not describe. */
  long replicasLeft() {
    long assigned =
        cluster.describeAllTopics().partitions().values().stream()
            .filter(it -> it.replicas().contains(broker))
            .count();
    return assigned > 0 || !isInService()
        ? assigned
        : new LogDirAdmin(cluster)
            .describe(broker).stream().mapToLong(it -> it.replicas().size()).sum();
  }

  private void requireNone(List<String> topics) {
    if (!topics.isEmpty()) {
      throw new ClientException(
          "no other broker can take what broker %d has of %s: add a broker, start those that are down or remove them permanently with kafka-cluster.sh unregister, make room, or have fewer replicas"
              .formatted(broker, String.join(", ", topics)));
    }
  }

  /** Waits until the broker is stopped: one that runs would register and ask for a vote again. */
  void end() throws InterruptedException {
    if (isInService()) {
      out.println("Broker " + broker + " has nothing any more. Waiting until it is stopped.");
      out.flush();
    }
    while (isInService()) {
      Thread.sleep(LOOK);
    }
    patiently(cluster, this::removeVote).ifPresent(out::println);
    out.println(patiently(cluster, this::unregister));
  }

  boolean isInService() {
    return patiently(cluster, cluster::view).nodes().containsKey(broker);
  }

  private Optional<String> removeVote() {
    Voters voters = Voters.ofControllers(cluster);
    if (!voters.all().contains(broker)) {
      return Optional.empty();
    }
    Uuid directory = voters.directories().get(broker);
    if (directory == null) {
      return Optional.of(
          "Node " + broker + " keeps its vote, for controller.quorum.voters names it.");
    }
    RemoveRaftVoterResponse answer =
        cluster.askAny(
            new RemoveRaftVoterRequest()
                .clusterId(null)
                .voterId(broker)
                .voterDirectoryId(directory),
            RemoveRaftVoterResponse.class);
    ServerErrorException.check(answer.errorCode(), answer.errorMessage());
    int left = voters.all().size() - 1;
    return Optional.of(
        left
            + " controllers are left."
            + (left < 3 ? " None of them may fail until a third joins." : ""));
  }

  String unregister() {
    UnregisterBrokerResponse answer =
        cluster.askController(
            new UnregisterBrokerRequest().brokerId(broker), UnregisterBrokerResponse.class);
    if (answer.errorCode() != ErrorCode.BROKER_ID_NOT_REGISTERED.code()) {
      ServerErrorException.check(answer.errorCode(), answer.errorMessage());
    }
    return "The cluster has forgotten broker " + broker + ".";
  }
}
