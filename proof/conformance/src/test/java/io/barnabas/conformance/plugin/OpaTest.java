package io.barnabas.conformance.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the manual's setup for Open Policy Agent, an authorizer that stores no ACLs. */
@Tag("long")
@Timeout(240)
class OpaTest {
  private static final Path JARS = Path.of("target", "opa-plugin").toAbsolutePath();

  @TempDir Path folder;

  private BrokerSettings settings(Path jars, int agentPort) {
    return BrokerSettings.in(folder)
        .with("plugin.path", jars.toString())
        .with("authorizer.class.name", "org.openpolicyagent.kafka.OpaAuthorizer")
        .with("opa.authorizer.url", "http://127.0.0.1:" + agentPort + "/allow");
  }

  /** Starts a fake policy agent that denies only requests containing "secret". */
  private static HttpServer agent() throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free());
    HttpServer agent =
        HttpServer.create(
            address,
            0,
            "/",
            exchange -> {
              String input = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
              byte[] answer = ("{\"result\":" + !input.contains("secret") + "}").getBytes(UTF_8);
              exchange.sendResponseHeaders(200, answer.length);
              try (var out = exchange.getResponseBody()) {
                out.write(answer);
              }
            });
    agent.start();
    return agent;
  }

  private static String get(int port, String path) throws IOException {
    try (var in = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  @Test
  void itDecidesAndNoPageFails() throws Exception {
    HttpServer agent = agent();
    int console = Ports.free();
    var settings = settings(JARS, agent.getAddress().getPort()).with("console.port", "" + console);
    try (BrokerProcess broker = BrokerProcess.start(settings);
        Admin admin =
            Admin.create(Map.of("bootstrap.servers", broker.broker().bootstrapServers()))) {
      broker.awaitReady();
      admin.createTopics(List.of(new NewTopic("news", 1, (short) 1))).all().get();
      assertThatThrownBy(admin.describeTopics(List.of("secret")).allTopicNames()::get)
          .hasCauseInstanceOf(TopicAuthorizationException.class);
      assertThatThrownBy(admin.describeAcls(AclBindingFilter.ANY).values()::get)
          .hasCauseInstanceOf(SecurityDisabledException.class)
          .hasMessageContaining("OpaAuthorizer");
      assertThatThrownBy(admin.deleteAcls(List.of(AclBindingFilter.ANY)).all()::get)
          .hasCauseInstanceOf(SecurityDisabledException.class);

      for (String page : List.of("features", "users", "acls", "overview", "groups", "alerts")) {
        assertThat(get(console, "/api/" + page)).as(page).isNotEmpty();
      }
      assertThat(get(console, "/api/topics")).contains("news");
      assertThat(get(console, "/metrics")).containsPattern("barnabas_plugin_failures\\{.*} 0");
    } finally {
      agent.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "jackson-module-scala, com.fasterxml.jackson.module.scala",
    "jackson-databind, com.fasterxml.jackson",
    "guava, com.google.common"
  })
  void aMissingLibraryStopsTheStart(String left, String named) throws Exception {
    Path some = Files.createDirectory(folder.resolve("some"));
    try (var jars = Files.newDirectoryStream(JARS, it -> !it.toString().contains("/" + left))) {
      for (Path jar : jars) {
        Files.copy(jar, some.resolve(jar.getFileName()));
      }
    }
    try (BrokerProcess broker = BrokerProcess.launch(settings(some, Ports.free()))) {
      assertThat(broker.awaitExit()).isOne();
      assertThat(broker.stdout() + " " + broker.stderr()).contains("OpaAuthorizer", named);
    }
  }
}
