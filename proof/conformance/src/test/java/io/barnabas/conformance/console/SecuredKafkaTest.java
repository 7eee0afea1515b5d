package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.console.Console;
import io.barnabas.console.ConsoleConfig;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.http.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A console without a broker shows an Apache Kafka that has logins, ACLs and open resources. */
@Tag("long")
@Timeout(400)
class SecuredKafkaTest {
  private static final String LOGIN =
      "security.protocol=SASL_PLAINTEXT\\nsasl.mechanism=PLAIN\\nsasl.jaas.config=PlainLoginModule required username=console password=secret;";

  @TempDir Path folder;
  private final int securedPort = Ports.free();

  private Console startConsole() throws IOException {
    return Console.startAlone(
        new ConsoleConfig(
            "localhost",
            0,
            false,
            List.of(Files.createDirectories(folder.resolve("console"))),
            "",
            folder,
            Optional.empty(),
            HistoryAddress.Login.NONE,
            List.of(),
            Map.of(),
            Map.of()),
        Site.DIRECT,
        List.of());
  }

  private BrokerProcess startKafka() throws IOException {
    BrokerSettings settings = BrokerSettings.in(folder.resolve("kafka"));
    return KafkaServer.V4_4.start(
        settings
            .with(
                "listeners",
                settings.configs().get("listeners") + ",SASL_PLAINTEXT://127.0.0.1:" + securedPort)
            .with("listener.security.protocol.map", "SASL_PLAINTEXT:SASL_PLAINTEXT")
            .with("sasl.enabled.mechanisms", "PLAIN")
            .with(
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required user_console=\"secret\" user_shop=\"secret\";")
            .with(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .with("allow.everyone.if.no.acl.found", "true")
            .with("super.users", "User:console;User:ANONYMOUS"));
  }

  private static String call(Browser browser, String method, String path, String body)
      throws IOException {
    return browser.run(
        "return fetch('%s', {method: '%s', body: String.raw`%s` || null}).then(it => it.text())"
            .formatted(path, method, body.replace('\'', '"')));
  }

  @Test
  void itIsManagedWithoutCuttingAnybodyOff() throws Exception {
    try (BrokerProcess _ = startKafka();
        Admin existing = clientWithoutAcls();
        Browser browser = Browser.start()) {
      existing.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
      try (Console console = startConsole()) {
        addCluster(browser, console);
        browser.open(console.url() + "/users?cluster=old");
        browser.click("Add user");
        browser.type("name", "ann");
        browser.type("password", "wonderland");
        browser.choose("role", "DEVELOPER");
        browser.see("Cut off the clients that have no ACL");
        browser.await("//dialog//button[@disabled][. = 'Save']");
        browser.keep("open-by-default.png");
        browser.choose("role", "No role");
        browser.submit("Save");
        browser.await("//td[. = 'ann']");

        String old = "/api/clusters/old/api/users/";
        assertThat(call(browser, "POST", old + "ann", "{'role':'GUEST'}"))
            .contains("would cut them off");
        assertThat(call(browser, "DELETE", old + "console", "")).contains("could lock itself out");
        assertThat(existing.listTopics().names().get()).containsExactly("orders");

        assertThat(call(browser, "POST", old + "ann?close=true", "{'role':'GUEST'}"))
            .contains("done");
        Eventually.holds(() -> !isServed(existing), () -> "the role has closed nothing");
        browser.open(console.url() + "/users?cluster=old");
        browser.clickOn("//tr[td[. = 'ann']]//button[. = 'Remove…']");
        browser.submit("Remove");
        Eventually.holds(() -> isServed(existing), () -> "the client stays cut off");
      }
      assertAuditOutlivesTheConsole(browser);
      assertItStaysClosedWithoutItsPassword();
    }
  }

  private Admin clientWithoutAcls() {
    return Admin.create(
        Map.of(
            "bootstrap.servers", "127.0.0.1:" + securedPort,
            "security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "PLAIN",
            "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=shop password=secret;"));
  }

  private static boolean isServed(Admin client) {
    return client
        .listTopics()
        .names()
        .toCompletionStage()
        .toCompletableFuture()
        .join()
        .contains("orders");
  }

  private void addCluster(Browser browser, Console console) throws IOException {
    String cluster =
        "{'name':'old','servers':'127.0.0.1:%d','settings':'%s'}".formatted(securedPort, LOGIN);
    browser.open(console.url());
    assertThat(call(browser, "POST", "/api/clusters", cluster)).contains("a password first");
    browser.click("Password…");
    browser.type("new", "wonderland");
    browser.submit("Save");
    browser.see("Logged in as admin");
    assertThat(call(browser, "POST", "/api/clusters", cluster)).contains("done");
  }

  private void assertAuditOutlivesTheConsole(Browser browser) throws IOException {
    try (Console console = startConsole()) {
      browser.open(console.url() + "/audit?cluster=old");
      browser.type("password", "wonderland");
      browser.click("Log in");
      browser.see("set the password of ann");
      assertThat(browser.run("return document.body.innerText"))
          .doesNotContain("add cluster", "password of admin");
    }
  }

  private void assertItStaysClosedWithoutItsPassword() throws IOException {
    Files.delete(folder.resolve("console/console.password"));
    try (Console console = startConsole()) {
      var visitor = new ConsoleApi(console.url());
      assertThat(visitor.response("/api/clusters/old/api/topics").statusCode()).isEqualTo(401);
      assertThat(visitor.post("/api/password", "{'old':'','password':'my own now'}"))
          .contains("--log-dir");
    }
  }
}
