package io.barnabas.cli.performance;

import static io.barnabas.cli.OptionChecks.count;
import static io.barnabas.cli.OptionChecks.refuse;
import static io.barnabas.cli.OptionChecks.require;

import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.Console;
import io.barnabas.cli.OutageNotice;
import io.barnabas.cli.Tool;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Serializer;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerMetrics;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.Sent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command behind kafka-producer-perf-test.sh. */
@Command(
    name = "kafka-producer-perf-test.sh",
    sortOptions = false,
    description =
        "Sends records, and says how many a second and how long each took. The exit status is 1 if a record failed.",
    footer = {
      "",
      "Example:",
      "  kafka-producer-perf-test.sh --bootstrap-server localhost:9092 --topic t \\",
      "    --num-records 1000000 --record-size 100 --throughput -1"
    })
public final class ProducerPerformanceCommand implements Callable<Integer> {
  private static final int DEFAULT_TRANSACTION_MS = 3_000;

  private final Console console;

  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      description = "A broker of the cluster, or several separated by commas.")
  private @Nullable String server;

  @Option(names = "--topic", paramLabel = "TOPIC", required = true, description = "Where to send.")
  private String topic = "";

  @Option(
      names = "--num-records",
      paramLabel = "N",
      required = true,
      description = "How many to send.")
  private long records;

  @Option(
      names = "--record-size",
      paramLabel = "BYTES",
      description = "Random values of that size.")
  private @Nullable Integer recordBytes;

  @Option(names = "--payload-file", paramLabel = "FILE", description = "Values from a file.")
  private @Nullable Path payloadFile;

  @Option(
      names = "--payload-delimiter",
      paramLabel = "REGEX",
      description = "A regular expression for what separates them there; a new line if left out.")
  private String delimiter = "\\n";

  @Option(names = "--payload-monotonic", description = "Values that count up from 0.")
  private boolean counts;

  @Option(
      names = "--throughput",
      paramLabel = "N",
      required = true,
      description = "At most so many records a second; -1 for no limit.")
  private double throughput;

  @Option(
      names = {"--command-property", "--producer-props"},
      paramLabel = "NAME=VALUE",
      arity = "1..*",
      description = "Settings for the producer.")
  private List<String> settings = new ArrayList<>();

  @Option(
      names = {"--command-config", "--producer.config"},
      paramLabel = "FILE",
      description = "A properties file with settings for the producer.")
  private @Nullable Path settingsFile;

  @Option(
      names = "--transactional-id",
      paramLabel = "ID",
      description = "Send in transactions, under this id.")
  private @Nullable String transactionalId;

  @Option(
      names = "--transaction-duration-ms",
      paramLabel = "MS",
      description = "Commit a transaction after so long; 3000 if left out.")
  private @Nullable Integer transactionMs;

  @Option(
      names = "--warmup-records",
      paramLabel = "N",
      description = "Tell of the records after the first N by themselves, too.")
  private long warmUp;

  @Option(names = "--reporting-interval", paramLabel = "MS", description = "How often to report.")
  private long reportMs = 5_000;

  @Option(names = "--print-metrics", description = "Print the producer's totals at the end.")
  private boolean printsMetrics;

  @Mixin private final Keys keys = new Keys();

  @Option(
      names = "--random-seed",
      paramLabel = "N",
      description = "The same seed gives the same random keys and values; 0 if left out.")
  private long seed;

  public ProducerPerformanceCommand(Console console) {
    this.console = console;
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(ProducerPerformanceCommand::new, arguments);
  }

  @Override
  public Integer call() {
    keys.check();
    require(records > 0, "--num-records must be 1 or more");
    require(
        warmUp >= 0 && warmUp < records, "--warmup-records must be from 0 to below --num-records");
    require(reportMs > 0, "--reporting-interval must be 1 or more");
    require(
        transactionMs == null || transactionMs > 0, "--transaction-duration-ms must be 1 or more");
    RandomGenerator random = new SplittableRandom(seed);
    Payloads payloads = payloads(random);
    ClientProperties properties = properties();
    try (Cluster cluster = Cluster.of(properties, "perf-producer-client");
        OutageNotice notice = new OutageNotice(cluster, console);
        Producer<byte[], byte[]> producer =
            Producer.open(cluster, properties, Serializer.bytes(), Serializer.bytes())) {
      boolean isTransactional = !properties.text("transactional.id", "").isEmpty();
      ProducerReport report = new ProducerReport(console, reportMs);
      Pace pace = new Pace(throughput);
      long transactionEndNs = 0;
      for (long number = 0; number < records; number++) {
        if (isTransactional && System.nanoTime() - transactionEndNs >= 0) {
          transactionEndNs = turnTransaction(producer, number > 0);
        }
        notice.cancel();
        pace.await(number);
        if (number == warmUp && warmUp > 0) {
          report.beginSteadyState();
        }
        byte[] value = payloads.next(number);
        send(producer, keys.next(number, random), value, report, number >= warmUp);
      }
      producer.flush();
      if (isTransactional) {
        producer.commitTransaction();
      }
      boolean isComplete = report.printTotals();
      if (printsMetrics) {
        print(producer.metrics(), cluster.config().clientId());
      }
      return isComplete ? 0 : 1;
    }
  }

  private void print(ProducerMetrics metrics, String clientId) {
    MetricTable.print(
        console.out(),
        "producer-metrics",
        clientId,
        Map.of(
            "record-send-total", metrics.sentRecords(),
            "record-error-total", metrics.failedRecords(),
            "record-retry-total", metrics.retriedRecords(),
            "batch-split-total", metrics.splitBatches(),
            "request-total", metrics.requests(),
            "outgoing-byte-total", metrics.sentBytes()));
  }

  /** Commits what there is, and begins the next one; says when that is over. */
  private long turnTransaction(Producer<byte[], byte[]> producer, boolean hasBegun) {
    if (hasBegun) {
      producer.commitTransaction();
    }
    producer.beginTransaction();
    int durationMs = transactionMs == null ? DEFAULT_TRANSACTION_MS : transactionMs;
    return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(durationMs);
  }

  private void send(
      Producer<byte[], byte[]> producer,
      byte @Nullable [] key,
      byte[] value,
      ProducerReport report,
      boolean isSteady) {
    long startNs = System.nanoTime();
    Sent _ =
        producer.send(
            new ProducerRecord<>(topic, key, value),
            (_, failure) -> {
              if (failure == null) {
                int ms = (int) TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
                report.onAcknowledged(ms, value.length, isSteady);
              } else {
                report.onFailure(String.valueOf(failure.getMessage()));
              }
            });
  }

  private Payloads payloads(RandomGenerator random) {
    require(
        count(recordBytes != null, payloadFile != null, counts) == 1,
        "say what to send with one of --record-size, --payload-file and --payload-monotonic");
    if (recordBytes != null) {
      require(recordBytes >= 0, "--record-size can't be negative");
      return Payloads.random(recordBytes, random);
    }
    return payloadFile == null
        ? Payloads.counting()
        : Payloads.ofFile(payloadFile, delimiter, random);
  }

  private ClientProperties properties() {
    ClientProperties merged = ClientSettings.merged(settingsFile, settings);
    if (server != null) {
      merged = merged.overriddenBy(Map.of("bootstrap.servers", server));
    }
    refuse(
        merged.text("bootstrap.servers", "").isEmpty(),
        "--bootstrap-server is missing, as --bootstrap-server localhost:9092");
    String id = transactionalId;
    if (id == null && transactionMs != null && merged.text("transactional.id", "").isEmpty()) {
      id = "performance-producer-" + UUID.randomUUID();
    }
    return id == null ? merged : merged.overriddenBy(Map.of("transactional.id", id));
  }
}
