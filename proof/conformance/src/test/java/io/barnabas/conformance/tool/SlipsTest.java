package io.barnabas.conformance.tool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.acls.AclsCommand;
import io.barnabas.cli.configs.ConfigsCommand;
import io.barnabas.cli.consumer.ConsoleConsumerCommand;
import io.barnabas.cli.dump.DumpLogCommand;
import io.barnabas.cli.front.BarnabasCommand;
import io.barnabas.cli.groups.ConsumerGroupsCommand;
import io.barnabas.cli.logdirs.LogDirsCommand;
import io.barnabas.cli.mirrors.ClusterMirrorsCommand;
import io.barnabas.cli.offsets.GetOffsetsCommand;
import io.barnabas.cli.producer.ConsoleProducerCommand;
import io.barnabas.cli.quorum.MetadataQuorumCommand;
import io.barnabas.cli.reassign.ReassignPartitionsCommand;
import io.barnabas.cli.records.DeleteRecordsCommand;
import io.barnabas.cli.storage.StorageCommand;
import io.barnabas.cli.topics.TopicsCommand;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Makes each mistake of slips.txt against a real broker. A line is a command, or several separated
 * by semicolons, then {@code =>} and the phrases that its output must contain, or must not contain
 * if they begin with an exclamation mark. In a command, the at sign stands for the connection
 * options, and angle brackets enclose the lines of a file.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SlipsTest {
  private static final String MODULE =
      "org.apache.kafka.common.security.plain.PlainLoginModule required ";
  private static final Map<String, Tool.ToolFactory> TOOLS =
      Map.ofEntries(
          Map.entry("barnabas", BarnabasCommand::create),
          Map.entry("kafka-acls.sh", AclsCommand::new),
          Map.entry("kafka-cluster-mirrors.sh", ClusterMirrorsCommand::new),
          Map.entry("kafka-configs.sh", ConfigsCommand::new),
          Map.entry("kafka-console-consumer.sh", ConsoleConsumerCommand::new),
          Map.entry("kafka-console-producer.sh", ConsoleProducerCommand::new),
          Map.entry("kafka-consumer-groups.sh", ConsumerGroupsCommand::new),
          Map.entry("kafka-delete-records.sh", DeleteRecordsCommand::new),
          Map.entry("kafka-dump-log.sh", DumpLogCommand::new),
          Map.entry("kafka-get-offsets.sh", GetOffsetsCommand::new),
          Map.entry("kafka-log-dirs.sh", LogDirsCommand::new),
          Map.entry("kafka-metadata-quorum.sh", MetadataQuorumCommand::create),
          Map.entry("kafka-reassign-partitions.sh", ReassignPartitionsCommand::new),
          Map.entry("kafka-storage.sh", StorageCommand::create),
          Map.entry("kafka-topics.sh", TopicsCommand::new));

  private final Map<String, String> variables = new LinkedHashMap<>();
  private final HttpClient http =
      HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
  private Path folder;
  private BrokerProcess broker;
  private KafkaConsumer<String, String> member;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    Instant from = Instant.now().minusSeconds(3_600);
    Authority ca = Authority.create("CN=Shop CA", from, Duration.ofDays(1));
    Identity identity =
        ca.issue("CN=broker", List.of("kafka.example.org"), from, Duration.ofDays(1));
    BrokerSettings settings = BrokerSettings.in(folder).forGroups();
    variables.put(" @ann", " --bootstrap-server {sasl} --command-config <{login}>");
    variables.put(" @", " --bootstrap-server {plain}");
    variables.put(
        "{login}", "security.protocol=SASL_PLAINTEXT&sasl.mechanism=PLAIN&{jaas}password=pw;");
    variables.put("{jaas}", "sasl.jaas.config=" + MODULE + "username=ann ");
    variables.put("{ca}", file(ca.identity().certificatePem()));
    variables.put(
        "{namesake}",
        file(Authority.create("CN=Shop CA", from, Duration.ofDays(1)).identity().certificatePem()));
    Stream.of("{sasl}", "{tls}", "{down}")
        .forEach(it -> variables.put(it, "127.0.0.1:" + Ports.free()));
    variables.put("{console}", "127.0.0.1:{port}");
    variables.put("{port}", "" + Ports.free());
    broker =
        BrokerProcess.start(
            settings
                .with(
                    "listeners",
                    settings.configs().get("listeners")
                        + expand(",SASL_PLAINTEXT://{sasl},SSL://{tls}"))
                .without("advertised.listeners")
                .with("ssl.client.auth", "required")
                .with("ssl.truststore.type", "PEM")
                .with("ssl.truststore.location", expand("{ca}"))
                .with("ssl.keystore.type", "PEM")
                .with("ssl.keystore.location", file(identity.keyPem() + identity.certificatePem()))
                .with("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256")
                .with(
                    "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                    MODULE + "user_ann=pw user_root=pw;")
                .with(
                    "authorizer.class.name",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS;User:root")
                .with("console.port", expand("{port}")));
    broker.awaitOutput(Pattern.compile("See http://"));
    variables.put("{plain}", broker.broker().bootstrapServers());
    run("kafka-topics.sh @ --create --topic orders --partitions 3");
    run("kafka-topics.sh @ --create --topic prices --config cleanup.policy=compact");
    run("kafka-acls.sh @ --add --allow-principal User:ann --operation Describe --topic orders");
    run("POST /api/session {'user':'root','password':'pw'}");
    member =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                expand("{plain}"),
                "group.id",
                "busy",
                "client.id",
                "billing-1",
                "max.poll.interval.ms",
                3_600_000),
            new StringDeserializer(),
            new StringDeserializer());
    member.subscribe(List.of("orders"));
    Eventually.holds(
        () -> member.poll(Duration.ofMillis(100)).isEmpty() && !member.assignment().isEmpty(),
        member::assignment);
    member.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)));
  }

  @AfterAll
  void stop() throws IOException {
    try (var _ = broker;
        var _ = member) {
      http.close();
    }
  }

  static Stream<String> slips() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/slips.txt")).stream()
        .filter(it -> it.contains(" => "));
  }

  @ParameterizedTest
  @MethodSource("slips")
  void theMessageNamesTheCauseAndTheRemedy(String slip) throws Exception {
    String[] sides = slip.split(" => ", 2);
    StringBuilder output = new StringBuilder();
    for (String command : sides[0].split(" ; ", -1)) {
      output.append(run(command));
    }

    for (String phrase : expand(sides[1]).split(" \\| ", -1)) {
      if (phrase.startsWith("!")) {
        assertThat(output).as(slip).doesNotContain(phrase.substring(1));
      } else {
        assertThat(output).as(slip).contains(phrase);
      }
    }
  }

  private String expand(String text) {
    String expanded = text;
    for (var it : variables.entrySet()) {
      expanded = expanded.replace(it.getKey(), it.getValue());
    }
    return expanded;
  }

  private String file(String text) {
    try {
      return Files.writeString(Files.createTempFile(folder, "file", ""), text).toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String run(String command) throws Exception {
    String[] words =
        Pattern.compile("<(.*?)>")
            .matcher(expand(command))
            .replaceAll(it -> file(it.group(1).replace('&', '\n')))
            .split(" ", -1);
    return switch (words[0]) {
      case "START" -> startWith(words[1].split("=", 2));
      case "POST", "PUT", "DELETE" ->
          http.send(
                  HttpRequest.newBuilder(URI.create(expand("http://{console}") + words[1]))
                      .method(
                          words[0],
                          HttpRequest.BodyPublishers.ofString(words[2].replace('\'', '"')))
                      .build(),
                  HttpResponse.BodyHandlers.ofString())
              .body();
      default -> {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        Tool.run(
            TOOLS.get(words[0]),
            new Console(new ByteArrayInputStream("hello\n".getBytes(UTF_8)), out, out),
            Arrays.copyOfRange(words, 1, words.length));
        yield bytes.toString(UTF_8);
      }
    };
  }

  /** Returns the warnings and errors of a broker that either starts or exits. */
  private String startWith(String[] setting) throws IOException {
    try (BrokerProcess other =
        BrokerProcess.launch(
            BrokerSettings.in(Files.createTempDirectory(folder, "broker"))
                .without("advertised.listeners")
                .with(setting[0], setting[1]))) {
      Eventually.holds(
          () -> !other.isAlive() || outputOf(other).anyMatch(it -> it.contains("is ready at")),
          () -> outputOf(other).toList());
      return outputOf(other).filter(it -> !it.contains("INFO")).collect(Collectors.joining("\n"));
    }
  }

  private static Stream<String> outputOf(BrokerProcess process) {
    try {
      return Stream.concat(process.stdout().stream(), process.stderr().stream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
