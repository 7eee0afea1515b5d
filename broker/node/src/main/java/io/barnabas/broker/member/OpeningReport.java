package io.barnabas.broker.member;

import io.barnabas.broker.partition.OpeningProgress;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator how far the opening of logs has come, as long as that takes longer than a
 * second. To be used on the home shard.
 */
final class OpeningReport {
  private static final Logger LOG = LoggerFactory.getLogger(OpeningReport.class);
  private static final long INTERVAL_MS = 1_000;
  private static final long MS_NS = 1_000_000;

  private final Shard home;
  private final Partitions partitions;
  private final long startNs;
  private boolean told;

  /** Counts from now on. */
  OpeningReport(Shard home, Partitions partitions) {
    this.home = home;
    this.partitions = partitions;
    startNs = home.clock().monotonicNs();
  }

  void start(Tasks tasks) {
    tasks.loop("log loading report", Backoff.fixed(INTERVAL_MS), this::look).runIn(INTERVAL_MS);
  }

  private CompletionStage<Long> look() {
    return partitions
        .askAll(home, shard -> CompletableFuture.completedStage(shard.openingProgress()))
        .thenApply(this::report);
  }

  private long report(List<OpeningProgress> byShard) {
    OpeningProgress progress =
        byShard.stream().reduce(new OpeningProgress(0, 0), OpeningProgress::plus);
    long elapsedMs = (home.clock().monotonicNs() - startNs) / MS_NS;
    if (!progress.isComplete()) {
      told = true;
      LOG.info(message(progress, elapsedMs));
    } else if (told) {
      LOG.info(
          "Loaded the logs of all {} partitions, or reported them offline, in {} ms",
          progress.all(),
          elapsedMs);
    }
    return progress.isComplete() ? Task.IDLE : INTERVAL_MS;
  }

  private static String message(OpeningProgress progress, long elapsedMs) {
    long restMs = progress.restMs(elapsedMs);
    String rest = restMs < 0 ? "" : ", about " + seconds(restMs) + " more";
    return "Opening logs: %d of %d partitions after %s%s"
        .formatted(progress.done(), progress.all(), seconds(elapsedMs), rest);
  }

  private static String seconds(long ms) {
    return String.format(Locale.ROOT, "%.1f s", ms / 1_000.0);
  }
}
