package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.DoubleSerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Base class that provides a browser and a broker with users, ACLs and a schema registry. Tests
 * verify the pages' effects with Kafka clients, which are super users.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BrowsedBroker {
  /** Markup in a name must stay text. */
  static final String MARKUP = "<img src=x onerror=alert(1)>";

  final int connectPort = Ports.free();
  final RegistryApi registry = new RegistryApi(Ports.free());
  final int proxyPort = Ports.free();
  private final int consolePort = Ports.free();
  BrokerProcess broker;
  Admin admin;
  Browser browser;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    assumeTrue(
        ConsoleTest.isInstalled(), "there is no browser (Debian: apt install chromium-driver)");
    BrokerSettings settings = BrokerSettings.in(folder).forGroups();
    broker =
        BrokerProcess.start(
            settings
                .with(
                    "listeners",
                    settings.configs().get("listeners")
                        + ",SASL_PLAINTEXT://127.0.0.1:"
                        + Ports.free())
                .with("sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .with(
                    "authorizer.class.name",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS;User:root")
                .with("transaction.state.log.num.partitions", "1")
                .with("share.coordinator.state.topic.num.partitions", "1")
                .with("http.listener.name", "PLAINTEXT")
                .with("http.port", "" + proxyPort)
                .with("num.network.threads", "4")
                .with("console.port", "" + consolePort)
                .with("schema.registry.port", "" + registry.port())
                .with("console.connect.url", "http://127.0.0.1:" + connectPort));
    broker.awaitOutput(Pattern.compile("See http://localhost:" + consolePort));
    admin = Admin.create(client(Map.of()));
    browser = Browser.start();
  }

  @AfterAll
  void stop() throws IOException {
    try (BrokerProcess _ = broker;
        Admin _ = admin;
        Browser last = browser) {
      assertThat(last == null ? List.<String>of() : last.complaints())
          .allMatch(it -> it.contains("/api/"));
    }
  }

  Map<String, Object> client(Map<String, ?> more) {
    Map<String, Object> settings = new HashMap<>(more);
    settings.put("bootstrap.servers", broker.broker().bootstrapServers());
    return settings;
  }

  void open(String path) throws IOException {
    browser.open("http://localhost:" + consolePort + path);
  }

  /** Logs in as a user who may describe the cluster, and has these ACLs. */
  void logIn(String user, String... acls) throws Exception {
    admin
        .alterUserScramCredentials(
            List.of(
                new UserScramCredentialUpsertion(
                    user,
                    new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096),
                    "wonderland")))
        .all()
        .get();
    allow(user, "DESCRIBE CLUSTER kafka-cluster");
    allow(user, acls);
    open("/quorum");
    assertThat(
            call("POST", "/api/session", "{'user':'%s','password':'wonderland'}".formatted(user)))
        .isEmpty();
  }

  /** Each ACL is an operation, a resource type and a name. */
  void allow(String user, String... acls) throws Exception {
    for (String acl : acls) {
      String[] parts = acl.split(" ", 3);
      admin
          .createAcls(
              List.of(
                  new AclBinding(
                      new ResourcePattern(
                          ResourceType.valueOf(parts[1]), parts[2], PatternType.LITERAL),
                      new AccessControlEntry(
                          "User:" + user,
                          "*",
                          AclOperation.valueOf(parts[0]),
                          AclPermissionType.ALLOW))))
          .all()
          .get();
    }
  }

  /**
   * Submits the dialog without the ACL and expects a denial, then grants the ACL and submits again.
   */
  void submitNeeding(String button, String user, String acl) throws Exception {
    browser.confirm(button);
    browser.see(user + " lacks the permission " + acl);
    allow(user, acl);
    browser.submit(button);
  }

  /** Calls the API in the browser's session. The body is written with single quotes. */
  String call(String method, String path, String body) throws IOException {
    return browser.run(
        "return fetch(`%s`, {method: '%s', body: `%s` || null}).then(it => it.text())"
            .formatted(path, method, body.replace('\'', '"')));
  }

  void assertAudited(String user, String... changes) throws Exception {
    logIn("root");
    open("/audit?kind=CHANGED&search=User:" + user);
    for (String change : changes) {
      browser.await(
          "//tr[td[starts-with(., '%s')]][td[starts-with(., '%s')]]".formatted(user, change));
    }
  }

  /** Creates a topic in which record N has the key N (a long) and the value N / 2 (a double). */
  void fill(String topic, int partitions, int messages) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
    try (var producer =
        new KafkaProducer<>(client(Map.of()), new LongSerializer(), new DoubleSerializer())) {
      for (long n = 0; n < messages; n++) {
        var _ = producer.send(new ProducerRecord<>(topic, n, n / 2.0));
      }
    }
  }

  void commit(String group, String topic, long offset) throws Exception {
    admin
        .alterConsumerGroupOffsets(
            group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
        .all()
        .get();
  }
}
