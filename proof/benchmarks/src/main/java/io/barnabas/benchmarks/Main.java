package io.barnabas.benchmarks;

import io.barnabas.benchmarks.report.MachineFacts;
import io.barnabas.benchmarks.report.MarkdownTable;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.report.RatioChart;
import io.barnabas.benchmarks.report.Results;
import io.barnabas.benchmarks.row.Row;
import io.barnabas.benchmarks.row.Rows;
import io.barnabas.benchmarks.row.Session.Windows;
import io.barnabas.benchmarks.row.SteadyRows;
import io.barnabas.benchmarks.server.ApacheKafka;
import io.barnabas.benchmarks.server.AsyncProfiler;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.CloudVolume;
import io.barnabas.benchmarks.server.Contestant;
import io.barnabas.benchmarks.server.Profiler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The command behind {@code proof/benchmarks/run}. */
@Command(
    name = "proof/benchmarks/run",
    description =
        "Compares Barnabas with Apache Kafka on this machine and prints a Markdown table.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class Main implements Callable<Integer> {
  private static final Duration QUICK = Duration.ofSeconds(3);

  /** Long enough that a lull of the compilers does not end a warm-up. */
  private static final Duration STEADY_STEP = Duration.ofSeconds(4);

  private static final Pattern LARGER = Pattern.compile("barnabas-([1-9]\\d{0,2})(-one)?");

  private static final List<Metric> CHARTED =
      List.of(
          Metric.PLAIN_CPU,
          Metric.COMPRESSED_CPU,
          Metric.ENCRYPTED_CPU,
          Metric.GROUPS_CPU,
          Metric.NARROW_CPU,
          Metric.WIDE_CPU,
          Metric.CLIENT_TRANSACTIONS,
          Metric.START,
          Metric.IDLE_MEMORY,
          Metric.FETCH,
          Metric.LARGE,
          Metric.MEDIUM,
          Metric.QUIET_P50,
          Metric.QUIET_P99);

  @Option(names = "--quick", description = "One round of windows of 3 seconds.")
  private boolean quick;

  @Option(
      names = "--headline",
      description =
          "The main workloads. Those of three nodes need root. Their chart goes to proof/benchmarks/target/benchmarks.svg.")
  private boolean isHeadline;

  @Option(
      names = "--ordinary-disk",
      description =
          "The table for an ordinary disk, with kafka-sync too. It chooses rows and brokers itself.")
  private boolean isOrdinaryDisk;

  @Option(
      names = "--rounds",
      defaultValue = "3",
      description =
          "Turns of each broker; the table has medians and ranges. Default: ${DEFAULT-VALUE}")
  private int rounds;

  @Option(
      names = "--seconds",
      description =
          "Length of a measured window. Default: 10; 8 for everyday loads; 30 for three-nodes; 40 for capped rows; 5 for the other rows of --headline")
  private @Nullable Integer seconds;

  @Option(
      names = "--warm-up",
      description = {
        "Seconds of load before each measurement (default: 8; 40 for capped rows).",
        "With --headline, the default is to warm up until the JIT compilers are idle, for at most 30 s.",
        "The everyday loads always warm up until the JIT compilers are idle. For them, this option sets the time limit (default: 40), which some loads extend."
      })
  private @Nullable Integer warmUpSeconds;

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "ROW",
      description =
          "Only these rows, of: ${COMPLETION-CANDIDATES}. Long rows run only when they are named.",
      completionCandidates = RowNames.class)
  private List<String> only = List.of();

  @Option(
      names = "--brokers",
      split = ",",
      description =
          "Which brokers take turns, of: kafka, kafka-sync, barnabas, barnabas-pagecache,"
              + " barnabas-N (its JVM is told of N processors), barnabas-N-one (the same with one shard)."
              + " Default: kafka,barnabas, and all with --headline, where N is 16")
  private List<String> brokers = List.of();

  @Option(
      names = "--cold-gb",
      defaultValue = "10",
      description =
          "Size of what cold-p99 reads, tiered-replica and mirror copy, and retention-p99 removes. Default: ${DEFAULT-VALUE}")
  private int coldGigabytes;

  @Option(
      names = "--restart-gb",
      defaultValue = "5",
      description = "Size of the logs of restart-kill. Default: ${DEFAULT-VALUE}")
  private int restartGigabytes;

  @Option(
      names = "--slowdown",
      description =
          "Makes the volume and the load of the capped rows this many times slower, for a machine whose CPU would be the limit. Default: ${DEFAULT-VALUE}")
  private int slowdown = 1;

  @Option(
      names = "--file-system",
      description = "The file system of the capped rows: xfs or ext4. Default: ${DEFAULT-VALUE}")
  private String fileSystem = "xfs";

  @Option(
      names = "--profile",
      description =
          "Profile the measured windows; flame graphs go to proof/benchmarks/target/profile.")
  private boolean profile;

  @Option(names = "--root", required = true, hidden = true)
  private @Nullable Path root;

  /** Exits with 0 when every row of every broker ran, whatever the figures say. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new Main()).execute(arguments));
  }

  /** The names that {@code --only} takes. */
  static final class RowNames extends ArrayList<String> {
    RowNames() {
      super(
          new Rows(0, 0, new CloudVolume.Kind(Path.of(""), "", 1))
              .all().stream().map(Row::name).toList());
    }
  }

  @Override
  public Integer call() throws IOException {
    Path target = Objects.requireNonNull(root).resolve("proof/benchmarks/target");
    Path data = Files.createDirectories(target.resolve("data"));
    String facts = MachineFacts.describe(data);
    MachineFacts.Ticks before = MachineFacts.Ticks.now();
    Results results = new Results();
    if (isOrdinaryDisk) {
      brokers = List.of("kafka", "kafka-sync", "barnabas");
    }
    if (brokers.isEmpty()) {
      brokers =
          isHeadline
              ? List.of(
                  "kafka",
                  "kafka-sync",
                  "barnabas",
                  "barnabas-pagecache",
                  "barnabas-16-one",
                  "barnabas-16")
              : List.of("kafka", "barnabas");
    }
    List<Contestant> contestants = contestants(target);
    List<Part> parts = parts();
    try {
      for (Part part : parts) {
        new Comparison(
                takingPart(contestants, part), part.rows(), windows(part), data, profiler(target))
            .run(part.rounds(), results);
      }
    } catch (IOException | RuntimeException e) {
      System.out.println("The run has failed. Measured until then:");
      System.out.println(table(contestants, results).render());
      throw e;
    }
    double stolen = MachineFacts.Ticks.now().stolenShareSince(before);
    System.out.printf(Locale.ROOT, "%s- steal time %.0f %%%n%n", facts, 100 * stolen);
    System.out.println(table(contestants, results).render());
    System.out.print(results.threads().render());
    if (isHeadline) {
      Files.writeString(
          target.resolve("benchmarks.svg"),
          new RatioChart(results, CHARTED, Contestant.APACHE_KAFKA, Contestant.BARNABAS).render());
    }
    if (!results.generatorShares().isEmpty()) {
      System.err.println("The load generator's share of one core, at most:");
    }
    results
        .generatorShares()
        .forEach(
            (row, share) -> System.err.printf(Locale.ROOT, "- %s: %.0f %%%n", row, 100 * share));
    return results.hasFailed() ? 1 : 0;
  }

  /** Rows that share their brokers' processes. */
  private record Part(List<Row> rows, int rounds) {
    boolean isSteady() {
      return rows.stream().allMatch(SteadyRows::contains);
    }
  }

  private List<Contestant> takingPart(List<Contestant> contestants, Part part) {
    boolean encrypts = part.rows().stream().anyMatch(Row::isEncrypted);
    boolean takesVariants = !isHeadline || !part.isSteady();
    return contestants.stream()
        .filter(it -> takesVariants || it.hasDefaultDurability())
        .map(it -> encrypts ? it.encrypting() : it)
        .toList();
  }

  private List<Part> parts() {
    int count = quick ? 1 : rounds;
    if (isHeadline && (isOrdinaryDisk || !only.isEmpty())) {
      throw new ParameterException(new CommandLine(this), "--headline chooses its rows itself");
    }
    if (isHeadline) {
      return List.of(
          new Part(allRows().threeNodes(), count),
          new Part(SteadyRows.ONE_BROKER, count),
          new Part(rows(), count));
    }
    if (!isOrdinaryDisk) {
      return rows().stream().collect(Collectors.partitioningBy(Rows::isCapped)).values().stream()
          .filter(it -> !it.isEmpty())
          .map(it -> new Part(it, count))
          .toList();
    }
    if (!only.isEmpty()) {
      throw new ParameterException(new CommandLine(this), "--ordinary-disk takes no --only");
    }
    return List.of(
        new Part(Rows.ORDINARY_DISK, count),
        new Part(List.of(Rows.CLIENTS), count),
        new Part(List.of(Rows.BEYOND_MEMORY), 1));
  }

  private static MarkdownTable table(List<Contestant> contestants, Results results) {
    return new MarkdownTable(
        results,
        contestants.stream().map(Contestant::title).toList(),
        Contestant.APACHE_KAFKA,
        Contestant.BARNABAS);
  }

  private List<Contestant> contestants(Path target) {
    Path home = Objects.requireNonNull(root);

    Map<String, Contestant> known =
        Map.of(
            "kafka",
            ApacheKafka.in(target, Contestant.APACHE_KAFKA),
            "kafka-sync",
            ApacheKafka.in(target, Contestant.KAFKA_SYNCING, "log.flush.interval.messages=1"),
            "barnabas",
            new Barnabas(Contestant.BARNABAS, home, List.of(), false),
            "barnabas-pagecache",
            new Barnabas(
                Contestant.BARNABAS_PAGECACHE, home, List.of("log.durability=pagecache"), false));
    return brokers.stream()
        .map(name -> known(known.getOrDefault(name, larger(name, home)), "--brokers", name))
        .toList();
  }

  private static @Nullable Contestant larger(String name, Path home) {
    Matcher parts = LARGER.matcher(name);
    if (!parts.matches()) {
      return null;
    }
    Barnabas told = Barnabas.toldOf(Integer.parseInt(parts.group(1)), home);
    return parts.group(2) == null ? told : told.withOneShard();
  }

  private Rows allRows() {
    return new Rows(
        coldGigabytes,
        restartGigabytes,
        new CloudVolume.Kind(Objects.requireNonNull(root), fileSystem, slowdown));
  }

  private List<Row> rows() {
    Rows all = allRows();
    if (only.isEmpty()) {
      return isHeadline ? all.headline() : all.everyday();
    }
    Map<String, Row> known = all.all().stream().collect(Collectors.toMap(Row::name, row -> row));
    only.forEach(name -> known(known.get(name), "--only", name));
    return all.all().stream().filter(row -> only.contains(row.name())).toList();
  }

  private <T> T known(@Nullable T value, String option, String name) {
    if (value == null) {
      throw new ParameterException(
          new CommandLine(this),
          "%s: unknown name '%s'. The help below lists the known ones.".formatted(option, name));
    }
    return value;
  }

  private Windows windows(Part part) {
    if (quick) {
      return new Windows(QUICK, QUICK, QUICK);
    }
    if (part.rows().stream().allMatch(Rows::isCapped)) {
      Duration warmUp = secondsOr(warmUpSeconds, 40);
      return new Windows(warmUp, warmUp, secondsOr(seconds, 40));
    }
    if (part.isSteady()) {
      Duration bound = secondsOr(warmUpSeconds, 40);
      return new Windows(
          Collections.min(List.of(STEADY_STEP, bound)),
          bound,
          secondsOr(seconds, part.rows().stream().anyMatch(Rows::isOnThreeVolumes) ? 30 : 8));
    }
    return new Windows(
        secondsOr(warmUpSeconds, isHeadline ? 2 : 8),
        secondsOr(warmUpSeconds, isHeadline ? 30 : 8),
        secondsOr(seconds, isHeadline ? 5 : 10));
  }

  private static Duration secondsOr(@Nullable Integer given, int otherwise) {
    return Duration.ofSeconds(given == null ? otherwise : given);
  }

  private Profiler profiler(Path target) throws IOException {
    return profile
        ? AsyncProfiler.unpack(
            target.resolve("async-profiler/async-profiler-4.6.jar"), target.resolve("profile"))
        : Profiler.NONE;
  }
}
