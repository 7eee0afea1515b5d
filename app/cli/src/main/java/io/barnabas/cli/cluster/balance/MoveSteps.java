package io.barnabas.cli.cluster.balance;

import static io.barnabas.cli.Patience.patiently;

import io.barnabas.cli.OrderlyEnd;
import io.barnabas.cli.reassign.Throttles;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.LeaderElectionAdmin;
import io.barnabas.client.admin.PartitionMove;
import io.barnabas.client.admin.ReassignmentAdmin;
import io.barnabas.metadata.placement.Move;
import io.barnabas.metadata.placement.PartitionLoad;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Carries moves out, some at a time, and waits for them. Ctrl-C cancels the step that is under way.
 * When the process is killed the step goes on, and the next run waits for it.
 */
final class MoveSteps {
  private static final Duration LOOK = Duration.ofMillis(100);
  private static final int LOOKS_FOR_NEWS = 100;
  private static final int CANCEL_MS = 15_000;

  private final Cluster cluster;
  private final ReassignmentAdmin admin;
  private final Throttles throttles;
  private final PrintStream out;
  private final int atOnce;
  private final long bytesPerSecond;

  /**
   * @param bytesPerSecond negative for the brokers' own limit
   */
  MoveSteps(Cluster cluster, PrintStream out, int atOnce, long bytesPerSecond) {
    this.cluster = cluster;
    this.admin = new ReassignmentAdmin(cluster);
    this.throttles = new Throttles(cluster);
    this.out = out;
    this.atOnce = atOnce;
    this.bytesPerSecond = bytesPerSecond;
  }

  /** Sees moves to their end that others have begun, and lifts their throttles. */
  void awaitEarlier() throws InterruptedException {
    Map<TopicPartition, PartitionMove> earlier = patiently(cluster, admin::ongoing);
    if (!earlier.isEmpty()) {
      say("Waiting for moves that were begun before: " + earlier.keySet());
      await(earlier, () -> false);
      throttles.lift(earlier.keySet());
    }
  }

  /** Returns false where a broker has gone that a move needs: then other moves are due. */
  boolean run(List<Move> moves) throws InterruptedException {
    List<Move> copies = moves.stream().filter(Move::copies).toList();
    for (int first = 0; first < copies.size(); first += atOnce) {
      List<Move> step = copies.subList(first, Math.min(copies.size(), first + atOnce));
      if (!runStep(byName(step))) {
        return false;
      }
      say("%d of %d partitions are moved".formatted(first + step.size(), copies.size()));
    }
    begin(byName(moves.stream().filter(move -> !move.copies()).toList()));
    patiently(
        cluster,
        () -> new LeaderElectionAdmin(cluster).elect(LeaderElectionAdmin.Kind.PREFERRED, null));
    return true;
  }

  private static Map<TopicPartition, PartitionMove> byName(List<Move> moves) {
    Map<TopicPartition, PartitionMove> named = new TreeMap<>();
    for (Move move : moves) {
      PartitionLoad from = move.partition();
      named.put(
          new TopicPartition(from.topic(), from.partition()),
          PartitionMove.between(from.replicas(), move.replicas()));
    }
    return named;
  }

  private boolean runStep(Map<TopicPartition, PartitionMove> step) throws InterruptedException {
    try (OrderlyEnd end = new OrderlyEnd(CANCEL_MS)) {
      try {
        if (!patiently(cluster, () -> prepare(step))) {
          return false;
        }
        begin(step);
        return await(step, end::isAskedFor);
      } finally {
        if (bytesPerSecond > 0) {
          throttles.lift(step.keySet());
        }
      }
    }
  }

  private boolean prepare(Map<TopicPartition, PartitionMove> step) {
    boolean isPossible = step.values().stream().noneMatch(this::isStuck);
    if (isPossible && bytesPerSecond > 0) {
      throttles.limit(step, bytesPerSecond);
    }
    return isPossible;
  }

  private boolean isStuck(PartitionMove move) {
    Set<Integer> inService = cluster.view().nodes().keySet();
    return !inService.containsAll(move.goal()) || Collections.disjoint(inService, move.origin());
  }

  private void begin(Map<TopicPartition, PartitionMove> moves) {
    Map<TopicPartition, List<Integer>> wanted = new TreeMap<>();
    moves.forEach((partition, move) -> wanted.put(partition, move.goal()));
    require("moved", patiently(cluster, () -> admin.begin(wanted)));
  }

  private static void require(String done, SortedMap<TopicPartition, ClientException> failures) {
    failures.forEach(
        (partition, failure) -> {
          throw new ClientException(
              partition + " can't be " + done + ": " + failure.getMessage(), failure);
        });
  }

  /** Returns whether all have arrived; the others are cancelled. */
  private boolean await(Map<TopicPartition, PartitionMove> step, BooleanSupplier isStopped)
      throws InterruptedException {
    Set<TopicPartition> cancelled = new HashSet<>();
    for (var left = ongoing(step.keySet()); !left.isEmpty(); left = ongoing(step.keySet())) {
      if (isStopped.getAsBoolean()) {
        cancel(left.keySet(), "the command is stopped");
        throw new ClientException("stopped; run the command again to continue");
      }
      left.values().removeIf(move -> !isStuck(move));
      if (!left.isEmpty()) {
        cancel(left.keySet(), "a broker has gone");
        cancelled.addAll(left.keySet());
      }
      Thread.sleep(LOOK);
    }
    awaitNews(step, cancelled);
    return cancelled.isEmpty();
  }

  private Map<TopicPartition, PartitionMove> ongoing(Set<TopicPartition> among) {
    Map<TopicPartition, PartitionMove> ongoing = patiently(cluster, admin::ongoing);
    ongoing.keySet().retainAll(among);
    return ongoing;
  }

  private void cancel(Set<TopicPartition> partitions, String why) {
    say("Cancelling the moves of " + partitions + ": " + why);
    SortedMap<TopicPartition, ClientException> failures =
        patiently(cluster, () -> admin.cancel(partitions));
    failures.keySet().retainAll(ongoing(partitions).keySet());
    require("moved back", failures);
  }

  /**
   * Brokers hear of a move's end after the controller. A plan made before would keep both sides.
   */
  private void awaitNews(Map<TopicPartition, PartitionMove> step, Set<TopicPartition> cancelled)
      throws InterruptedException {
    Map<TopicPartition, List<Integer>> expected = new HashMap<>();
    step.forEach(
        (name, move) -> expected.put(name, cancelled.contains(name) ? move.origin() : move.goal()));
    for (int look = 0; look < LOOKS_FOR_NEWS && !isKnown(expected); look++) {
      Thread.sleep(LOOK);
    }
  }

  private boolean isKnown(Map<TopicPartition, List<Integer>> expected) {
    List<String> topics = expected.keySet().stream().map(TopicPartition::topic).distinct().toList();
    return cluster.describeTopics(topics, false).partitions().entrySet().stream()
        .filter(it -> expected.containsKey(it.getKey()))
        .allMatch(it -> it.getValue().replicas().equals(expected.get(it.getKey())));
  }

  private void say(String line) {
    out.println(line);
    out.flush();
  }
}
