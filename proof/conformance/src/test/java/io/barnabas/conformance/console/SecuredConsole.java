package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.broker.BrokerProcess;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.PropertiesText;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.console.Console;
import io.barnabas.console.Probes;
import io.barnabas.server.console.ConsoleStart;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Base class that provides HTTPS access to the console of a broker set up with {@code barnabas
 * secure}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SecuredConsole {
  static final String PASSWORD = "wonderland";

  final Visitor stranger = new Visitor(List.of("Via", "elsewhere"));
  private Path folder;
  private BrokerProcess broker;
  Console console;
  HttpClient http;
  Visitor admin;
  private JsonNode firstRoles;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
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
        BrokerConfig.parse(read("server.properties"), new HostDefaults(3, "data"));
    broker = BrokerProcess.start(config);
    console =
        ConsoleStart.beside(
                new Probes(broker.observed(), Optional::empty), config, Optional.empty())
            .orElseThrow();
    http = HttpClient.newBuilder().sslContext(trusting(folder.resolve("security/ca.pem"))).build();
    admin = logIn("admin", adminsPassword());
    firstRoles = new ObjectMapper().readTree(admin.does("GET /api/users").body()).get("roles");
    for (String topic : List.of("shop.orders", "wages")) {
      admin.does(
          "POST /api/topics {'name':'" + topic + "','partitions':1,'replicas':1,'settings':{}}");
      admin.does("POST /api/topics/" + topic + "/import {'value':{'text':'letter'}}");
    }
  }

  /** Undoes a test's changes to the roles. */
  @AfterEach
  void restoreTheRoles() {
    firstRoles.forEachEntry(
        (role, rules) -> admin.does("POST /api/roles/%s %s".formatted(role, rules)));
  }

  @AfterAll
  void stop() {
    http.shutdownNow();
    console.close();
    broker.stop();
  }

  private Map<String, String> read(String file) throws IOException {
    return PropertiesText.parse(Files.readString(folder.resolve(file)), List.of());
  }

  Path securityFolder() {
    return folder.resolve("security");
  }

  Path dataFolder() {
    return folder.resolve("data");
  }

  String adminsPassword() throws IOException {
    return read("security/kcat.conf").get("sasl.password");
  }

  static SSLContext trusting(Path authority) throws Exception {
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

  /** Sends requests written as "METHOD path body". The header list alternates names and values. */
  final class Visitor {
    private final List<String> headers;

    Visitor(List<String> headers) {
      this.headers = headers;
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

  Visitor logIn(String user, String password) {
    String cookie =
        stranger
            .does("POST /api/session {'user':'%s','password':'%s'}".formatted(user, password))
            .headers()
            .firstValue("Set-Cookie")
            .orElseThrow();
    assertThat(cookie).contains("; Secure");
    return new Visitor(List.of("Cookie", cookie.split(";", 2)[0]));
  }

  Visitor newUser(String name, String role) {
    admin.does("POST /api/users/%s {'role':'%s','password':'%s'}".formatted(name, role, PASSWORD));
    return logIn(name, PASSWORD);
  }

  Admin client(String user, String password) throws IOException {
    return Admin.create(settingsOf(user, password, Map.of()));
  }

  Map<String, Object> settingsOf(String user, String password, Map<String, String> more)
      throws IOException {
    Map<String, Object> settings = new HashMap<>(read("security/client.properties"));
    settings.putAll(more);
    settings.put("bootstrap.servers", "localhost:" + broker.addresses().getFirst().getPort());
    settings.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
            .formatted(user, password));
    return settings;
  }

  /** Adds an ACL for all operations on a topic. */
  void addAcl(String user, String host, AclPermissionType type, String topic) throws Exception {
    try (Admin client = client("admin", adminsPassword())) {
      client
          .createAcls(
              List.of(
                  new AclBinding(
                      new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                      new AccessControlEntry("User:" + user, host, AclOperation.ALL, type))))
          .all()
          .get();
    }
  }
}
