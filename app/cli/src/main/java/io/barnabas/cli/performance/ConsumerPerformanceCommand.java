package io.barnabas.cli.performance;

import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.UsageException;
import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.consume.RebalanceListener;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command behind kafka-consumer-perf-test.sh. */
@Command(
    name = "kafka-consumer-perf-test.sh",
    sortOptions = false,
    description = "Reads records, and says how many a second.",
    footer = {
      "",
      "Example:",
      "  kafka-consumer-perf-test.sh --bootstrap-server localhost:9092 --topic t --num-records 1000000"
    })
public final class ConsumerPerformanceCommand implements Callable<Integer> {
  private static final double BYTES_PER_MB = 1024.0 * 1024.0;
  private static final Duration PATIENCE = Duration.ofMillis(100);

  private final Console console;

  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      required = true,
      description = "A broker of the cluster, or several separated by commas. Required.")
  private String server = "";

  @Option(names = "--topic", paramLabel = "TOPIC", description = "The topic to read.")
  private @Nullable String topic;

  @Option(
      names = "--include",
      paramLabel = "REGEX",
      description = "Read all topics whose names match, in place of --topic.")
  private @Nullable String include;

  @Option(
      names = {"--num-records", "--messages"},
      paramLabel = "N",
      required = true,
      description = "How many to read. Required.")
  private long records;

  @Option(names = "--group", paramLabel = "ID", description = "The group; a new one if left out.")
  private String group = "perf-consumer-" + ThreadLocalRandom.current().nextInt(100_000);

  @Option(names = "--from-latest", description = "A new group begins at the end.")
  private boolean fromLatest;

  @Option(names = "--fetch-size", paramLabel = "BYTES", description = "Of a partition, at a time.")
  private int fetchBytes = 1 << 20;

  @Option(names = "--timeout", paramLabel = "MS", description = "End when none came for so long.")
  private long timeoutMs = 10_000;

  @Option(names = "--show-detailed-stats", description = "Report now and then.")
  private boolean isDetailed;

  @Option(names = "--reporting-interval", paramLabel = "MS", description = "How often to report.")
  private long reportMs = 5_000;

  @Option(names = "--date-format", paramLabel = "FORMAT", description = "Of the times printed.")
  private String dateFormat = "yyyy-MM-dd HH:mm:ss:SSS";

  @Option(names = "--hide-header", description = "Print numbers only.")
  private boolean hasNoHeader;

  @Option(
      names = "--command-property",
      paramLabel = "NAME=VALUE",
      description = "A setting for the consumer. May be repeated.")
  private List<String> settings = new ArrayList<>();

  @Option(
      names = {"--command-config", "--consumer.config"},
      paramLabel = "FILE",
      description = "A properties file with settings for the consumer.")
  private @Nullable Path settingsFile;

  @Option(
      names = "--print-metrics",
      arity = "0..1",
      description = "Print the consumer's totals at the end.")
  private boolean printsMetrics;

  @SuppressWarnings("UnusedVariable")
  @Option(
      names = "--socket-buffer-size",
      paramLabel = "BYTES",
      arity = "0..1",
      description = "Has no effect.")
  private @Nullable String socketBytes;

  public ConsumerPerformanceCommand(Console console) {
    this.console = console;
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(ConsumerPerformanceCommand::new, arguments);
  }

  /** What was read until some moment. */
  private record Count(long records, long bytes, long ms, long joiningMs) {}

  /** Adds up the time in which the consumer has waited for its partitions. */
  private static final class Joining implements RebalanceListener {
    private final long startMs = System.currentTimeMillis();
    private long sinceMs = startMs;
    private long tookMs;

    @Override
    public void onPartitionsRevoked(Set<TopicPartition> partitions) {
      sinceMs = System.currentTimeMillis();
    }

    @Override
    public void onPartitionsAssigned(Set<TopicPartition> partitions) {
      tookMs += sinceMs == 0 ? 0 : System.currentTimeMillis() - sinceMs;
      sinceMs = 0;
    }
  }

  @Override
  public Integer call() {
    if ((topic == null) == (include == null)) {
      throw new UsageException("say what to read with one of --topic and --include");
    }
    ClientProperties properties = properties();
    ClientConfig config = ClientConfig.from(properties, "perf-consumer-client");
    Joining joining = new Joining();
    Count end;
    printHeader();
    console.out().flush();
    try (Cluster cluster = new Cluster(config);
        Consumer<byte[], byte[]> consumer =
            Consumer.open(cluster, properties, Deserializer.bytes(), Deserializer.bytes())) {
      if (topic == null) {
        consumer.subscribe(Pattern.compile(String.valueOf(include)), joining);
      } else {
        consumer.subscribe(Set.of(topic), joining);
      }
      end = read(consumer, joining);
    }
    if (!isDetailed) {
      console.out().println(line(joining, end));
    }
    if (printsMetrics) {
      MetricTable.print(
          console.out(),
          "consumer-fetch-manager-metrics",
          config.clientId(),
          Map.of("records-consumed-total", end.records(), "bytes-consumed-total", end.bytes()));
    }
    return 0;
  }

  private Count read(Consumer<byte[], byte[]> consumer, Joining joining) {
    long lastRecordMs = System.currentTimeMillis();
    Count last = new Count(0, 0, lastRecordMs, 0);
    Count now = last;
    while (now.records() < records && now.ms() - lastRecordMs < timeoutMs) {
      long count = now.records();
      long bytes = now.bytes();
      for (ConsumerRecord<byte[], byte[]> record : consumer.poll(PATIENCE)) {
        count++;
        bytes += sizeOf(record.key()) + sizeOf(record.value());
      }
      long ms = System.currentTimeMillis();
      lastRecordMs = count > now.records() ? ms : lastRecordMs;
      now = new Count(count, bytes, ms, joining.tookMs);
      if (isDetailed && ms - last.ms() >= reportMs) {
        console.out().println(detail(last, now));
        console.out().flush();
        last = now;
      }
    }
    if (now.records() < records) {
      console
          .out()
          .printf(
              "WARNING: Exiting before consuming the expected number of records: timeout (%d ms) exceeded. You can use the --timeout option to increase the timeout.%n",
              timeoutMs);
    }
    return now;
  }

  private static int sizeOf(byte @Nullable [] bytes) {
    return bytes == null ? 0 : bytes.length;
  }

  private void printHeader() {
    if (!hasNoHeader) {
      console
          .out()
          .printf(
              "%s, data.consumed.in.MB, MB.sec, data.consumed.in.nMsg, nMsg.sec, rebalance.time.ms, fetch.time.ms, fetch.MB.sec, fetch.nMsg.sec%n",
              isDetailed ? "time, threadId" : "start.time, end.time");
    }
  }

  private String time(long ms) {
    return DateTimeFormatter.ofPattern(dateFormat, Locale.ROOT)
        .format(Instant.ofEpochMilli(ms).atZone(ZoneId.systemDefault()));
  }

  private String line(Joining joining, Count end) {
    return time(joining.startMs)
        + ", "
        + time(end.ms())
        + rates(end, new Count(0, 0, joining.startMs, 0));
  }

  private String detail(Count last, Count now) {
    return time(now.ms()) + ", 0" + rates(now, last);
  }

  /** Totals until now, and what that came to a second since the last time. */
  private static String rates(Count now, Count last) {
    long joiningMs = now.joiningMs() - last.joiningMs();
    double seconds = Math.max(1, now.ms() - last.ms()) / 1000.0;
    long fetchMs = Math.max(1, now.ms() - last.ms() - joiningMs);
    double megabytes = (now.bytes() - last.bytes()) / BYTES_PER_MB;
    long count = now.records() - last.records();
    return ", %.4f, %.4f, %d, %.4f, %d, %d, %.4f, %.4f"
        .formatted(
            now.bytes() / BYTES_PER_MB,
            megabytes / seconds,
            now.records(),
            count / seconds,
            joiningMs,
            fetchMs,
            megabytes / fetchMs * 1000,
            count * 1000.0 / fetchMs);
  }

  private ClientProperties properties() {
    Map<String, String> chosen = new HashMap<>();
    chosen.put("bootstrap.servers", server);
    chosen.put("group.id", group);
    chosen.put("max.partition.fetch.bytes", Integer.toString(fetchBytes));
    chosen.put("auto.offset.reset", fromLatest ? "latest" : "earliest");
    return ClientSettings.merged(settingsFile, settings).overriddenBy(chosen);
  }
}
