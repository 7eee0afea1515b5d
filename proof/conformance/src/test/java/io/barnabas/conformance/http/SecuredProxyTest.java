package io.barnabas.conformance.http;

import static io.barnabas.conformance.http.ProxyClient.quoted;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.http.ProxyClient.Events;
import io.barnabas.conformance.http.ProxyClient.Reply;
import io.barnabas.conformance.security.TokenProvider;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The HTTP proxy authenticates users as the broker's SASL listener does. The schema registry
 * authenticates them as the mutual TLS listener does. Clients of the plaintext listener are super
 * users.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SecuredProxyTest {
  private static final ScramMechanism SCRAM = ScramMechanism.SCRAM_SHA_256;

  private final ProxyClient proxy = new ProxyClient(Ports.free());
  private final int registryPort = Ports.free();
  private final int saslPort = Ports.free();
  private Path folder;
  private BrokerProcess broker;
  private Admin admin;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    issue("ca", Map.of("broker", "CN=broker", "carol", "CN=carol,O=Castle"));
    issue("other-ca", Map.of("stranger", "CN=carol,O=Castle"));
    BrokerSettings open = BrokerSettings.in(folder).withLogFiles();
    for (var setting : TokenProvider.SHARED.brokerSettings().entrySet()) {
      open = open.with(setting.getKey(), setting.getValue());
    }
    broker =
        BrokerProcess.start(
            open.with(
                    "listeners",
                    "%s,SASL_PLAINTEXT://127.0.0.1:%d,SSL://127.0.0.1:%d"
                        .formatted(open.configs().get("listeners"), saslPort, Ports.free()))
                .with("sasl.enabled.mechanisms", "SCRAM-SHA-256,OAUTHBEARER")
                .with("ssl.keystore.type", "PEM")
                .with("ssl.keystore.location", folder.resolve("broker.pem").toString())
                .with("ssl.truststore.type", "PEM")
                .with("ssl.truststore.location", folder.resolve("ca.pem").toString())
                .with("ssl.client.auth", "required")
                .with("ssl.principal.mapping.rules", "RULE:^CN=([a-z]+),.*$/$1/")
                .with(
                    "authorizer.class.name",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS")
                // A long quota window, so that a test's usage still counts after a stall.
                .with("quota.window.size.seconds", "30")
                .with("http.port", "" + proxy.port())
                .with("schema.registry.port", "" + registryPort)
                .with("schema.registry.listener.name", "SSL"));
    broker.awaitReady();
    admin = Admin.create(Map.of("bootstrap.servers", broker.broker().bootstrapServers()));
  }

  private void issue(String name, Map<String, String> subjects) throws Exception {
    Instant yesterday = Instant.now().minus(Duration.ofDays(1));
    Authority authority = Authority.create("CN=" + name, yesterday, Duration.ofDays(2));
    Files.writeString(folder.resolve(name + ".pem"), authority.identity().certificatePem());
    for (var subject : subjects.entrySet()) {
      Identity identity =
          authority.issue(subject.getValue(), List.of("localhost"), yesterday, Duration.ofDays(2));
      Files.writeString(
          folder.resolve(subject.getKey() + ".pem"), identity.keyPem() + identity.certificatePem());
    }
  }

  @AfterAll
  void stop() throws IOException {
    admin.close();
    broker.close();
  }

  /** Creates a user, and a topic with the same name. */
  private ProxyClient user(String name, AclOperation... operations) throws Exception {
    setPassword(name, "secret");
    admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
    for (AclOperation operation : operations) {
      acl(name, operation, name, AclPermissionType.ALLOW);
    }
    return proxy.as(name, "secret");
  }

  private void setPassword(String user, String password) throws Exception {
    admin
        .alterUserScramCredentials(
            List.of(
                new UserScramCredentialUpsertion(
                    user, new ScramCredentialInfo(SCRAM, 4096), password)))
        .all()
        .get();
  }

  private void acl(String user, AclOperation operation, String topic, AclPermissionType type)
      throws Exception {
    admin
        .createAcls(
            List.of(
                new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                    new AccessControlEntry("User:" + user, "*", operation, type))))
        .all()
        .get();
  }

  private void quota(String user, String name) throws Exception {
    admin
        .alterClientQuotas(
            List.of(
                new ClientQuotaAlteration(
                    new ClientQuotaEntity(Map.of("user", user)),
                    List.of(new ClientQuotaAlteration.Op(name, 10.0)))))
        .all()
        .get();
  }

  private void awaitAudit(String line) {
    Eventually.holds(() -> audit().contains(line), this::audit);
  }

  private String audit() {
    try {
      return Files.readString(folder.resolve("logs/audit.log"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void loopbackNeedsAPasswordAndEachOperationItsAcl() throws Exception {
    ProxyClient ann = user("ann", WRITE);
    assertThat(proxy.produce("ann", 1).code()).isEqualTo(40101);
    assertThat(proxy.as("ann", "wrong").produce("ann", 1).code()).isEqualTo(40101);
    ann.produce("ann", 1).written();
    assertThat(
            List.of(
                ann.read("ann", 0, ""),
                ann.get("/topics/ann/stream"),
                ann.produce("_schemas", 1),
                ann.read("absent", 0, "")))
        .extracting(Reply::code)
        .containsOnly(40301);
    acl("ann", DESCRIBE, "ann", AclPermissionType.DENY);
    assertThat(ann.produce("ann", 1).code()).isEqualTo(40301);

    awaitAudit("NOT_LOGGED_IN User:ann from 127.0.0.1: wrong user name or password (HTTP proxy)");
    awaitAudit("REFUSED User:ann from 127.0.0.1: READ TOPIC ann (HTTP proxy)");
  }

  @Test
  void aSignedTokenNamesTheUser() throws Exception {
    user("joe", WRITE);
    String token = TokenProvider.SHARED.token("joe");
    bearer(token).produce("joe", 1).written();
    assertThat(bearer(token).read("joe", 0, "").message()).startsWith("User:joe is not authorized");

    String[] parts = token.split("\\.", -1);
    String superUser = TokenProvider.SHARED.token("ANONYMOUS").split("\\.", -1)[1];
    String unsigned =
        Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString("{\"alg\":\"none\"}".getBytes(UTF_8));
    assertThat(
            List.of(
                TokenProvider.SHARED.token("joe", Instant.now().minus(Duration.ofHours(1))),
                parts[0] + "." + superUser + "." + parts[2],
                unsigned + "." + parts[1] + ".",
                "secret",
                ".."))
        .extracting(it -> bearer(it).produce("joe", 1).code())
        .containsOnly(40101);
  }

  private ProxyClient bearer(String token) {
    return proxy.with("Authorization", "Bearer " + token);
  }

  @Test
  void theCoordinatorsTopicsTakeNoRecordsEvenWithAnAcl() throws Exception {
    ProxyClient kim = user("kim");
    for (String topic : List.of("__consumer_offsets", "__cluster_metadata")) {
      acl("kim", AclOperation.ALL, topic, AclPermissionType.ALLOW);
    }
    var refused = kim.produce("__consumer_offsets", "json", "{'records':[{'key':1}]}");
    assertThat(refused.status()).isEqualTo(422);
    assertThat(refused.json().at("/offsets/0/error_code").asInt()).isEqualTo(1);
    assertThat(kim.read("__cluster_metadata", 0, "").code()).isEqualTo(40401);
    assertThat(kim.produce("__cluster_metadata", 1).code()).isEqualTo(40401);
  }

  @Test
  void aTopicIsCreatedOnlyForWhoMayCreateIt() throws Exception {
    ProxyClient bob = user("bob");
    acl("bob", WRITE, "new", AclPermissionType.ALLOW);
    assertThat(bob.produce("new", 1).message()).contains("CREATE TOPIC new");
    assertThat(admin.listTopics().names().get()).doesNotContain("new");
    acl("bob", CREATE, "new", AclPermissionType.ALLOW);
    admin.createTopics(List.of(new NewTopic("twin.a", 1, (short) 1))).all().get();
    acl("bob", WRITE, "twin_a", AclPermissionType.ALLOW);
    acl("bob", CREATE, "twin_a", AclPermissionType.ALLOW);
    assertThat(bob.produce("twin_a", 1).message()).contains("collides");
    bob.produce("new", 1).written();
    awaitAudit("CHANGED User:bob from 127.0.0.1: CREATE TOPIC new");
    assertThat(audit()).doesNotContain("CREATE TOPIC twin_a");
  }

  @Test
  void aStreamEndsWithThePasswordTheUserOrThePermission() throws Exception {
    ProxyClient dora = user("dora", READ);
    try (Events events = dora.stream("dora", "")) {
      setPassword("dora", "second");
      assertThat(events.next("end").data().path("error_code").asInt()).isEqualTo(40101);
    }
    assertThat(dora.read("dora", 0, "").code()).isEqualTo(40101);
    try (Events events = proxy.as("dora", "second").stream("dora", "")) {
      admin
          .alterUserScramCredentials(List.of(new UserScramCredentialDeletion("dora", SCRAM)))
          .all()
          .get();
      assertThat(events.next("end").data().path("error_code").asInt()).isEqualTo(40101);
    }
    try (Events events = user("emil", READ).stream("emil", "")) {
      acl("emil", READ, "emil", AclPermissionType.DENY);
      assertThat(events.next("end").data().path("error_code").asInt()).isEqualTo(40301);
    }
  }

  @Test
  void aSchemaOfAnotherTopicStaysHidden() throws Exception {
    int id =
        user("fay", WRITE)
            .produce(
                "fay", "avro", "{'value_schema':" + quoted("'long'") + ",'records':[{'value':1}]}")
            .written()
            .json()
            .path("value_schema_id")
            .asInt();
    ProxyClient gus = user("gus", READ, WRITE);
    assertThat(
            gus.produce("gus", "avro", "{'value_schema_id':" + id + ",'records':[{'value':1}]}")
                .code())
        .isEqualTo(40403);
    String framed = Base64.getEncoder().encodeToString(new byte[] {0, 0, 0, 0, (byte) id, 2});
    gus.produce("gus", "binary", "{'records':[{'value':'" + framed + "'}]}").written();
    assertThat(gus.read("gus", 0, "format=schema").json().at("/records/0").has("value_error"))
        .isTrue();
    acl("gus", DESCRIBE, "fay", AclPermissionType.ALLOW);
    assertThat(gus.read("gus", 0, "format=schema").json().at("/records/0/value").asInt())
        .isEqualTo(1);
  }

  @Test
  void byteRatesHoldOverHttp() throws Exception {
    ProxyClient hal = user("hal", READ, WRITE);
    quota("hal", "producer_byte_rate");
    quota("hal", "consumer_byte_rate");
    hal.produce("hal", "'" + "x".repeat(50_000) + "'").written();
    Reply refused = hal.produce("hal", 1);
    assertThat(refused.message()).contains("producer_byte_rate");
    assertThat(refused.status()).isEqualTo(429);
    assertThat(Integer.parseInt(refused.retryAfter())).isPositive();
    assertThat(hal.read("hal", 0, "").json().path("records")).hasSize(1);
    assertThat(hal.read("hal", 0, "").message()).contains("consumer_byte_rate");
    try (Events events = hal.stream("hal", "offset=earliest")) {
      assertThat(List.of(events.lines().readLine(), events.lines().readLine()))
          .contains(": heartbeat");
    }
  }

  @Test
  void aUserHasOneQuotaForBothProtocols() throws Exception {
    ProxyClient ida = user("ida", WRITE);
    quota("ida", "producer_byte_rate");
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers", "127.0.0.1:" + saslPort,
            "security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "SCRAM-SHA-256",
            "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=ida password=secret;");
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>("ida", "x".repeat(50_000))).get();
    }
    assertThat(ida.produce("ida", 1).code()).isEqualTo(42902);
  }

  @Test
  void aClientCertificateNamesTheUser() throws Exception {
    assertThat(curl().exitCode()).isNotZero();
    assertThat(curl("--cert", folder + "/stranger.pem").exitCode()).isNotZero();
    assertThat(curl("--cert", folder + "/carol.pem").output()).contains("40301", "User:carol ");
    acl("carol", DESCRIBE, "letters", AclPermissionType.ALLOW);
    assertThat(curl("--cert", folder + "/carol.pem").output()).contains("40401");
  }

  private Command curl(String... options) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("curl", "-s", "--noproxy", "*", "--cacert", folder + "/ca.pem"));
    command.addAll(List.of(options));
    command.add("https://localhost:" + registryPort + "/subjects/letters-value/versions");
    return Command.run("", command);
  }
}
