package io.barnabas.cli.cluster.balance;

import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.client.Cluster;
import java.time.Duration;
import java.util.Set;
import picocli.CommandLine.Option;

/** Parses how partitions are to be moved. */
public final class MoveOptions {

  @Option(
      names = "--throttle",
      paramLabel = "BYTES",
      defaultValue = "-1",
      description =
          "Copy no more than that a second to or from a broker. "
              + "Without it a broker catches up at replica.move.max.bytes.per.second, 50 MB.")
  private long bytesPerSecond;

  @Option(
      names = "--at-once",
      paramLabel = "COUNT",
      defaultValue = "5",
      description = "Move so many partitions at a time. Default: 5.")
  private int atOnce;

  @Option(
      names = "--watch",
      paramLabel = "SECONDS",
      defaultValue = "5",
      description = "Count for so long what is written. Default: 5.")
  private int watchSeconds;

  /**
   * What moves partitions on these terms.
   *
   * @param leaving brokers that are to have nothing in the end
   */
  public Balancing balancing(Cluster cluster, Console console, Set<Integer> leaving) {
    return new Balancing(
        cluster, steps(cluster, console), leaving, Duration.ofSeconds(watchSeconds), console.out());
  }

  MoveSteps steps(Cluster cluster, Console console) {
    if (atOnce < 1 || watchSeconds < 0 || bytesPerSecond == 0) {
      throw new UsageException("--at-once and --throttle must be 1 or more, and --watch 0 or more");
    }
    return new MoveSteps(cluster, console.out(), atOnce, bytesPerSecond);
  }
}
