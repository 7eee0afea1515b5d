package io.barnabas.cli.metadata;

import io.barnabas.backup.PointRequests;
import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.protocol.backup.PointRequest;
import io.barnabas.protocol.backup.PointResponse;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code barnabas backup}. */
@Command(
    name = "backup",
    description = {
      "Takes a restore point now, and waits until it is in the bucket.",
      "The point has all records and group offsets that were committed before the command began.",
      "With ACLs, it needs Alter on the cluster. The exit status is 1 unless the point is complete."
    },
    footer = {"", "Example:", "  barnabas backup --bootstrap-server localhost:9092"})
public final class BackupCommand implements Callable<Integer> {
  private static final int MAX_TIMEOUT_SECONDS = 86_400;

  /** An election or a broker's start makes points partial for a moment. */
  private static final long RETRYING_MS = 3_000;

  private static final long RETRY_NS = 500_000_000;

  private final Console console;
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long to wait for the upload. Default: ${DEFAULT-VALUE}.")
  private int timeoutSeconds = 300;

  public BackupCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    if (timeoutSeconds < 1 || timeoutSeconds > MAX_TIMEOUT_SECONDS) {
      throw new UsageException("--timeout must be between 1 and " + MAX_TIMEOUT_SECONDS);
    }
    try (Cluster cluster = connection.clusterWithOwnLogin()) {
      long endMs = nowMs() + timeoutSeconds * 1000L;
      PointResponse point = take(cluster, endMs);
      long retryUntilMs = Math.min(endMs, nowMs() + RETRYING_MS);
      while (!point.id().isEmpty() && !point.trouble().isEmpty() && nowMs() < retryUntilMs) {
        LockSupport.parkNanos(RETRY_NS);
        point = take(cluster, endMs);
      }
      if (!point.trouble().isEmpty()) {
        throw new ClientException(explain(point));
      }
      console
          .out()
          .printf(
              "Restore point %s of %s is complete.%n",
              point.id(), Instant.ofEpochMilli(point.timeMs()));
      return 0;
    }
  }

  private static PointResponse take(Cluster cluster, long endMs) {
    BrokerAddress broker = cluster.anyConnection().address();
    int timeoutMs = (int) Math.max(1, endMs - nowMs());
    WriteTxnMarkersResponse response =
        cluster
            .connection(broker, timeoutMs + cluster.config().requestTimeoutMs())
            .ask(
                PointRequests.encode(new PointRequest().timeoutMs(timeoutMs)),
                WriteTxnMarkersResponse.class);
    return PointRequests.resultIn(response)
        .orElseThrow(
            () ->
                new ClientException(
                    "the broker at %s can't take a restore point. It must run Barnabas, with remote.backup.enable=true"
                        .formatted(broker)));
  }

  private String explain(PointResponse point) {
    if (point.ticket() > 0) {
      return "the restore point is not uploaded after %d s. Check the bucket with 'barnabas doctor', or raise --timeout"
          .formatted(timeoutSeconds);
    }
    return point.id().isEmpty()
        ? "no restore point was taken: " + point.trouble()
        : "restore point %s is partial: %s. Fix the cause, and run the command again"
            .formatted(point.id(), point.trouble());
  }

  private static long nowMs() {
    return System.nanoTime() / 1_000_000;
  }
}
