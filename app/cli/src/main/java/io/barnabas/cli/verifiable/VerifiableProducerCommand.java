package io.barnabas.cli.verifiable;

import static io.barnabas.cli.verifiable.Events.event;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.Console;
import io.barnabas.cli.OrderlyEnd;
import io.barnabas.cli.Tool;
import io.barnabas.cli.performance.Pace;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Serializer;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.RecordMetadata;
import io.barnabas.client.produce.Sent;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command behind kafka-verifiable-producer.sh. */
@Command(
    name = "kafka-verifiable-producer.sh",
    sortOptions = false,
    description = "Sends numbers that count up, and prints as JSON what became of each.",
    footer = {
      "",
      "Example:",
      "  kafka-verifiable-producer.sh --bootstrap-server localhost:9092 --topic t --max-messages 10"
    })
public final class VerifiableProducerCommand implements Callable<Integer> {
  private final Events events;
  private final AtomicLong acknowledged = new AtomicLong();

  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      required = true,
      description = "A broker of the cluster, or several separated by commas. Required.")
  private String server = "";

  @Option(names = "--topic", paramLabel = "TOPIC", required = true, description = "Where to send.")
  private String topic = "";

  @Option(
      names = "--max-messages",
      paramLabel = "N",
      description = "How many to send; -1 to continue until the process is told to stop.")
  private long most = -1;

  @Option(
      names = "--throughput",
      paramLabel = "N",
      description = "At most so many a second; -1 for no limit.")
  private long throughput = -1;

  @Option(names = "--acks", paramLabel = "ACKS", description = "0, 1 or -1.")
  private String acks = "-1";

  @Option(
      names = "--message-create-time",
      paramLabel = "MS",
      description = "The time of the first message; the next ones count up.")
  private long createTimeMs = -1;

  @Option(names = "--value-prefix", paramLabel = "N", description = "Put N. in front of values.")
  private @Nullable Integer prefix;

  @Option(
      names = "--repeating-keys",
      paramLabel = "N",
      description = "Keys from 0 to N - 1, in turn.")
  private @Nullable Integer keys;

  @Option(
      names = {"--command-config", "--producer.config"},
      paramLabel = "FILE",
      description = "A properties file with settings for the producer.")
  private @Nullable Path settingsFile;

  public VerifiableProducerCommand(Console console) {
    this.events = new Events(console);
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(VerifiableProducerCommand::new, arguments);
  }

  @Override
  public Integer call() {
    ClientProperties properties =
        new ClientProperties(Map.of("retries", "0"))
            .overriddenBy(ClientSettings.merged(settingsFile, List.of()).values())
            .overriddenBy(Map.of("bootstrap.servers", server, "acks", acks));
    long startMs = System.currentTimeMillis();
    long sent = 0;
    events.tell(event("startup_complete"));
    try (OrderlyEnd end = new OrderlyEnd();
        Cluster cluster = Cluster.of(properties, "verifiable-producer")) {
      try (Producer<String, String> producer =
          Producer.open(cluster, properties, Serializer.string(), Serializer.string())) {
        Pace pace = new Pace(throughput);
        while ((most < 0 || sent < most) && !end.isAskedFor()) {
          pace.await(sent);
          send(producer, sent++);
        }
      }
      events.tell(event("shutdown_complete"));
      double seconds = Math.max(1, System.currentTimeMillis() - startMs) / 1000.0;
      events.tell(
          event("tool_data")
              .put("sent", sent)
              .put("acked", acknowledged.get())
              .put("target_throughput", throughput)
              .put("avg_throughput", acknowledged.get() / seconds));
    }
    return 0;
  }

  private void send(Producer<String, String> producer, long number) {
    String key = keys == null ? null : Long.toString(number % keys);
    String value = prefix == null ? Long.toString(number) : prefix + "." + number;
    Long timeMs = createTimeMs < 0 ? null : createTimeMs + number;
    ProducerRecord<String, String> record =
        new ProducerRecord<>(topic, null, timeMs, key, value, List.of());
    try {
      Sent _ = producer.send(record, (metadata, failure) -> tell(record, metadata, failure));
    } catch (ClientException e) {
      tell(record, null, e);
    }
  }

  private void tell(
      ProducerRecord<String, String> record,
      @Nullable RecordMetadata metadata,
      @Nullable ClientException failure) {
    ObjectNode event = event(metadata != null ? "producer_send_success" : "producer_send_error");
    event.put("key", record.key()).put("value", record.value()).put("topic", topic);
    if (metadata != null) {
      acknowledged.incrementAndGet();
      events.tell(Events.put(event, metadata.partition()).put("offset", metadata.offset()));
    } else if (failure != null) {
      event.put("exception", failure.getClass().getName()).put("message", failure.getMessage());
      events.tell(event);
    }
  }
}
