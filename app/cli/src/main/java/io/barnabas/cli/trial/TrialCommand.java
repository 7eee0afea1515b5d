package io.barnabas.cli.trial;

import static io.barnabas.cli.OptionChecks.refuse;
import static io.barnabas.cli.OptionChecks.require;

import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.Console;
import io.barnabas.cli.OrderlyEnd;
import io.barnabas.cli.performance.Pace;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.client.ledger.LedgerValue;
import io.barnabas.environment.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code barnabas trial}. */
@Command(
    name = "trial",
    sortOptions = false,
    description = {
      "Measure a cluster of Barnabas or Apache Kafka, and check that it keeps what it acknowledges. Kill nodes or cut their power meanwhile.",
      "",
      "It creates a topic, writes and reads keyed records, and prints a line each second. After Ctrl-C or --duration, it reads the whole topic again, and prints each acknowledged record that is lost, repeated or out of order.",
      "",
      "The exit status is 0 if there is none, 2 if there is one, and 1 if the trial could not run or be checked."
    },
    footer = {
      "",
      "Examples:",
      "  barnabas trial --bootstrap-server host1:9092,host2:9092 --rate 5000",
      "  barnabas trial --bootstrap-server host1:9092,host2:9092 --check trial.ledger"
    })
public final class TrialCommand implements Callable<Integer> {
  private static final int FAULTY = 2;
  private static final int MAX_REPLICAS = 3;
  private static final int SAVE_EVERY_SECONDS = 5;

  /** How long the last records may take. Longer than a failover in Kafka. */
  private static final int DRAIN_SECONDS = 15;

  private final Console console;

  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      required = true,
      description =
          "Brokers of the cluster, separated by commas. Name several, as some may be down. Required.")
  private String servers = "";

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "Records per second; 1000 if left out, and -1 for no limit.")
  private double rate = 1_000;

  @Option(
      names = "--record-size",
      paramLabel = "BYTES",
      description = "Of each value; 1000 if left out.")
  private int recordBytes = 1_000;

  @Option(
      names = "--duration",
      paramLabel = "SECONDS",
      description = "How long to write; until Ctrl-C if left out.")
  private long seconds = Long.MAX_VALUE;

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      description = "The new topic; barnabas-trial- and the time if left out.")
  private String topic =
      "barnabas-trial-"
          + DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT)
              .format(LocalDateTime.now(ZoneId.systemDefault()));

  @Option(names = "--partitions", paramLabel = "N", description = "Of the topic; 6 if left out.")
  private int partitions = 6;

  @Option(
      names = "--replication-factor",
      paramLabel = "N",
      description = "Of the topic; if left out, 3 or as many as there are brokers.")
  private @Nullable Short replicas;

  @Option(
      names = "--config",
      paramLabel = "NAME=VALUE",
      description =
          "A config of the topic. By default it keeps all records, and needs a majority of its replicas in sync. An empty value leaves a config to the cluster.")
  private List<String> topicConfigs = new ArrayList<>();

  @Option(
      names = "--ledger",
      paramLabel = "FILE",
      description = "A new file for the acknowledged records; TOPIC.ledger if left out.")
  private @Nullable Path ledgerFile;

  @Option(
      names = "--check",
      paramLabel = "FILE",
      description = "Write nothing, and check the cluster against the ledger of an earlier trial.")
  private @Nullable Path checked;

  @Option(
      names = "--command-property",
      paramLabel = "NAME=VALUE",
      description =
          "A setting for the clients, such as linger.ms=0. By default, the producer is idempotent and has acks=all.")
  private List<String> properties = new ArrayList<>();

  @Option(
      names = "--command-config",
      paramLabel = "FILE",
      description = "A properties file with settings for the clients.")
  private @Nullable Path propertiesFile;

  @Spec private @Nullable CommandSpec spec;

  public TrialCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    ClientProperties settings =
        ClientSettings.merged(propertiesFile, properties)
            .overriddenBy(Map.of("bootstrap.servers", servers));
    if (checked != null) {
      refuse(
          Objects.requireNonNull(spec).commandLine().getParseResult().matchedOptions().stream()
              .anyMatch(it -> !it.longestName().matches("--(check|bootstrap-server|command-.*)")),
          "--check writes nothing, and takes only the options that say how to connect");
      return check(TrialLedger.load(checked), checked, settings);
    }
    Path file = ledgerFile == null ? Path.of(topic + ".ledger") : ledgerFile;
    require(rate > 0 || rate == -1, "--rate must be above 0, or -1 for no limit");
    require(seconds > 0, "--duration must be 1 or more");
    require(
        partitions > 0 && partitions <= TrialLedger.MAX_PARTITIONS,
        "--partitions must be from 1 to " + TrialLedger.MAX_PARTITIONS);
    require(
        recordBytes >= LedgerValue.MIN_LENGTH,
        "--record-size must be " + LedgerValue.MIN_LENGTH + " or more");
    refuse(
        !settings.text("transactional.id", "").isEmpty(),
        "the trial writes without transactions: remove transactional.id");
    refuse(
        settings.text("acks", "all").equals("0"),
        "with acks=0, the cluster acknowledges nothing that could be checked: use acks=1 or acks=all");
    refuse(
        Files.exists(file),
        file + " exists. Give --check to check that trial, or --ledger for a new file");
    TrialLedger ledger = new TrialLedger(topic, partitions, recordBytes);
    try (Cluster cluster = Cluster.of(settings, "barnabas-trial")) {
      begin(cluster, ledger, file);
      try (OrderlyEnd end = new OrderlyEnd(Integer.MAX_VALUE)) {
        write(cluster, settings, ledger, file, end);
        int status = check(ledger, file, settings);
        if (end.isAskedFor()) {
          Runtime.getRuntime().halt(status); // or the signal would set the exit status
        }
        return status;
      }
    }
  }

  private void begin(Cluster cluster, TrialLedger ledger, Path file) {
    cluster.refresh();
    short factor =
        replicas != null ? replicas : (short) Math.min(MAX_REPLICAS, cluster.view().nodes().size());
    Map<String, String> configs =
        new TreeMap<>(
            Map.of(
                "min.insync.replicas",
                "" + (factor / 2 + 1),
                "cleanup.policy",
                "delete",
                "retention.ms",
                "-1",
                "retention.bytes",
                "-1"));
    configs.putAll(ClientSettings.parse(topicConfigs));
    configs.values().removeIf(String::isEmpty);
    if (!Files.isWritable(file.toAbsolutePath().resolveSibling(""))) {
      throw new ClientException(
          "can't write the ledger "
              + file
              + ": give --ledger with a file in a folder that you may write to");
    }
    new TopicAdmin(cluster).create(new NewTopic(topic, partitions, factor, List.of(), configs));
    save(ledger, file);
    print(
        "Topic %s: %d partitions, replication factor %d, %s"
            .formatted(topic, partitions, factor, configs));
    print("Ledger: " + file + ". Press Ctrl-C to end the trial, while the cluster is up.");
  }

  private void write(
      Cluster cluster, ClientProperties settings, TrialLedger ledger, Path file, OrderlyEnd end) {
    TrialProgress progress = new TrialProgress(partitions);
    Pace clock = new Pace(1);
    print(TrialProgress.HEADER);
    try (TrialLoad load = new TrialLoad(cluster, settings, ledger, progress, rate)) {
      long second = 0;
      while (second < seconds && !end.isAskedFor() && load.isWriting()) {
        clock.await(++second);
        print(progress.nextLine(second));
        if (second % SAVE_EVERY_SECONDS == 0) {
          save(ledger, file);
        }
      }
      load.stopWriting();
      progress.stopClock();
      Pace drain = new Pace(100);
      for (int tick = 1;
          tick <= 100 * DRAIN_SECONDS && (load.isWriting() || progress.isWaiting());
          tick++) {
        drain.await(tick);
        if (tick == 100) {
          print("Waiting up to " + DRAIN_SECONDS + " s for the last acknowledgements.");
        }
      }
      print("");
      progress.summary(recordBytes).forEach(this::print);
    }
    save(ledger, file);
  }

  private int check(TrialLedger ledger, Path file, ClientProperties settings) {
    if (ledger.count() == 0) {
      console.err().println("No record was acknowledged, so there is nothing to check.");
      return 1;
    }
    print("Reading the topic " + ledger.topic + " from its start.");
    try {
      boolean isIntact = new TrialCheck(ledger, console.out()).run(settings);
      print(
          isIntact
              ? "PASSED: all "
                  + ledger.count()
                  + " acknowledged records are there, once each and in order."
              : "FAILED");
      print(
          "The topic stays until you delete it: kafka-topics.sh --bootstrap-server %s --delete --topic %s"
              .formatted(servers, ledger.topic));
      return isIntact ? 0 : FAULTY;
    } catch (ClientException e) {

      console
          .err()
          .println(
              "The records were not checked: %s. When the cluster is up, repeat the check with --check %s"
                  .formatted(e.getMessage(), ShellWord.of(file)));
      return 1;
    }
  }

  /** A trial goes on without its file, because the check at its end needs none. */
  private void save(TrialLedger ledger, Path file) {
    try {
      ledger.save(file);
    } catch (IOException e) {
      console.err().println("Warning: the ledger " + file + " is out of date: " + e);
    }
  }

  private void print(String line) {
    console.out().println(line);
    console.out().flush();
  }
}
