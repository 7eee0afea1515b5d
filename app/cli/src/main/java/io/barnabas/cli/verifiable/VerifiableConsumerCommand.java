package io.barnabas.cli.verifiable;

import static io.barnabas.cli.OptionChecks.refuse;
import static io.barnabas.cli.verifiable.Events.event;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.Console;
import io.barnabas.cli.OrderlyEnd;
import io.barnabas.cli.Tool;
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
      description = "How many to read; -1 to continue until the process is told to stop.")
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

  @Option(
      names = "--close-timeout",
      paramLabel = "MS",
      description = "How long to wait for the group at the end; 30000 if left out.")
  private int closeTimeoutMs = 30_000;

  public VerifiableConsumerCommand(Console console) {
    this.events = new Events(console);
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(VerifiableConsumerCommand::new, arguments);
  }

  @Override
  public Integer call() {
    refuse(closeTimeoutMs < 0, "--close-timeout must be 0 or more");
    ClientProperties properties = properties();
    events.tell(event("startup_complete"));
    try (OrderlyEnd end = new OrderlyEnd();
        Cluster cluster = Cluster.of(properties, "verifiable-consumer")) {
      try (Consumer<String, String> consumer =
          Consumer.open(cluster, properties, Deserializer.string(), Deserializer.string())) {
        consumer.subscribe(Set.of(topic), this);
        long read = 0;
        while ((most < 0 || read < most) && !end.isAskedFor()) {
          read += read(consumer, most < 0 ? Long.MAX_VALUE : most - read);
        }
        consumer.close(Duration.ofMillis(closeTimeoutMs));
      }
      events.tell(event("shutdown_complete"));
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
        ObjectNode data =
            event("record_data").put("key", record.key()).put("value", record.value());
        events.tell(Events.put(data, record.partition()).put("offset", record.offset()));
      }
    }
    if (count > 0) {
      tellRead(count, parts);
      commit(consumer, parts);
    }
    return count;
  }

  private void tellRead(long count, Map<TopicPartition, LongSummaryStatistics> parts) {
    ObjectNode event = event("records_consumed").put("count", count);
    ArrayNode partitions = event.putArray("partitions");
    parts.forEach(
        (partition, part) ->
            Events.put(partitions.addObject(), partition)
                .put("count", part.getCount())
                .put("minOffset", part.getMin())
                .put("maxOffset", part.getMax()));
    events.tell(event);
  }

  private void commit(
      Consumer<String, String> consumer, Map<TopicPartition, LongSummaryStatistics> parts) {
    if (isAutomatic) {
      return;
    }
    Map<TopicPartition, CommittedOffset> offsets = new TreeMap<>();
    parts.forEach((partition, it) -> offsets.put(partition, CommittedOffset.at(it.getMax() + 1)));
    ObjectNode event = event("offsets_committed");
    ArrayNode told = event.putArray("offsets");
    offsets.forEach((at, next) -> Events.put(told.addObject(), at).put("offset", next.offset()));
    try {
      consumer.commit(offsets);
      events.tell(event.put("success", true));
    } catch (ClientException e) {
      events.tell(event.put("success", false).put("error", e.getMessage()));
    }
  }

  @Override
  public void onPartitionsAssigned(Set<TopicPartition> partitions) {
    tell(event("partitions_assigned"), partitions);
  }

  @Override
  public void onPartitionsRevoked(Set<TopicPartition> partitions) {
    tell(event("partitions_revoked"), partitions);
  }

  private void tell(ObjectNode event, Set<TopicPartition> partitions) {
    ArrayNode told = event.putArray("partitions");
    partitions.forEach(it -> Events.put(told.addObject(), it));
    events.tell(event);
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
