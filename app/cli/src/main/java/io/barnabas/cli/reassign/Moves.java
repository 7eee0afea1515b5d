package io.barnabas.cli.reassign;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.LogDirAdmin;
import io.barnabas.client.admin.PartitionMove;
import io.barnabas.client.admin.ReassignmentAdmin;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.protocol.ErrorCode;
import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Begins, watches and cancels moves of partitions, in the words of Kafka's tool. */
final class Moves {
  private final Cluster cluster;
  private final ReassignmentAdmin admin;
  private final Throttles throttles;
  private final DirectoryMoves directories;
  private final PrintStream out;

  Moves(Cluster cluster, PrintStream out) {
    this.cluster = cluster;
    this.admin = new ReassignmentAdmin(cluster);
    this.throttles = new Throttles(cluster);
    this.directories = new DirectoryMoves(new LogDirAdmin(cluster), out);
    this.out = out;
  }

  /**
   * How moves are begun.
   *
   * @param isAdditional whether others may be under way
   * @param keepsReplicationFactor whether a move that changes it is refused
   * @param bytesPerSecond between brokers; -1 without a limit
   * @param directoryBytesPerSecond between log directories; likewise
   * @param timeoutMs for moves between log directories to begin
   */
  record Terms(
      boolean isAdditional,
      boolean keepsReplicationFactor,
      long bytesPerSecond,
      long directoryBytesPerSecond,
      long timeoutMs) {}

  void execute(Plan plan, Terms terms) {
    plan.check();
    SortedMap<TopicPartition, PartitionMove> ongoing = admin.ongoing();
    if (!terms.isAdditional() && !ongoing.isEmpty()) {
      throw new ClientException(
          "Cannot execute because there is an existing partition assignment.  Use --additional to"
              + " override this and create a new partition assignment in addition to the existing"
              + " one. The --additional flag can also be used to change the throttle by resubmitting"
              + " the current reassignment.");
    }
    requireBrokers(plan);
    SortedMap<TopicPartition, List<Integer>> current = current(plan.replicas().keySet());
    Disks.of(cluster).requireRoom(current, plan.replicas());
    out.printf(
        "Current partition replica assignment%n%n%s%n%nSave this to use as the"
            + " --reassignment-json-file option during rollback%n",
        Plan.json(current));
    limit(plan, terms, ongoing, current);
    SortedMap<TopicPartition, ClientException> failures =
        terms.keepsReplicationFactor()
            ? admin.beginKeepingReplicationFactor(plan.replicas())
            : admin.begin(plan.replicas());
    if (!failures.isEmpty()) {
      throw new ClientException("Error reassigning partition(s):" + lines(failures));
    }
    out.printf(
        "Successfully started partition reassignment%s for %s%n",
        plan.replicas().size() == 1 ? "" : "s", Plan.joined(plan.replicas().keySet()));
    if (!plan.directories().isEmpty()) {
      directories.begin(plan.directories(), terms.timeoutMs());
    }
  }

  private void requireBrokers(Plan plan) {
    SortedSet<Integer> unknown = new TreeSet<>();
    plan.replicas().values().forEach(brokers -> unknown.addAll(brokers));
    unknown.removeAll(cluster.view().nodes().keySet());
    if (!unknown.isEmpty()) {
      throw new ClientException("Unknown broker id " + unknown.first());
    }
  }

  private static String lines(SortedMap<TopicPartition, ClientException> failures) {
    StringBuilder lines = new StringBuilder();
    failures.forEach(
        (partition, failure) ->
            lines.append(System.lineSeparator()).append(partition + ": " + failure.getMessage()));
    return lines.toString();
  }

  private void limit(
      Plan plan,
      Terms terms,
      Map<TopicPartition, PartitionMove> ongoing,
      Map<TopicPartition, List<Integer>> current) {
    if (terms.bytesPerSecond() < 0 && terms.directoryBytesPerSecond() < 0) {
      return;
    }
    out.println(
        "Warning: You must run --verify periodically, until the reassignment completes, to ensure"
            + " the throttle is removed.");
    if (terms.bytesPerSecond() >= 0) {
      Map<TopicPartition, PartitionMove> moves = new TreeMap<>(ongoing);
      // Nobody would clear the lists of others' moves that had no throttle, such as the balancer's.
      Set<TopicPartition> throttled = throttles.limited(ongoing.keySet());
      moves.keySet().removeIf(it -> !throttled.contains(it) && !plan.replicas().containsKey(it));
      plan.replicas()
          .forEach(
              (partition, wanted) ->
                  moves.merge(
                      partition,
                      PartitionMove.between(current.getOrDefault(partition, List.of()), wanted),
                      (known, _) -> PartitionMove.between(known.origin(), wanted)));
      throttles.limit(moves, terms.bytesPerSecond());
      out.println("The inter-broker throttle limit was set to " + terms.bytesPerSecond() + " B/s");
    }
    if (terms.directoryBytesPerSecond() >= 0) {
      throttles.limitDirectories(
          plan.directories().keySet().stream().map(ReplicaName::broker).toList(),
          terms.directoryBytesPerSecond());
      out.println(
          "The replica-alter-dir throttle limit was set to "
              + terms.directoryBytesPerSecond()
              + " B/s");
    }
  }

  /** The brokers of partitions that must exist. */
  private SortedMap<TopicPartition, List<Integer>> current(Set<TopicPartition> partitions) {
    SortedMap<TopicPartition, List<Integer>> found = described(partitions);
    List<TopicPartition> missing =
        partitions.stream().filter(partition -> !found.containsKey(partition)).toList();
    if (!missing.isEmpty()) {
      throw new ClientException("Unable to find partition: " + Plan.joined(missing));
    }
    return found;
  }

  private SortedMap<TopicPartition, List<Integer>> described(Set<TopicPartition> partitions) {
    SortedMap<TopicPartition, List<Integer>> found =
        allOf(partitions.stream().map(TopicPartition::topic).distinct().toList());
    found.keySet().retainAll(partitions);
    return found;
  }

  private SortedMap<TopicPartition, List<Integer>> allOf(Collection<String> topics) {
    SortedMap<TopicPartition, List<Integer>> found = new TreeMap<>();
    var partitions = cluster.describeTopics(topics, false).partitions();
    partitions.forEach((name, it) -> found.put(name, it.replicas()));
    return found;
  }

  /** The brokers of all partitions of topics that must exist. */
  SortedMap<TopicPartition, List<Integer>> requireAllOf(Collection<String> topics) {
    for (TopicView topic : cluster.describeTopics(topics, false).allTopics()) {
      if (topic.error() != ErrorCode.NONE) {
        throw new ClientException("Topic " + topic.name() + " not found.");
      }
    }
    return allOf(topics);
  }

  void verify(Plan plan, boolean preservesThrottles) {
    Map<TopicPartition, PartitionMove> ongoing = admin.ongoing();
    Map<TopicPartition, List<Integer>> current = described(plan.replicas().keySet());
    out.println("Status of partition reassignment:");
    plan.replicas()
        .forEach(
            (partition, wanted) ->
                out.println(
                    ongoing.containsKey(partition)
                        ? "Reassignment of partition " + partition + " is still in progress."
                        : ended(partition, wanted, current.getOrDefault(partition, List.of()))));
    boolean areInPlace = directories.report(plan.directories());
    // The balancer's moves have no throttle, and may go on for hours.
    boolean isNeeded =
        plan.replicas().keySet().stream().anyMatch(ongoing::containsKey)
            || !throttles.limited(ongoing.keySet()).isEmpty();
    if (!isNeeded && areInPlace && !preservesThrottles) {
      clearThrottles(plan);
    }
  }

  private static String ended(
      TopicPartition partition, List<Integer> wanted, List<Integer> current) {
    return current.equals(wanted)
        ? "Reassignment of partition " + partition + " is completed."
        : "There is no active reassignment of partition %s, but replica set is %s rather than %s."
            .formatted(partition, Plan.joined(current), Plan.joined(wanted));
  }

  /** On all brokers, as nobody knows any more which took part. */
  private void clearThrottles(Plan plan) {
    SortedSet<Integer> brokers = new TreeSet<>(cluster.view().nodes().keySet());
    out.printf(
        "Clearing broker-level throttles on broker%s %s%n",
        brokers.size() == 1 ? "" : "s", Plan.joined(brokers));
    throttles.clearBrokers(brokers);
    SortedSet<String> topics = new TreeSet<>();
    plan.replicas().keySet().forEach(partition -> topics.add(partition.topic()));
    out.printf(
        "Clearing topic-level throttles on topic%s %s%n",
        topics.size() == 1 ? "" : "s", Plan.joined(topics));
    throttles.clearTopics(topics);
  }

  void cancel(Plan plan, boolean preservesThrottles, long timeoutMs) {
    SortedMap<TopicPartition, PartitionMove> ongoing = admin.ongoing();
    List<TopicPartition> cancelled =
        plan.replicas().keySet().stream()
            .filter(partition -> ongoing.containsKey(partition))
            .toList();
    if (cancelled.isEmpty()) {
      out.println("None of the specified partition reassignments are active.");
    } else {
      SortedMap<TopicPartition, ClientException> failures = admin.cancel(cancelled);
      if (!failures.isEmpty()) {
        throw new ClientException(
            "Error cancelling partition reassignment%s for:%s"
                .formatted(failures.size() == 1 ? "" : "s", lines(failures)));
      }
      out.printf(
          "Successfully cancelled partition reassignment%s for: %s%n",
          cancelled.size() == 1 ? "" : "s", Plan.joined(cancelled));
    }
    directories.cancel(plan.directories(), timeoutMs);
    if (!preservesThrottles) {
      clearThrottles(plan);
    }
  }

  void list() {
    SortedMap<TopicPartition, PartitionMove> ongoing = admin.ongoing();
    if (ongoing.isEmpty()) {
      out.println("No partition reassignments found.");
      return;
    }
    out.println("Current partition reassignments:");
    ongoing.forEach(
        (partition, move) ->
            out.println(
                partition
                    + ": replicas: "
                    + Plan.joined(move.replicas())
                    + "."
                    + part(" adding: ", move.adding())
                    + part(" removing: ", move.removing())));
  }

  private static String part(String title, List<Integer> brokers) {
    return brokers.isEmpty() ? "" : title + Plan.joined(brokers) + ".";
  }
}
