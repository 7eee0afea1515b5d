package io.barnabas.cli.producer;

import io.barnabas.cli.ClientHints;
import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.Console;
import io.barnabas.cli.NeedsKafkaException;
import io.barnabas.cli.OutageNotice;
import io.barnabas.cli.Tool;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Serializer;
import io.barnabas.client.produce.Producer;
import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command behind kafka-console-producer.sh. */
@Command(
    name = "kafka-console-producer.sh",
    sortOptions = false,
    customSynopsis =
        "kafka-console-producer.sh --bootstrap-server HOST:PORT --topic TOPIC [OPTION]...",
    description = "Sends each line of standard input as a record.",
    footer = {
      "",
      "Examples:",
      "  echo hello | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic greetings",
      "  kafka-console-producer.sh --bootstrap-server localhost:9092 --topic orders \\",
      "    --reader-property parse.key=true --reader-property key.separator=:"
    })
public final class ConsoleProducerCommand implements Callable<Integer> {
  private final Console console;

  @Option(
      names = {"--bootstrap-server", "--broker-list"},
      paramLabel = "HOST:PORT",
      required = true,
      description = "A broker of the cluster, or several separated by commas. Required.")
  private String bootstrapServer = "";

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      required = true,
      description = "The topic to send to. Required.")
  private String topic = "";

  @Option(
      names = {"--reader-property", "--property"},
      paramLabel = "NAME=VALUE",
      description = {
        "How lines are taken apart. May be repeated. With their defaults:",
        "parse.key=false, parse.headers=false, ignore.error=false,",
        "key.separator=\\t, headers.delimiter=\\t, headers.separator=,",
        "headers.key.separator=: and null.marker, which has none.",
        "With all parts a line is  h1:v1,h2:v2 TAB key TAB value"
      })
  private List<String> readerProperties = new ArrayList<>();

  @Option(
      names = "--reader-config",
      paramLabel = "FILE",
      description = "A properties file with the same.")
  private @Nullable Path readerFile;

  @Option(
      names = "--line-reader",
      paramLabel = "CLASS",
      description = "A RecordReader in CLASSPATH that makes records of the input.")
  private String reader = "org.apache.kafka.tools.LineMessageReader";

  private volatile @Nullable ClientException lastFailure;

  @Spec private @Nullable CommandSpec spec;

  @Mixin private final SendingOptions sending = new SendingOptions();

  public ConsoleProducerCommand(Console console) {
    this.console = console;
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(ConsoleProducerCommand::new, arguments);
  }

  @Override
  public Integer call() throws IOException {
    if (!reader.matches("(org\\.apache\\.)?kafka\\..*[.$]LineMessageReader")) {
      throw new NeedsKafkaException(
          reader + " can't be loaded without Kafka's classes", "ConsoleProducer");
    }
    Map<String, String> given = ClientSettings.untrimmed(readerFile, readerProperties);
    ClientSettings.warnOfMisspelt(given.keySet(), ReaderConfig.PROPERTY_NAMES, console.err());
    ReaderConfig reading = ReaderConfig.from(given);
    ClientProperties properties =
        sending.properties().overriddenBy(Map.of("bootstrap.servers", bootstrapServer));
    try (Cluster cluster = Cluster.of(properties, "console-producer");
        OutageNotice notice = new OutageNotice(cluster, console);
        Producer<byte[], byte[]> producer =
            Producer.openForBulk(cluster, properties, Serializer.bytes(), Serializer.bytes())) {
      sendLines(producer, new LineParser(topic, reading), notice);
      return lastFailure == null ? 0 : 1;
    }
  }

  /** Lines that are there together are sent together; only --timeout waits for more. */
  private void sendLines(Producer<byte[], byte[]> producer, LineParser parser, OutageNotice notice)
      throws IOException {
    try {
      prompt();
      BufferedReader lines = UserText.lines(console.in(), "standard input");
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        notice.cancel();
        producer.send(
            parser.parse(line, System.currentTimeMillis()), (_, failure) -> report(failure));
        if (sending.sync || (sending.lingerMs == null && !lines.ready())) {
          producer.flush();
        }
        prompt();
      }
    } catch (UserTextException e) {
      throw new ClientException(e.getMessage() + ". Only the lines before it are sent", e);
    } finally {
      producer.flush();
    }
  }

  private void prompt() {
    if (isInteractive()) {
      console.out().print(">");
      console.out().flush();
    }
  }

  @SuppressWarnings({
    "SystemConsoleNull",
    "ReferenceEquality"
  }) // it may be, where the JVM has no console module
  private boolean isInteractive() {
    java.io.Console terminal = System.console();
    return console.in() == System.in && terminal != null && terminal.isTerminal();
  }

  /** A batch fails as a whole, and is reported once; those after it are still tried. */
  @SuppressWarnings("ReferenceEquality")
  private void report(@Nullable ClientException failure) {
    if (failure != null && failure != lastFailure) {
      lastFailure = failure;
      console
          .err()
          .println(
              "kafka-console-producer.sh: "
                  + ClientHints.messageOf(
                      failure, Objects.requireNonNull(spec).commandLine().getParseResult()));
    }
  }
}
