package io.barnabas.benchmarks.endurance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The endurance run, which docs/internals/endurance.md describes. */
@Command(
    name = "endurance",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description =
        "Runs three nodes with all features under churn. Fails if a record is wrong, or if memory, descriptors, threads, files or stored bytes still climb in the second half.")
public final class Endurance implements Callable<Integer> {
  /** In a shorter run, the second half begins before retention has caught up. */
  private static final int JUDGED_MINUTES = 20;

  /**
   * Each move of a group coordinator starts its members' session timeouts anew. With more frequent
   * restarts, a member whose last request was lost would keep its partitions forever.
   */
  private static final int MIN_RESTART_SECONDS = 120;

  /** The certificates last for a little less than a day. */
  private static final int MAX_MINUTES = 1_200;

  private static final int MAX_SAMPLES = 160;

  private final Path checkout = Path.of(System.getProperty("barnabas.home", "."));

  @Option(
      names = "--minutes",
      description = "How long it runs. Growth is judged from " + JUDGED_MINUTES + " minutes on.")
  int minutes = 60;

  @Option(names = "--home", description = "The checkout or unpacked archive to run.")
  Path home = checkout;

  @Option(names = "--results", description = "Where to create the folder for samples and logs.")
  Path parent = checkout.resolve("proof/benchmarks/target");

  @Option(names = "--port", description = "The first of 19 ports to use.")
  int port = 19_500;

  public static void main(String[] arguments) {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () ->
                    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
    System.exit(new CommandLine(new Endurance()).execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    if (minutes < 2 || minutes > MAX_MINUTES) {
      System.err.println("--minutes must be between 2 and " + MAX_MINUTES);
      return 2;
    }
    if (!Files.isExecutable(home.resolve("bin/kafka-server-start.sh"))) {
      System.err.println(
          home + " has no bin/kafka-server-start.sh; give --home an unpacked archive");
      return 2;
    }
    OutsideClients.requireInstalled();
    Path results =
        Files.createTempDirectory(Files.createDirectories(parent.toAbsolutePath()), "endurance-");
    System.out.println("Samples and logs go to " + results);
    Samples samples = new Samples(results.resolve("samples.csv"));
    try (Deployment cluster = new Deployment(home, results, port);
        Workload workload = new Workload(cluster)) {
      cluster.start();
      Probe probe = new Probe(cluster, results);
      Path script = checkout.resolve("proof/benchmarks/endurance_client.py");
      workload.start(
          new OutsideClients(cluster, script, results.resolve("clients.log")),
          Duration.ofSeconds(Math.clamp(minutes * 3L, MIN_RESTART_SECONDS, 180)));
      watch(workload, probe, samples);
      workload.drain();
      Ledger.require(
          cluster.node(Deployment.RESTARTED_ID).isAlive(), "The restarted node has exited");
      cluster.requireRestorable();
      cluster.requireNoDefects();
    } catch (AssertionError e) {
      System.out.println(
          "FAILED: " + e.getMessage() + (e.getCause() == null ? "" : ": " + e.getCause()));
      return 1;
    }
    return verdict(samples);
  }

  private void watch(Workload workload, Probe probe, Samples samples)
      throws IOException, InterruptedException {
    int count = Math.min(MAX_SAMPLES, 4 * minutes);
    long startNs = System.nanoTime();
    for (int sample = 1; sample <= count; sample++) {
      while (System.nanoTime() - startNs < TimeUnit.MINUTES.toNanos(minutes) * sample / count) {
        Thread.sleep(500);
        workload.check();
      }
      samples.add(
          TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs),
          probe.sample(sample <= count / 2 ? "middle" : "end"));
    }
  }

  private int verdict(Samples samples) {
    if (minutes < JUDGED_MINUTES) {
      System.out.println(
          "All records are right. Growth was NOT judged: that needs --minutes "
              + JUDGED_MINUTES
              + " or more.");
      return 0;
    }
    List<String> climbing = samples.climbing();
    climbing.forEach(it -> System.out.println("FAILED: " + it));
    System.out.println("All records are right. Series that still climb: " + climbing.size());
    return climbing.isEmpty() ? 0 : 1;
  }
}
