package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.topics.TopicsCommand;
import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.FailedOperationException;
import io.barnabas.conformance.client.Incoming;
import io.barnabas.conformance.client.OfficialConsumer;
import io.barnabas.conformance.client.OfficialProducer;
import io.barnabas.conformance.client.Outgoing;
import io.barnabas.conformance.client.Reading;
import io.barnabas.conformance.client.Release;
import io.barnabas.conformance.client.Topics;
import io.barnabas.conformance.security.SecuredBroker.Protocol;
import io.barnabas.protocol.login.ClientExchange;
import io.barnabas.protocol.login.JaasText;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.protocol.login.ServerExchange;
import io.barnabas.security.login.ClientCredentials;
import io.barnabas.security.login.KerberosService;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginTest {
  /** Releases before 3.9 ask the JDK for what it has no longer (JEP 486). */
  private static final List<Path> OLD_JDKS =
      List.of(
          Path.of(System.getProperty("old.java.home", "/usr/lib/jvm/java-17-openjdk-amd64")),
          Path.of("/usr/lib/jvm/java-17-openjdk-arm64"));

  private static final String WITH_JACKSON = ":target/kafka-tools/*";

  @TempDir static Path folder;
  private static SecuredBroker broker;

  @BeforeAll
  static void start() throws Exception {
    broker =
        SecuredBroker.start(
            folder,
            Map.of("queued.max.request.bytes", "8000000", "socket.listen.backlog.size", "1000"));
  }

  @AfterAll
  static void stop() {
    broker.close();
  }

  private static String topic() {
    return Topics.create(broker.at(Protocol.PLAINTEXT), "login");
  }

  private static String[] flat(Map<String, String> settings) {
    return settings.entrySet().stream()
        .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()))
        .toArray(String[]::new);
  }

  @ParameterizedTest
  @CsvSource({
    "V4_4, SSL, none",
    "V3_9, SSL, none",
    "V4_4, SASL_PLAINTEXT, PLAIN",
    "V4_4, SASL_SSL, SCRAM-SHA-256",
    "V4_4, SASL_SSL, SCRAM-SHA-512",
    "V4_4, SASL_SSL, GSSAPI",
    "V3_9, SASL_PLAINTEXT, GSSAPI",
    "V3_9, SASL_SSL, PLAIN",
    "V3_9, SASL_PLAINTEXT, SCRAM-SHA-512"
  })
  void officialClientsWriteAndRead(Release release, Protocol protocol, String mechanism) {
    String topic = topic();
    String[] settings = flat(broker.clientSettings(protocol, mechanism));
    Clients clients = broker.clients(release, protocol);
    try (OfficialProducer producer = clients.producer(settings)) {
      producer.send(List.of(Outgoing.of(topic, 0, "k", "x".repeat(500_000)).at(1)));
    }
    try (OfficialConsumer consumer = clients.consumer(settings)) {
      consumer.assign(topic, 0);
      consumer.seekToBeginning(topic, 0);
      assertThat(Reading.atLeast(consumer, 1))
          .extracting(Incoming::value)
          .containsExactly("x".repeat(500_000));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "V0_11, SASL_PLAINTEXT, PLAIN",
    "V1_0, SASL_PLAINTEXT, SCRAM-SHA-256",
    "V2_8, SASL_SSL, SCRAM-SHA-512",
    "V3_0, SASL_SSL, PLAIN"
  })
  @Tag("long")
  void olderClientsToo(Release release, Protocol protocol, String mechanism) throws IOException {
    Path java =
        OLD_JDKS.stream()
            .map(home -> home.resolve("bin").resolve("java"))
            .filter(Files::exists)
            .findFirst()
            .orElse(Path.of(""));
    assumeTrue(Files.exists(java) && !java.toString().isEmpty(), "there is no JDK 17");
    String topic = topic();
    Path settings =
        write(protocol, mechanism, "bootstrap.servers=" + broker.at(protocol).bootstrapServers());
    Command ended =
        run(
            "",
            mechanism,
            List.of(
                java.toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                release.folder().resolve("*")
                    + (mechanism.equals("OAUTHBEARER") ? WITH_JACKSON : ""),
                "src/test/resources/security/OldClient.java",
                settings.toString(),
                topic));
    assertThat(ended.output()).as(ended.errors()).isEqualTo("from an old client\n");
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "V0_11, SASL_PLAINTEXT, GSSAPI",
    "V2_8, SASL_SSL, GSSAPI",
    "V3_0, SASL_SSL, GSSAPI",
    "V3_9, SASL_SSL, OAUTHBEARER"
  })
  void olderClientsShowTicketsAndTokens(Release release, Protocol protocol, String mechanism)
      throws IOException {
    olderClientsToo(release, protocol, mechanism);
  }

  /**
   * By the class path's client: the first class loader to use OAUTHBEARER takes it from all others.
   */
  @Test
  void theNewestClientShowsAToken() throws Exception {
    var partition = new org.apache.kafka.common.TopicPartition(topic(), 0);
    Map<String, Object> settings =
        new HashMap<>(broker.clientSettings(Protocol.SASL_SSL, "OAUTHBEARER"));
    settings.put("bootstrap.servers", broker.at(Protocol.SASL_SSL).bootstrapServers());
    String value = "x".repeat(500_000);
    try (var producer =
            new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        var consumer =
            new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      producer.send(new ProducerRecord<>(partition.topic(), 0, "k", value)).get();
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      assertThat(consumer.poll(Duration.ofMinutes(2)))
          .extracting(it -> it.value())
          .containsExactly(value);
    }
  }

  private static Command run(String input, String mechanism, List<String> command)
      throws IOException {
    List<String> environment = mechanism.equals("GSSAPI") ? Kdc.shared().environment() : List.of();
    return Command.run(input, Stream.concat(environment.stream(), command.stream()).toList());
  }

  private static Path write(Protocol protocol, String mechanism, String... more)
      throws IOException {
    List<String> lines = new ArrayList<>(List.of(more));
    broker
        .clientSettings(protocol, mechanism)
        .forEach((name, value) -> lines.add(name + "=" + value));
    return Files.write(Files.createTempFile(folder, "client", ".properties"), lines);
  }

  @ParameterizedTest
  @CsvSource({
    "SSL, none",
    "SASL_PLAINTEXT, PLAIN",
    "SASL_SSL, GSSAPI",
    "SASL_SSL, OAUTHBEARER",
    "SASL_SSL, PLAIN",
    "SASL_SSL, SCRAM-SHA-256",
    "SASL_PLAINTEXT, SCRAM-SHA-512"
  })
  void kcatToo(Protocol protocol, String mechanism) throws IOException {
    String topic = topic();
    assertThat(kcat("hello\n", protocol, mechanism, "-P", "-t", topic).exitCode()).isZero();
    assertThat(kcat("", protocol, mechanism, "-C", "-e", "-q", "-t", topic).output())
        .isEqualTo("hello\n");
  }

  private static Command kcat(
      String input, Protocol protocol, String mechanism, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("kcat", "-b", broker.at(protocol).bootstrapServers()));
    command.addAll(List.of("-m", "30")); // seconds for the login and metadata, in place of 5
    command.addAll(List.of("-X", "security.protocol=" + protocol));
    command.addAll(List.of("-X", "ssl.ca.location=" + broker.authority()));
    if (mechanism.equals("GSSAPI")) {
      command.addAll(List.of("-X", "sasl.kerberos.principal=" + Kdc.USER));
      command.addAll(List.of("-X", "sasl.kerberos.keytab=" + Kdc.shared().keytab(Kdc.USER)));
    } else if (mechanism.equals("OAUTHBEARER")) {
      assumeTrue(
          Command.run("", List.of("sh", "-c", "kcat -V")).output().contains("oidc"),
          "this librdkafka can't ask for tokens");
      command.addAll(List.of("-X", "sasl.mechanisms=OAUTHBEARER"));
      Stream.of(
              "method=oidc",
              "client.id=dave",
              "client.secret=dave-secret",
              "token.endpoint.url=" + TokenProvider.SHARED.url("/token"))
          .forEach(setting -> command.addAll(List.of("-X", "sasl.oauthbearer." + setting)));
    } else if (!mechanism.equals("none")) {
      String user = mechanism.equals("PLAIN") ? "alice" : "bob";
      command.addAll(List.of("-X", "sasl.mechanisms=" + mechanism));
      command.addAll(List.of("-X", "sasl.username=" + user));
      command.addAll(List.of("-X", "sasl.password=" + user + "-secret"));
    }
    command.addAll(List.of(arguments));
    try {
      return run(input, mechanism, command);
    } catch (IOException e) {
      assumeTrue(Files.exists(Path.of("/usr/bin/kcat")), "kcat is not installed");
      throw e;
    }
  }

  @Test
  void toolsTakeTheSameFile() throws IOException {
    String topic = topic();
    Path settings = write(Protocol.SASL_SSL, "SCRAM-SHA-512");
    List<String> arguments =
        List.of(
            "--bootstrap-server",
            broker.at(Protocol.SASL_SSL).bootstrapServers(),
            "--command-config",
            settings.toString(),
            "--describe",
            "--topic",
            topic);
    Command official = Tools.ofKafka("org.apache.kafka.tools.TopicCommand", arguments);
    assertThat(official.output()).as(official.errors()).contains("Topic: " + topic);
    assertThat(Tool.run(TopicsCommand::new, Console.ofProcess(), arguments.toArray(String[]::new)))
        .isZero();
  }

  @Test
  void whoHasTheWrongPasswordIsTold() {
    for (String mechanism : List.of("PLAIN", "SCRAM-SHA-256")) {
      Map<String, String> settings = broker.clientSettings(Protocol.SASL_SSL, mechanism);
      settings.compute("sasl.jaas.config", (_, text) -> text.replace("-secret", "-guess"));
      Clients clients = broker.clients(Release.V4_4, Protocol.SASL_SSL);
      try (OfficialProducer producer = clients.producer(flat(settings))) {
        assertThatThrownBy(() -> producer.send(List.of(Outgoing.of("login", 0, "k", "v").at(1))))
            .isInstanceOf(FailedOperationException.class)
            .hasMessageContaining("uthentication failed");
      }
    }
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"PLAIN", "SCRAM-SHA-256", "GSSAPI", "OAUTHBEARER"})
  void kafkasToolsLogInByEachMechanism(String mechanism) throws IOException {
    String topic = topic();
    Command ended =
        run(
            "",
            mechanism,
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-D" + TokenProvider.ALLOWED + "=" + TokenProvider.SHARED.url("/token"),
                "-cp",
                "target/kafka-tools/*",
                "org.apache.kafka.tools.TopicCommand",
                "--list",
                "--bootstrap-server",
                broker.at(Protocol.SASL_SSL).bootstrapServers(),
                "--command-config",
                write(Protocol.SASL_SSL, mechanism).toString()));
    assertThat(ended.output()).as(ended.errors()).contains(topic);
  }

  /** Has our own client ask for the topics. */
  private static void logIn(String mechanism, Map<String, String> changed) {
    Map<String, String> settings = broker.clientSettings(Protocol.SASL_SSL, mechanism);
    settings.put("bootstrap.servers", broker.at(Protocol.SASL_SSL).bootstrapServers());
    settings.putAll(changed);
    try (Cluster cluster = new Cluster(ClientConfig.from(new ClientProperties(settings), "test"))) {
      cluster.describeAllTopics();
    }
  }

  @Test
  void aTicketNamesItsUserByTheRules() {
    logIn("GSSAPI", Map.of());
    assertThatThrownBy(
            () ->
                logIn("GSSAPI", Map.of("sasl.jaas.config", Kdc.shared().loginModule(Kdc.STRANGER))))
        .hasMessageContaining("Authentication failed");
    assertThatThrownBy(() -> logIn("GSSAPI", Map.of("sasl.kerberos.service.name", "other")))
        .hasMessageContaining("no ticket for other/localhost");
    assertThat(broker.audit())
        .contains("LOGGED_IN User:carol login")
        .anyMatch(line -> line.endsWith("fits carol/elsewhere@CASTLE"));
  }

  @Test
  void anOverheardKerberosLoginLetsNobodyInHoweverItIsChanged() throws Exception {
    KerberosService service =
        new KerberosService(
            JaasText.parseEntry(Kdc.shared().loginModule(Kdc.BROKER)).options(), "DEFAULT");
    ClientExchange client =
        ClientCredentials.of(
                "GSSAPI", JaasText.parseEntry(Kdc.shared().loginModule(Kdc.USER)), _ -> null)
            .begin("localhost")
            .toCompletableFuture()
            .join();
    List<byte[]> overheard = new ArrayList<>();
    ServerExchange server = service.begin();
    for (byte[] next = client.first();
        !client.isComplete();
        next = client.answer(server.answer(next))) {
      overheard.add(next);
    }
    assertThat(server.principal()).hasToString("User:carol");
    byte[] ticket = overheard.getFirst();
    assertThatThrownBy(() -> service.begin().answer(ticket))
        .rootCause()
        .hasMessageContaining("replay");

    for (int bit = 0; bit < 8 * ticket.length; bit += 7) {
      byte[] changed = ticket.clone();
      changed[bit / 8] ^= (byte) (1 << (bit % 8));
      overheard.set(0, changed);
      assertThat(getsIn(service.begin(), overheard)).as("bit %d", bit).isFalse();
    }
  }

  private static boolean getsIn(ServerExchange server, List<byte[]> tokens) {
    try {
      for (byte[] token : tokens) {
        server.answer(token);
      }
      return server.principal() != null;
    } catch (LoginRefusedException e) {
      return false;
    }
  }

  @Test
  void aKeytabWithoutTheBrokersKeyIsNamed() {
    Map<String, String> options =
        Map.of("principal", Kdc.BROKER, "keyTab", Kdc.shared().keytab(Kdc.USER).toString());
    assertThatThrownBy(() -> new KerberosService(options, "DEFAULT"))
        .hasMessageContaining(
            "carol.keytab can't be read, or has no key of kafka/localhost@CASTLE");
  }

  @Test
  void aTokenComesFromItsProviderOrFromAFile() throws IOException {
    logIn("OAUTHBEARER", Map.of());
    Path file = Files.writeString(folder.resolve("token"), TokenProvider.SHARED.token("erin"));
    Map<String, String> fromFile =
        Map.of("sasl.oauthbearer.token.endpoint.url", file.toUri().toString());
    logIn("OAUTHBEARER", fromFile);
    assertThat(broker.audit()).contains("LOGGED_IN User:dave login", "LOGGED_IN User:erin login");

    Files.writeString(file, TokenProvider.SHARED.token("erin") + "AA");
    assertThatThrownBy(() -> logIn("OAUTHBEARER", fromFile)).hasMessageContaining("invalid_token");
    Files.writeString(file, "root:secret");
    assertThatThrownBy(() -> logIn("OAUTHBEARER", fromFile))
        .hasMessageContaining("no JSON web token");
  }

  /** Together they send several times what all requests may hold. */
  @Test
  void aThousandHalfLoginsHoldUpNobody() throws IOException {
    byte[] half = ByteBuffer.allocate(30_000).putInt(500_000).array();
    List<Socket> strangers = new ArrayList<>();
    try {
      for (int i = 0; i < 1_000; i++) {
        strangers.add(
            new Socket("localhost", broker.at(Protocol.SASL_PLAINTEXT).address().getPort()));
        strangers.getLast().getOutputStream().write(half);
      }
      officialClientsWriteAndRead(Release.V4_4, Protocol.SASL_PLAINTEXT, "PLAIN");
    } finally {
      for (Socket stranger : strangers) {
        stranger.close();
      }
    }
  }
}
