package io.barnabas.cli.cluster.balance;

import io.barnabas.client.Cluster;
import io.barnabas.metadata.placement.Balance;
import io.barnabas.metadata.placement.Move;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Plans moves, explains them, carries them out, and plans anew when a broker goes away. */
public final class Balancing {
  private static final double MB = 1e6;

  private final Cluster cluster;
  private final MoveSteps steps;
  private final Set<Integer> leaving;
  private final Duration watch;
  private final PrintStream out;

  Balancing(
      Cluster cluster, MoveSteps steps, Set<Integer> leaving, Duration watch, PrintStream out) {
    this.cluster = cluster;
    this.steps = steps;
    this.leaving = leaving;
    this.watch = watch;
    this.out = out;
  }

  /** Says what is to happen, and why. */
  Balance.Plan propose() throws InterruptedException {
    Balance.Plan plan = Balance.plan(new ClusterLoads(cluster).layout(leaving, watch));
    plan.moves().forEach(this::explain);
    plan.obstacles().forEach(out::println);
    out.flush();
    return plan;
  }

  private void explain(Move move) {
    out.printf(
        "%s: %s -> %s%s: %s%n",
        move.partition(),
        joined(move.partition().replicas()),
        joined(move.replicas()),
        move.copies() ? " (%.1f MB)".formatted(move.partition().bytes() / MB) : "",
        move.reason());
  }

  private static String joined(List<Integer> brokers) {
    return brokers.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  /** Returns when all has arrived. */
  public void carryOut() throws InterruptedException {
    var _ = run();
  }

  /** Returns the plan that was carried out. */
  Balance.Plan run() throws InterruptedException {
    steps.awaitEarlier();
    Balance.Plan plan = propose();
    for (; !steps.run(plan.moves()); plan = propose()) {
      out.println("Planning again.");
    }
    return plan;
  }
}
