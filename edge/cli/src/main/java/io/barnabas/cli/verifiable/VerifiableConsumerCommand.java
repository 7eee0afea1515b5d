package io.barnabas.cli.verifiable;

import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.Console;
import io.barnabas.cli.OrderlyEnd;
import io.barnabas.cli.Tool;
import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.consume.RebalanceListener;
import io.barnabas.client.group.CommittedOffset;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command behind kafka-verifiable-consumer.sh. */
@Command(
    name = "kafka-verifiable-consumer.sh",
    sortOptions = false,
    description = "Reads a topic in a group, and prints as JSON what it gets, reads and commits.",
    footer = {
      "",
      "Example:",
      "  kafka-verifiable-consumer.sh --bootstrap-server localhost:9092 --topic t --group-id g"
    })
public final class VerifiableConsumerCommand implements Callable<Integer>, RebalanceListener {
  private static final Duration PATIENCE = Duration.ofMillis(500);

  private final Events events;

  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      required = true,
      description = "A broker of the cluster, or several separated by commas. Required.")
  private String server = "";

  @Option(names = "--topic", paramLabel = "TOPIC", required = true, description = "What to read.")
  private String topic = "";

  @Option(names = "--group-id", paramLabel = "ID", required = true, description = "The group.")
  private String group = "";

  @Option(names = "--group-protocol", paramLabel = "PROTOCOL", description = "classic or consumer.")
  private String protocol = "classic";

  @Option(
      names = "--group-remote-assignor",
      paramLabel = "NAME",
      description = "The broker's assignor, with the protocol consumer.")
  private @Nullable String remoteAssignor;

  @Option(names = "--group-instance-id", paramLabel = "ID", description = "Of a static member.")
  private @Nullable String instance;

  @Option(
      names = "--max-messages",
      paramLabel = "N",
      description = "How many to read; -1 to go on until the process is told to stop.")
  private long most = -1;

  @Option(names = "--session-timeout", paramLabel = "MS", description = "session.timeout.ms.")
  private @Nullable Integer sessionTimeoutMs;

  @Option(names = "--verbose", description = "Tell of each record, too.")
  private boolean isVerbose;

  @Option(names = "--enable-autocommit", description = "Leave commits to the client.")
  private boolean isAutomatic;

  @Option(
      names = "--reset-policy",
      paramLabel = "POLICY",
      description = "Where a new group begins: earliest, latest or none.")
  private String reset = "earliest";

  @Option(names = "--assignment-strategy", paramLabel = "CLASS", description = "The assignor.")
  private String assignor = "range";

  @Option(
      names = {"--command-config", "--consumer.config"},
      paramLabel = "FILE",
      description = "A properties file with settings for the consumer.")
  private @Nullable Path settingsFile;

  public VerifiableConsumerCommand(Console console) {
    this.events = new Events(console);
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(VerifiableConsumerCommand::new, arguments);
  }

  @Override
  public Integer call() {
    ClientProperties properties = properties();
    events.tell("startup_complete");
    try (OrderlyEnd end = new OrderlyEnd();
        Cluster cluster = new Cluster(ClientConfig.from(properties, "verifiable-consumer"))) {
      try (Consumer<String, String> consumer =
          Consumer.open(cluster, properties, Deserializer.string(), Deserializer.string())) {
        consumer.subscribe(Set.of(topic), this);
        long read = 0;
        while ((most < 0 || read < most) && !end.isAskedFor()) {
          read += read(consumer, most < 0 ? Long.MAX_VALUE : most - read);
        }
      }
      events.tell("shutdown_complete");
    }
    return 0;
  }

  private long read(Consumer<String, String> consumer, long atMost) {
    List<ConsumerRecord<String, String>> records = consumer.poll(PATIENCE);
    Map<TopicPartition, LongSummaryStatistics> parts = new TreeMap<>();
    long count = Math.min(records.size(), atMost);
    for (ConsumerRecord<String, String> record : records.subList(0, (int) count)) {
      parts
          .computeIfAbsent(record.partition(), _ -> new LongSummaryStatistics())
          .accept(record.offset());
      if (isVerbose) {
        events.tell(
            "record_data",
            "key",
            record.key(),
            "value",
            record.value(),
            "topic",
            record.topic(),
            "partition",
            record.partition().partition(),
            "offset",
            record.offset());
      }
    }
    if (count > 0) {
      tellRead(count, parts);
      commit(consumer, parts);
    }
    return count;
  }

  private void tellRead(long count, Map<TopicPartition, LongSummaryStatistics> parts) {
    List<Map<String, @Nullable Object>> partitions = new ArrayList<>();
    parts.forEach(
        (partition, part) ->
            partitions.add(
                Events.of(
                    partition,
                    "count",
                    part.getCount(),
                    "minOffset",
                    part.getMin(),
                    "maxOffset",
                    part.getMax())));
    events.tell("records_consumed", "count", count, "partitions", partitions);
  }

  private void commit(
      Consumer<String, String> consumer, Map<TopicPartition, LongSummaryStatistics> parts) {
    if (isAutomatic) {
      return;
    }
    Map<TopicPartition, CommittedOffset> offsets = new TreeMap<>();
    List<Map<String, @Nullable Object>> told = new ArrayList<>();
    parts.forEach(
        (partition, part) -> {
          offsets.put(partition, CommittedOffset.at(part.getMax() + 1));
          told.add(Events.of(partition, "offset", part.getMax() + 1));
        });
    try {
      consumer.commit(offsets);
      events.tell("offsets_committed", "offsets", told, "success", true);
    } catch (ClientException e) {
      events.tell("offsets_committed", "offsets", told, "success", false, "error", e.getMessage());
    }
  }

  @Override
  public void onPartitionsAssigned(Set<TopicPartition> partitions) {
    events.tell("partitions_assigned", "partitions", partitions.stream().map(Events::of).toList());
  }

  @Override
  public void onPartitionsRevoked(Set<TopicPartition> partitions) {
    events.tell("partitions_revoked", "partitions", partitions.stream().map(Events::of).toList());
  }

  private ClientProperties properties() {
    Map<String, String> chosen = new HashMap<>();
    chosen.put("bootstrap.servers", server);
    chosen.put("group.id", group);
    chosen.put("group.protocol", protocol.toLowerCase(Locale.ROOT));
    chosen.put("group.remote.assignor", remoteAssignor == null ? "" : remoteAssignor);
    chosen.put("group.instance.id", instance == null ? "" : instance);
    chosen.put("enable.auto.commit", Boolean.toString(isAutomatic));
    chosen.put("auto.offset.reset", reset);
    chosen.put("partition.assignment.strategy", assignor);
    ClientSettings.putIfGiven(chosen, "session.timeout.ms", sessionTimeoutMs);
    return ClientSettings.merged(settingsFile, List.of()).overriddenBy(chosen);
  }
}
