package io.barnabas.conformance.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.broker.BrokerProcess;
import io.barnabas.broker.console.ConsoleStart;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.console.Console;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.HostDefaults;
import io.barnabas.metadata.config.PropertiesText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Visits the console of a broker that {@code barnabas secure} has closed, over HTTPS. */
class RolesTest {
  private static final String PASSWORD = "wonderland";

  @TempDir static Path folder;
  private static BrokerProcess broker;
  private static Console console;
  private static HttpClient http;
  private static Visitor admin;
  private static JsonNode firstRoles;

  @BeforeAll
  static void start() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("server.properties"),
            "port=%d\nconsole.port=0\nconsole.tls=true\noffsets.topic.num.partitions=1\ntransaction.state.log.num.partitions=1\nshare.coordinator.state.topic.num.partitions=1\nconsole.connect.url=http://a:s3cret@localhost:%1$d\nlog.dirs=%2$s/data"
                .formatted(Ports.free(), folder));
    assertThat(
            Tools.ofBarnabas(
                    "io.barnabas.cli.front.BarnabasCommand",
                    List.of("secure", "--config", file.toString(), "localhost"))
                .exitCode())
        .isZero();
    BrokerConfig config =
        BrokerConfig.parse(read("server.properties"), new HostDefaults(1, "data"));
    broker = BrokerProcess.start(config);
    console = ConsoleStart.beside(broker.observed(), config).orElseThrow();
    http = HttpClient.newBuilder().sslContext(trusting(folder.resolve("security/ca.pem"))).build();
    admin = Visitor.logIn("admin", adminsPassword());
    firstRoles = new ObjectMapper().readTree(admin.does("GET /api/users").body()).get("roles");
    for (String topic : List.of("shop.orders", "wages")) {
      admin.does(
          "POST /api/topics {'name':'" + topic + "','partitions':1,'replicas':1,'settings':{}}");
      admin.does("POST /api/topics/" + topic + "/import {'value':{'text':'letter'}}");
    }
  }

  /** Tests edit the roles. */
  @AfterEach
  void restoreTheRoles() {
    firstRoles.forEachEntry(
        (role, rules) -> admin.does("POST /api/roles/%s %s".formatted(role, rules)));
  }

  @AfterAll
  static void stop() {
    http.shutdownNow();
    console.close();
    broker.stop();
  }

  private static Map<String, String> read(String file) throws IOException {
    return PropertiesText.parse(Files.readString(folder.resolve(file)), List.of());
  }

  private static String adminsPassword() throws IOException {
    return read("security/kcat.conf").get("sasl.password");
  }

  private static SSLContext trusting(Path authority) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry(
        "ca",
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(Files.readAllBytes(authority))));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  /** Sends lines of method, path and body, with headers as names and values in turn. */
  private record Visitor(List<String> headers) {
    static final Visitor STRANGER = new Visitor(List.of("Via", "elsewhere"));

    static Visitor logIn(String user, String password) {
      String cookie =
          STRANGER
              .does("POST /api/session {'user':'%s','password':'%s'}".formatted(user, password))
              .headers()
              .firstValue("Set-Cookie")
              .orElseThrow();
      assertThat(cookie).contains("; Secure");
      return new Visitor(List.of("Cookie", cookie.split(";", 2)[0]));
    }

    HttpRequest request(String line) {
      String[] parts = (line + " ").split(" ", 3);
      return HttpRequest.newBuilder(URI.create(console.url() + parts[1]))
          .headers(headers.toArray(String[]::new))
          .method(parts[0], HttpRequest.BodyPublishers.ofString(parts[2].replace('\'', '"')))
          .build();
    }

    HttpResponse<String> asks(String line) {
      return http.sendAsync(request(line), HttpResponse.BodyHandlers.ofString()).join();
    }

    HttpResponse<String> does(String line) {
      HttpResponse<String> answer = asks(line);
      assertThat(answer.statusCode()).as("%s: %s", line, answer.body()).isLessThan(300);
      return answer;
    }

    void isRefused(String lines) {
      lines
          .lines()
          .forEach(line -> assertThat(asks(line).body()).as(line).contains("lacks the permission"));
    }
  }

  private static Visitor newUser(String name, String role) {
    admin.does("POST /api/users/%s {'role':'%s','password':'%s'}".formatted(name, role, PASSWORD));
    return Visitor.logIn(name, PASSWORD);
  }

  private static Admin client(String user, String password) throws IOException {
    return Admin.create(settingsOf(user, password, Map.of()));
  }

  private static Map<String, Object> settingsOf(
      String user, String password, Map<String, String> more) throws IOException {
    Map<String, Object> settings = new HashMap<>(read("security/client.properties"));
    settings.putAll(more);
    settings.put("bootstrap.servers", "localhost:" + broker.addresses().getFirst().getPort());
    settings.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
            .formatted(user, password));
    return settings;
  }

  @Test
  void brokerSettingsAreShownWithoutSecretsAndChangedWithAnAuditLine() throws IOException {
    String path =
        "/api/brokers/"
            + admin.does("GET /api/brokers").body().replaceAll(".*\"self\":(\\d+).*", "$1")
            + "/settings";
    admin.does(
        "POST " + path + " {'values':{'log.retention.ms':'987654321'},'isClusterWide':true}");
    Eventually.holds(
        () ->
            admin.does("GET " + path).body().contains("\"987654321\",\"source\":\"DYNAMIC_DEFAULT"),
        () -> path);
    assertThat(admin.does("GET " + path).body())
        .contains(
            "\"name\":\"console.connect.url\",\"value\":null,\"source\":\"STATIC_BROKER_CONFIG\",\"isSecret\":true")
        .doesNotContain(adminsPassword(), "s3cret", "PRIVATE KEY");
    assertThat(admin.does("GET /api/audit").body())
        .contains("set log.retention.ms of all brokers")
        .doesNotContain("987654321");
  }

  @Test
  void aclsAreListedAndSearched() {
    admin.does("POST /api/users/listed {'role':'GUEST','password':'%s'}".formatted(PASSWORD));
    assertThat(admin.does("GET /api/acls?search=user:listed").body())
        .contains("\"total\":5")
        .doesNotContain("\"principal\":\"Role:");
    assertThat(admin.does("GET /api/acls?format=csv").body())
        .contains("\"User:listed\",\"ALLOW\",\"DESCRIBE\",\"TOPIC\",\"LITERAL\",\"*\",\"*\"");
  }

  @Test
  void queuesAreShownAndResentByPermission() throws Exception {
    try (Admin client = client("admin", adminsPassword())) {
      client
          .alterShareGroupOffsets("payday", Map.of(new TopicPartition("wages", 0), 0L))
          .all()
          .get();
    }
    Visitor guest = newUser("quinn", "GUEST");
    String resend = "POST /api/queues/payday/resend {'from':'shop.orders','to':['wages']}";

    assertThat(guest.does("GET /api/queues").body()).contains("payday", "wages");
    guest.isRefused(resend);
    assertThat(admin.asks(resend).body()).contains("is not the dead-letter topic");
  }

  @Test
  void openTransactionsAreShownToThoseWhoMayDescribeThem() throws IOException {
    Visitor guest = newUser("tess", "GUEST");
    try (var producer =
        new KafkaProducer<>(
            settingsOf("admin", adminsPassword(), Map.of("transactional.id", "payroll")),
            new StringSerializer(),
            new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      admin.does("POST /api/topics {'name':'pay','partitions':1}");
      producer.send(new ProducerRecord<>("pay", "slip"));
      producer.flush();
      assertThat(admin.does("GET /api/transactions").body()).contains("payroll");
      assertThat(guest.does("GET /api/transactions").body()).doesNotContain("payroll");
      producer.abortTransaction();
    }
  }

  @Test
  void aGuestLooksButNeitherReadsNorChanges() {
    Visitor guest = newUser("gus", "GUEST");
    admin.does("POST /api/alerts/channels {'kind':'SLACK','url':'http://localhost/hook'}");
    assertThat(guest.does("GET /api/topics").body()).contains("shop.orders");
    assertThat(guest.does("GET /api/alerts").body()).doesNotContain("hook");
    guest.isRefused(
        """
    GET /api/topics/wages/messages
    GET /api/topics/wages/messages/0/0
    GET /api/topics/wages/messages/0/0/value
    GET /api/topics/wages/search
    GET /api/topics/wages/live
    GET /api/topics/wages/export
    GET /api/sql?query=select+*+from+wages
    POST /api/topics {'name':'mine'}
    POST /api/topics/wages/messages
    POST /api/topics/wages/messages/0/0/resend {}
    POST /api/topics/wages/import
    POST /api/topics/wages/settings
    POST /api/topics/wages/partitions
    POST /api/topics/wages/schema
    POST /api/topics/wages/empty
    DELETE /api/topics/wages
    POST /api/groups/g/offsets {'topic':'wages'}
    DELETE /api/groups/g
    POST /api/alerts/channels
    GET /api/topics/wages/export?format=csv
    GET /api/sql?format=csv&query=select+*+from+wages
    GET /api/brokers/1/settings
    POST /api/brokers/1/settings {'values':{'log.retention.ms':'1'}}
    GET /api/acls
    POST /api/reassignments/wages/0 {'replicas':[1]}
    DELETE /api/reassignments/wages/0
    GET /api/connectors
    POST /api/connectors/a/restart
    POST /api/connectors/a/tasks/0/restart
    GET /api/audit
    POST /api/users/gus {'role':'ADMINISTRATOR'}
    POST /api/roles/GUEST
    """);
    assertThat(guest.asks("POST /api/password {'old':'','password':'my own now'}").body())
        .contains("by an administrator");
    assertThat(admin.does("GET /api/audit").body())
        .contains("DELETE TOPIC wages (the web console)");
  }

  @Test
  void aDeveloperCanNeitherCreateNorWriteTheSchemaRegistrysTopic() throws Exception {
    String create =
        "POST /api/topics {'name':'_schemas','partitions':1,'replicas':1,'settings':{}}";
    String write = "POST /api/topics/_schemas/import {'value':{'text':'forged'}}";
    Visitor developer = newUser("dora", "DEVELOPER");
    developer.isRefused(create);
    admin.does(create);
    developer.isRefused(write);
    try (var producer =
        new KafkaProducer<>(
            settingsOf("dora", PASSWORD, Map.of()),
            new StringSerializer(),
            new StringSerializer())) {
      assertThatThrownBy(() -> producer.send(new ProducerRecord<>("_schemas", "forged")).get())
          .hasCauseInstanceOf(TopicAuthorizationException.class);
    }

    admin.does("POST /api/users/dora {'role':'ADMINISTRATOR'}");
    developer.does(write);
    admin.does("POST /api/users/dora {'role':'DEVELOPER'}");
    developer.isRefused(write);
    admin.does("DELETE /api/users/dora");
    assertThat(admin.does("GET /api/users").body()).doesNotContain("dora");
  }

  @Test
  void anEditedRoleCountsAtOnceInTheConsoleAndForClients() throws Exception {
    Visitor developer = newUser("dev", "DEVELOPER");
    assertThat(developer.does("GET /api/topics/wages/messages").body()).contains("letter");
    admin.does(
        "POST /api/roles/DEVELOPER [{'operation':'DESCRIBE','type':'CLUSTER','name':'kafka-cluster'},"
            + "{'operation':'READ','type':'TOPIC','name':'shop.','prefixed':true},"
            + "{'operation':'WRITE','type':'TOPIC','name':'shop.','prefixed':true}]");
    for (String list :
        List.of("GET /api/topics", "GET /api/topics?format=csv", "GET /api/overview")) {
      assertThat(developer.does(list).body()).doesNotContain("wages");
    }
    developer.does("POST /api/topics/shop.orders/messages/0/0/copy 'shop.orders'");
    developer.isRefused("POST /api/topics/shop.orders/messages/0/0/copy 'wages'");
    developer.isRefused("POST /api/topics/wages/messages/0/0/copy 'shop.orders'");
    assertThat(developer.asks("POST /api/topics/shop.new/messages {}").statusCode()).isEqualTo(422);
    CompletableFuture<HttpResponse<Stream<String>>> live =
        http.sendAsync(
            developer.request("GET /api/topics/shop.orders/live"),
            HttpResponse.BodyHandlers.ofLines());
    Stream<String> events = live.join().body();
    try (Admin client = client("dev", PASSWORD)) {
      assertThat(client.listTopics().names().get()).containsExactly("shop.orders");
      admin.does("POST /api/users/dev {'role':null}");
      assertThat(client.listTopics().names().get()).isEmpty();
    }
    developer.isRefused("GET /api/overview");
    assertThat(events).anyMatch(line -> line.contains("any more"));
  }

  @Test
  void aSessionEndsWithItsUser() {
    Visitor second = newUser("ada", "ADMINISTRATOR");
    second.does("GET /api/users");
    admin.does("DELETE /api/users/ada");
    assertThat(second.asks("GET /api/users").statusCode()).isEqualTo(401);
    assertThat(admin.does("GET /api/users").body()).doesNotContain("ada");
  }

  @Test
  @Timeout(120)
  void aLiveViewEndsWhenAClientDeletesItsUser() throws Exception {
    Stream<String> events =
        http.send(
                newUser("liv", "ADMINISTRATOR").request("GET /api/topics/wages/live"),
                HttpResponse.BodyHandlers.ofLines())
            .body();
    try (Admin client = client("admin", adminsPassword())) {
      for (var held :
          client.describeUserScramCredentials().description("liv").get().credentialInfos()) {
        client
            .alterUserScramCredentials(
                List.of(new UserScramCredentialDeletion("liv", held.mechanism())))
            .all()
            .get();
      }
    }
    assertThat(events).anyMatch(line -> line.contains("the session has ended"));
  }

  @Test
  void metricsNameOnlyWhatTheirReaderMayDescribe() throws Exception {
    Visitor session = newUser("mia", "ADMINISTRATOR");
    try (Admin client = client("admin", adminsPassword())) {
      client
          .createAcls(
              List.of(
                  new AclBinding(
                      new ResourcePattern(ResourceType.TOPIC, "wages", PatternType.LITERAL),
                      new AccessControlEntry(
                          "User:mia", "*", AclOperation.ALL, AclPermissionType.DENY))))
          .all()
          .get();
    }
    String basic =
        "Basic " + Base64.getEncoder().encodeToString(("mia:" + PASSWORD).getBytes(UTF_8));
    for (Visitor reader : List.of(session, new Visitor(List.of("Authorization", basic)))) {
      assertThat(reader.does("GET /metrics").body())
          .contains("shop.orders")
          .doesNotContain("wages");
    }
    assertThat(admin.does("GET /metrics").body()).contains("wages");
  }

  @Test
  void probesNeedNoLogin() {
    assertThat(Visitor.STRANGER.does("GET /health").body()).isEqualTo("ok\n");
    assertThat(Visitor.STRANGER.does("GET /ready").body()).isEqualTo("ok\n");
  }

  @Test
  void otherMachinesNeedAPasswordForTheMetrics() {
    newUser("prometheus", "GUEST");
    assertThat(Visitor.STRANGER.asks("GET /metrics").statusCode()).isEqualTo(401);
    for (String password : List.of(PASSWORD, "guess", "")) {
      String basic =
          "Basic " + Base64.getEncoder().encodeToString(("prometheus:" + password).getBytes(UTF_8));
      assertThat(
              new Visitor(List.of("Via", "elsewhere", "Authorization", basic))
                  .asks("GET /metrics")
                  .body())
          .contains(password.equals(PASSWORD) ? "kafka_" : "is wrong");
    }
  }

  @Test
  void passwordsAreShownNowhere() throws Exception {
    newUser("pat", "GUEST");
    for (String page : List.of("users", "audit", "brokers")) {
      assertThat(admin.does("GET /api/" + page).body()).doesNotContain(PASSWORD, adminsPassword());
    }
    try (Admin client = client("admin", adminsPassword())) {
      ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, "1");
      assertThat(
              client.describeConfigs(List.of(node)).all().get().get(node).entries().stream()
                  .map(entry -> entry.value())
                  .toList()
                  .toString())
          .contains("broker.pem")
          .doesNotContain(adminsPassword());
    }
  }

  /** Leaves pictures in {@code target}. */
  @Tag("long")
  @Test
  void rolesAreGivenAndEditedInThePage() throws IOException {
    try (Browser browser = Browser.start()) {
      browser.open(console.url());
      browser.type("password", adminsPassword());
      browser.click("Log in");
      browser.click("Users");
      browser.click("Add a user");
      browser.type("name", "frieda");
      browser.type("password", PASSWORD);
      browser.click("Save");
      browser.see("frieda");
      Visitor frieda = Visitor.logIn("frieda", PASSWORD);
      frieda.isRefused("GET /api/topics/shop.orders/messages");

      browser.clickOn("//button[@name = 'GUEST']");
      browser.type("TOPIC", "\ue003shop.*"); // a backspace first
      browser.clickOn("//input[@name = 'TOPIC READ']");
      Files.write(Path.of("target", "role.png"), browser.screenshot());
      browser.click("Save");
      browser.see("describe, describe configs, read");
      Files.write(Path.of("target", "users.png"), browser.screenshot());
      frieda.does("GET /api/topics/shop.orders/messages");

      Visitor developer = newUser("dana", "DEVELOPER");
      browser.see("denied: create, write");
      browser.clickOn("//button[@name = 'DEVELOPER']");
      browser.click("Add a rule");
      browser.clickOn("(//input[@name = 'TOPIC denies'])[last()]");
      browser.clickOn("(//input[@name = 'TOPIC READ'])[last()]");
      Files.write(Path.of("target", "denial.png"), browser.screenshot());
      browser.click("Save");
      browser.see("denied: read");
      browser.see("denied: create, write");
      developer.isRefused("GET /api/topics/shop.orders/messages");
      assertThat(browser.complaints()).isEmpty();
    }
  }
}
