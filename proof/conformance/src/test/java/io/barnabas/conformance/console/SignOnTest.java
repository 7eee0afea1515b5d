package io.barnabas.conformance.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.archive.Terminal;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Chromium logs in at a real provider, under another host name, through nginx with a path prefix.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SignOnTest {
  private static final Path SOURCES = Path.of("src/test/resources/sign-on").toAbsolutePath();
  private static final String BUTTON = "Log in with single sign-on";
  private final int consolePort = Ports.free();
  private final int proxyPort = Ports.free();
  private final int otherPort = Ports.free();
  private final int providerPort = Ports.free();
  private final String issuer = "http://127.0.0.1:" + providerPort;
  private final String root = "http://%s:%d/kafka".formatted(Browser.OTHER_HOST, proxyPort);
  private final String otherRoot = "http://localhost:" + otherPort;
  private Job provider;
  private BrokerProcess broker;
  private ReverseProxy proxy;
  private Browser browser;

  private BrokerSettings settings(Path folder, int port) {
    BrokerSettings settings = BrokerSettings.in(folder);
    return settings
        .with(
            "listeners",
            settings.configs().get("listeners") + ",SASL_PLAINTEXT://127.0.0.1:" + Ports.free())
        .with("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256")
        .with(
            "listener.name.sasl_plaintext.plain.sasl.jaas.config",
            "org.apache.kafka.common.security.plain.PlainLoginModule required user_root=\"wonderland\" user_plain=\"wonderland\";")
        .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
        .with("allow.everyone.if.no.acl.found", "true")
        .with("super.users", "User:root;User:boss;Group:/ops")
        .with("console.port", "" + port)
        .with("console.oidc.issuer", issuer + "/")
        .with("console.oidc.client.id", "console")
        .with("console.oidc.client.secret", "open sesame+/=");
  }

  private static BrokerProcess ready(BrokerSettings settings) throws IOException {
    BrokerProcess started = BrokerProcess.start(settings);
    started.awaitReady();
    return started;
  }

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    assumeTrue(
        ConsoleTest.isInstalled(), "there is no browser (Debian: apt install chromium-driver)");
    assumeTrue(
        Command.run("", List.of("sh", "-c", "command -v npm")).exitCode() == 0,
        "npm is not installed");
    Terminal terminal =
        new Terminal(Files.createDirectories(Path.of("target/sign-on").toAbsolutePath()), Map.of());
    terminal
        .begin(
            "cp '%s'/* . && npm ci --prefer-offline --ignore-scripts --no-audit --no-fund"
                .formatted(SOURCES))
        .awaitExit(0);
    provider =
        terminal.begin(
            "exec node provider.mjs %d %s/sso/callback %s/sso/callback"
                .formatted(providerPort, root, otherRoot));
    broker = ready(settings(folder, consolePort).with("console.public.url", root));
    proxy =
        ReverseProxy.nginx(
            folder,
            proxyPort,
            "location /kafka/ { proxy_pass http://127.0.0.1:%d/; }".formatted(consolePort));
    browser = Browser.start();
    Eventually.holds(() -> provider.output().contains("listening"), provider::output);
    byPassword("/users");
    browser.click("Add user");
    browser.type("name", "group: devs");
    browser.choose("role", "DEVELOPER");
    browser.clickOn("//input[@name = 'close']");
    browser.submit("Save");
    browser.await("//tr[td = 'Group:devs']");
    call("POST", "/api/users/scram", "{'password':'wonderland'}");
    call("POST", "/api/topics", "{'name':'wages','partitions':1}");
    call("POST", "/api/topics/wages/messages", "{'value':'a secret'}");
    browser.open(root + "/acls");
    browser.click("Create ACL");
    browser.type("principal", "Group:interns");
    browser.type("resourceName", "wages");
    browser.choose("permission", "DENY");
    browser.clickOn("//input[@name = 'READ']");
    browser.submit("Create");
  }

  @BeforeEach
  void logOut() throws IOException {
    fault("");
    browser.open(root + "/");
    call("DELETE", "/api/session", "");
  }

  @AfterAll
  void stop() throws IOException {
    try (Job _ = provider;
        BrokerProcess _ = broker;
        ReverseProxy _ = proxy;
        Browser _ = browser) {
      assertThat(broker == null || broker.isAlive()).isTrue();
    }
  }

  private void fault(String name) throws IOException {
    URI.create(issuer + "/fault?is=" + name).toURL().openStream().close();
  }

  private String call(String method, String path, String body) throws IOException {
    return browser.run(
        "return fetch(`%s`, {method: '%s', body: `%s` || null}).then(it => it.text())"
            .formatted(root + path, method, body.replace('\'', '"')));
  }

  private void byPassword(String page) throws IOException {
    browser.open(root + page);
    browser.retype("user", "root");
    browser.type("password", "wonderland\n");
    browser.see("Log out");
  }

  private void signOn(String page, String user) throws IOException {
    browser.open(page);
    browser.click(BUTTON);
    browser.type("username", user + "\n");
  }

  @Test
  void aGroupsRoleCountsAndTheAuditLogNamesThePerson() throws IOException {
    signOn(root + "/topics/wages", "ann+devs");
    browser.see("a secret");
    call("POST", "/api/topics/wages/messages", "{'value':'more'}");
    assertThat(call("DELETE", "/api/topics/wages", "")).contains("lacks the permission DELETE");
    browser.click("Log out");
    browser.see(BUTTON);
    browser.keep("sign-on.png");
    assertThat(call("GET", "/api/topics", "")).contains("log in first");
    byPassword("/audit?kind=CHANGED");
    browser.await(
        "//tr[td[starts-with(., 'ann+devs (ann)')]][td[starts-with(., 'send a message')]]");
  }

  @Test
  void aDenialAmongThreeHundredGroupsWins() throws IOException {
    signOn(root + "/", "busy+devs+interns");
    browser.see("Log out");
    assertThat(call("GET", "/api/topics/wages/messages", "")).contains("lacks the permission READ");
  }

  @ParameterizedTest
  @CsvSource({
    "admin,,a local user",
    "boss,,a local user",
    "plain,,a local user",
    "scram,,a local user",
    "ANONYMOUS,,a local user",
    "eve+sales,,[Group:sales]",
    "entra,,more than 200",
    "ann+devs,ahead,clock says",
    "ann+devs,/me,groups are unknown",
    "ann+devs,/token,HTTP 503"
  })
  void aRefusalNamesItsCause(String user, String fault, String cause) throws IOException {
    fault(fault);
    signOn(root + "/", user);
    browser.see(cause);
    assertThat(call("GET", "/api/topics", "")).contains("log in first");
  }

  @Test
  void aReturnThatThisBrowserDidNotStartIsRefused() throws IOException {
    browser.open(root + "/");
    browser.click(BUTTON);
    browser.await("//input[@name = 'username']");
    browser.open(root + "/sso/callback?code=theirs&state=theirs");
    browser.see("was not started in this browser");
  }

  @Test
  void passwordsWorkWhileTheProviderIsDown() throws IOException {
    fault("down");
    browser.open(root + "/");
    browser.click(BUTTON);
    browser.see("the identity provider is unavailable");
    byPassword("/");
  }

  @Test
  void anotherAddressThanThePublicUrlIsNamed() throws IOException {
    browser.open("http://localhost:" + consolePort + "/kafka/");
    browser.click(BUTTON);
    browser.see("(console.public.url)");
  }

  @Test
  void aWrongIssuerIsNamed(@TempDir Path folder) throws IOException {
    try (var _ =
        ready(
            settings(folder, otherPort)
                .with("console.oidc.issuer", "http://localhost:" + providerPort))) {
      browser.open(otherRoot);
      browser.click(BUTTON);
      browser.see("calls itself " + issuer);
    }
  }

  @Test
  void aWrongReturnAddressAndSecretAreNamed(@TempDir Path folder) throws IOException {
    try (var _ = ready(settings(folder, otherPort).with("console.oidc.client.secret", "wrong"))) {
      browser.open("http://127.0.0.1:" + otherPort);
      browser.click(BUTTON);
      browser.see("with the redirect URI http://127.0.0.1:" + otherPort + "/sso/callback");
      signOn(otherRoot, "ann");
      browser.see("console.oidc.client.secret");
    }
  }

  @Test
  void aPrefixKeepsNamesApartAndAnActiveSessionEnds(@TempDir Path folder) throws IOException {
    try (var _ =
        ready(
            settings(folder, otherPort)
                .with("console.oidc.user.prefix", "sso-")
                .with("console.session.max.ms", "12000"))) {
      signOn(otherRoot, "root");
      browser.see("User:sso-root may not describe the cluster");
      signOn(otherRoot, "ann+/ops");
      browser.see("Log out");
      browser.see(BUTTON);
    }
  }

  @Test
  void aSessionThatTheNextNodeDoesNotKnowHintsAtTheLoadBalancer() throws IOException {
    signOn(root + "/", "ann+devs");
    browser.see("Log out");
    call("DELETE", "/api/session", "");
    browser.open(root + "/");
    browser.see("sticky sessions");
  }

  @Test
  @Tag("long")
  @Timeout(600)
  void keycloakLogsInByAGroupsPath(@TempDir Path folder) throws IOException, InterruptedException {
    int port = Ports.free();
    Terminal terminal = new Terminal(folder, Map.of());
    terminal
        .begin(
            """
            set -e; here=$PWD; mkdir -p keycloak/data/import
            (cd '%s' && ./mvnw -q -N dependency:copy -DoutputDirectory="$here" -Dartifact=org.keycloak:keycloak-quarkus-dist:26.7.3:tar.gz)
            tar -xf keycloak-*.tar.gz -C keycloak --strip-components=1
            sed 's#REDIRECT#%s/sso/callback#' '%s/realm.json' > keycloak/data/import/shop-realm.json
            keycloak/bin/kc.sh build --db=dev-file
            """
                .formatted(Path.of("../..").toAbsolutePath(), otherRoot, SOURCES))
        .awaitExit(0);
    try (var _ =
            ready(
                settings(folder.resolve("broker"), otherPort)
                    .with(
                        "console.oidc.issuer", "http://127.0.0.1:%d/realms/shop".formatted(port)));
        Job keycloak =
            terminal.begin(
                "exec keycloak/bin/kc.sh start --optimized --cache=local --hostname-strict=false --http-enabled=true --http-host=127.0.0.1 --import-realm --http-port="
                    + port)) {
      while (!keycloak.output().contains("Listening on")) {
        assertThat(keycloak.process().waitFor(1, TimeUnit.SECONDS)).as(keycloak.output()).isFalse();
      }
      browser.open(otherRoot + "/audit");
      browser.click(BUTTON);
      browser.type("username", "alice");
      browser.type("password", "wonderland\n");
      browser.await("//tr[td[contains(., '(alice)')]][td[contains(., 'single sign-on')]]");
    }
  }

  @Test
  void theScopesAndTheClaimsCanBeChosen(@TempDir Path folder) throws IOException {
    try (var _ =
        ready(
            settings(folder, otherPort)
                .with("console.oidc.sub.claim.name", "preferred_username")
                .with("console.oidc.groups.claim.name", "sub"))) {
      signOn(otherRoot, "ann+devs");
      browser.see("User:ann may not");
      browser.see("[Group:ann+devs]");
    }
    try (var _ = ready(settings(folder, otherPort).with("console.oidc.scopes", "openid"))) {
      signOn(otherRoot, "ann+/ops");
      browser.see("may not describe the cluster");
    }
  }
}
