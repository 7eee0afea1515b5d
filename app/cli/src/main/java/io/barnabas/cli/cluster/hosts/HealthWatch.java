package io.barnabas.cli.cluster.hosts;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Waits for a cluster to become as it is wanted, and says meanwhile what is missing. */
record HealthWatch(Fleet fleet, Cluster cluster, List<Installation> nodes) {
  private static final Duration LOOK = Duration.ofMillis(250);
  private static final Duration REPORT = Duration.ofSeconds(5);

  /** Waits until all nodes are there, and all replicas in sync. A voter must be heard of anew. */
  Health awaitWhole() throws InterruptedException {
    long sinceMs = await(Health::absence).voters().nowMs();
    return await(health -> health.lack(sinceMs));
  }

  /**
   * @throws ClientException if something is still missing when the time is over
   */
  Health await(Function<Health, Optional<String>> missing) throws InterruptedException {
    long beginNs = System.nanoTime();
    long reportedNs = beginNs;
    while (true) {
      String reason;
      try {
        Health health = Health.of(cluster, nodes);
        Optional<String> lack = missing.apply(health);
        if (lack.isEmpty()) {
          return health;
        }
        reason = lack.get();
      } catch (ClientException e) {
        reason = passing(e);
      }
      if (System.nanoTime() - beginNs > fleet.patience().toNanos()) {
        throw new ClientException(
            "after %d s, %s. See to that, or allow more time with --timeout; then run the command again."
                .formatted(fleet.patience().toSeconds(), reason));
      }
      if (System.nanoTime() - reportedNs > REPORT.toNanos()) {
        reportedNs = System.nanoTime();
        fleet.say("Waiting: " + reason);
      }
      Thread.sleep(LOOK);
    }
  }

  /** Nodes that start and stop drop connections; a wrong password does not get better. */
  private static String passing(ClientException failure) {
    if (!failure.isRetriable()) {
      throw failure;
    }
    return String.valueOf(failure.getMessage());
  }
}
