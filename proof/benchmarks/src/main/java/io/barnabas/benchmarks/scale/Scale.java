package io.barnabas.benchmarks.scale;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.ObjIntConsumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Shows whether a broker's CPU time or heap grows faster than linearly with the number of
 * partitions, groups, connections and the like.
 */
@Command(
    name = "scale",
    mixinStandardHelpOptions = true,
    subcommands = PartitionTimes.class,
    description =
        "Measures a new broker at the usual size and at ten times it. Fails if CPU time or heap grow more than fifteenfold.")
public final class Scale implements Callable<Integer> {
  /** The cost growth allowed for ten times the size, with a margin for noise. */
  private static final int MAX_GROWTH = 15;

  private static final List<Case> CASES =
      List.of(
          new Case("partitions", 10_000, ScaleLoad::partitions),
          new Case("producer-ids", 100_000, ScaleLoad::producerIds),
          new Case("groups", 10_000, ScaleLoad::groups),
          new Case("transactional-ids", 10_000, ScaleLoad::transactionalIds),
          new Case("connections", 1_000, ScaleLoad::connections),
          new Case("topics", 1_000, ScaleLoad::topics));

  @Option(names = "--port", description = "The first of two ports to use.")
  int port = 19_400;

  @Option(names = "--only", split = ",", description = "Names of cases.")
  List<String> only = new ArrayList<>();

  @Option(names = "--short", description = "A tenth of each size, to try the command.")
  boolean isShort;

  private record Case(String name, int usual, ObjIntConsumer<ScaleLoad> work) {}

  private record Cost(double cpuSeconds, double heapMb, double restartSeconds) {
    boolean isLinearTo(Cost usual) {
      return cpuSeconds <= MAX_GROWTH * usual.cpuSeconds
          && heapMb <= MAX_GROWTH * Math.max(1, usual.heapMb)
          && restartSeconds <= MAX_GROWTH * usual.restartSeconds;
    }
  }

  /** The property {@code barnabas.home} names the installation that is measured. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new Scale()).execute(arguments));
  }

  static Path home() {
    return Path.of(System.getProperty("barnabas.home", "."));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<String> names = CASES.stream().map(Case::name).toList();
    if (!names.containsAll(only)) {
      System.err.println("The cases are " + names);
      return 2;
    }
    System.out.println(
        "| case | count | CPU s | heap MB | resident MB | descriptors | restart CPU s |");
    System.out.println("| --- | ---: | ---: | ---: | ---: | ---: | ---: |");
    int status = 0;
    for (Case one : CASES) {
      if (only.isEmpty() || only.contains(one.name())) {
        int count = isShort ? one.usual() / 10 : one.usual();
        Cost usual = measure(one, count);
        if (!measure(one, 10 * count).isLinearTo(usual)) {
          System.err.println(one.name() + ": the cost grows faster than the work");
          status = 1;
        }
      }
    }
    return status;
  }

  private Cost measure(Case one, int count) throws IOException, InterruptedException {
    try (Node node = new Node(home(), port, List.of())) {
      node.awaitReady();
      double idleMb = node.usage().heapMb();
      double idleSeconds = node.cpuSecondsWhenQuiet();
      try (ScaleLoad load = new ScaleLoad(node)) {
        one.work().accept(load, count);
        double seconds = node.cpuSecondsWhenQuiet() - idleSeconds;
        Node.Usage usage = node.usage();
        node.crashAndRestart();
        Cost cost = new Cost(seconds, usage.heapMb() - idleMb, node.cpuSecondsWhenQuiet());
        System.out.printf(
            "| %s | %,d | %.1f | %.0f | %.0f | %,d | %.1f |%n",
            one.name(),
            count,
            seconds,
            cost.heapMb(),
            usage.residentMb(),
            usage.descriptors(),
            cost.restartSeconds());
        return cost;
      }
    }
  }
}
