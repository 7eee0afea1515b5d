package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests forms, the phone layout and the Chinese translation, behind an nginx that serves only the
 * console's path prefix.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PagesTest {
  private static final String SELECT_ALL = "\ue009a\ue000";
  private static final String TOPIC = "warehouse-movements";

  private final int consolePort = Ports.free();
  private final int proxyPort = Ports.free();
  private final String root = "http://localhost:" + proxyPort + "/some/prefix";
  private final List<String> putToConnect = new CopyOnWriteArrayList<>();
  private HttpServer connect;
  private BrokerProcess broker;
  private Process nginx;
  private Browser browser;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    assumeTrue(
        ConsoleTest.isInstalled(), "there is no browser (Debian: apt install chromium-driver)");
    startConnect();
    Files.writeString(folder.resolve("nginx.conf"), nginxConf());
    nginx =
        new ProcessBuilder("nginx", "-p", folder.toString(), "-c", "nginx.conf", "-e", "stderr")
            .inheritIO()
            .start();
    RegistryApi registry = new RegistryApi(Ports.free());
    broker =
        BrokerProcess.start(
            BrokerSettings.in(folder.resolve("broker"))
                .forGroups()
                .with("console.port", "" + consolePort)
                .with("schema.registry.port", "" + registry.port())
                .with(
                    "authorizer.class.name",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS;User:admin")
                .with("console.connect.url", "http://127.0.0.1:" + connect.getAddress().getPort()));
    broker.awaitOutput(Pattern.compile("See http://localhost:" + consolePort));
    ConsoleApi api = new ConsoleApi("http://localhost:" + consolePort);
    api.post("/api/topics", "{'name':'%s','partitions':1}".formatted(TOPIC));
    api.post("/api/topics/" + TOPIC + "/messages", "{'value':'first'}");
    String reset = "{'topic':'%s','to':'earliest','apply':true}".formatted(TOPIC);
    Eventually.holds(
        () -> api.post("/api/groups/stock%20keeper/offsets", reset).contains("after"), () -> reset);
    api.post("/api/password", "{'old':'','password':'wonderland'}");
    browser = Browser.start();
    browser.open(root + "/");
    browser.type("password", "wonderland");
    browser.click("Log in");
    browser.see("Message rate");
  }

  private String nginxConf() {
    return """
    daemon off; master_process off; pid nginx.pid;
    events {}
    http {
      access_log off;
      client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp;
      uwsgi_temp_path tmp; scgi_temp_path tmp;
      server {
        listen 127.0.0.1:%d;
        location /some/prefix/ {
          proxy_pass http://127.0.0.1:%d/;
          proxy_set_header Host $http_host;
          proxy_buffering off;
        }
        location / { return 404; }
      }
    }
    """
        .formatted(proxyPort, consolePort);
  }

  /** Starts a fake Connect worker that records PUT bodies. The Connect tests use a real worker. */
  private void startConnect() throws IOException {
    connect = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    connect.createContext(
        "/",
        exchange -> {
          if (exchange.getRequestMethod().equals("PUT")) {
            putToConnect.add(
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          }
          String json =
              exchange.getRequestURI().getPath().endsWith("/config")
                  ? "{'password':'s3cret','old':'1'}"
                  : "{'db':{'status':{'type':'sink','connector':{'state':'RUNNING'}}}}";
          exchange.sendResponseHeaders(200, 0);
          exchange
              .getResponseBody()
              .write(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    connect.start();
  }

  @BeforeEach
  void beWideAndEnglish() throws IOException {
    browser.run("localStorage.clear()");
    browser.resize(1280, 1000);
  }

  /** Also catches URLs outside the path prefix, for which nginx returns 404. */
  @AfterEach
  void nothingHasFailed() throws IOException {
    assertThat(browser.complaints()).isEmpty();
  }

  @AfterAll
  void stop() throws IOException {
    try (BrokerProcess _ = broker;
        Browser _ = browser) {
      if (nginx != null) {
        nginx.destroyForcibly();
        connect.stop(0);
      }
    }
  }

  @Test
  void linksStreamsAndDownloadsStayBelowThePrefix() throws IOException {
    browser.open(root + "/topics/" + TOPIC + "/partitions");
    browser.click("Messages");
    browser.search("first\n");
    browser.see("1 found");
    assertThat(browser.run("return location.href"))
        .isEqualTo(root + "/topics/" + TOPIC + "?text=first");
    assertThat(browser.run("return [...document.links].map(a => a.href).join('\\n')").lines())
        .contains(root + "/api/topics/" + TOPIC + "/export?text=first&skipUndecoded=true")
        .allMatch(link -> link.startsWith(root + "/"));
    browser.run("history.go(-2)");
    browser.see("Start offset");
  }

  @Test
  void aSchemaIsRegisteredAndGetsAnotherVersion() throws IOException {
    browser.open(root + "/schemas");
    browser.click("Register schema");
    browser.type("subject", "counts-value");
    browser.type("schema", "\"int\"");
    browser.click("Register");
    browser.see("Versions: 1");
    browser.click("Add version");
    browser.type("schema", "\"long\"");
    browser.click("Register");
    browser.await("//h2[starts-with(., 'Version 2')]");
  }

  @Test
  void anAclIsCreatedAndDeleted() throws IOException {
    browser.open(root + "/acls");
    browser.click("Create ACL");
    browser.type("principal", SELECT_ALL + "User:ann");
    browser.type("resourceName", "orders");
    browser.clickOn("//input[@name = 'READ']");
    browser.click("Create");
    browser.clickOn("//tr[td = 'User:ann'][td = 'READ'][td = 'orders']//button");
    browser.click("Delete");
    browser.see("No ACLs found");
  }

  @Test
  void aQuotaIsAddedEditedAndDeleted() throws IOException {
    browser.open(root + "/quotas");
    browser.click("Add quota");
    browser.type("user", "ann");
    browser.type("producer_byte_rate", "2000000");
    browser.click("Save");
    browser.click("Edit…");
    browser.type("request_percentage", "12.5");
    browser.click("Save");
    browser.await("//tr[td = '2.0 MB/s'][td = '12.5%']");
    browser.click("Delete…");
    browser.click("Delete");
    browser.see("No quotas found");
  }

  @Test
  void aConnectorKeepsItsSecretThroughAnEdit() throws IOException {
    browser.open(root + "/connectors");
    browser.click("Edit configuration…");
    browser.type("config", SELECT_ALL + "{\"password\": \"[hidden]\", \"n\": 9007199254740993}");
    browser.click("Save");
    browser.see("db updated");
    assertThat(putToConnect)
        .containsExactly("{\"n\":\"9007199254740993\",\"password\":\"s3cret\"}");
  }

  @Test
  void aNameStaysOnOneLineOnAPhone() throws IOException {
    browser.resize(390, 800);
    for (String page : List.of("/topics", "/groups/stock%20keeper")) {
      browser.open(root + page);
      browser.await("//td/a[. = '" + TOPIC + "']");
      assertThat(
              browser.run(
                  "return Math.max(...[...document.querySelectorAll('td a')].map(a => a.offsetHeight))"))
          .asInt()
          .isLessThan(30);
    }
  }

  @Test
  void chinesePagesHaveNoEnglishStatesOrUnits() throws IOException {
    browser.run("localStorage.setItem('barnabas.language', 'zh')");
    for (String page : List.of("/groups", "/connectors", "/quorum")) {
      browser.open(root + page);
      browser.await("//main//td");
      String text = browser.run("return document.querySelector('main table').innerText");
      assertThat(text.replaceAll("stock keeper|Leader", ""))
          .as(page)
          .doesNotContainPattern("[A-Za-z]");
    }
  }
}
