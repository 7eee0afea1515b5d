package io.barnabas.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.acl.Operation;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.remote.AddedCluster;
import io.barnabas.console.remote.ClusterAddress;
import io.barnabas.console.web.Entrance;
import io.barnabas.console.web.Routes;
import io.barnabas.console.web.Visitor;
import io.barnabas.console.web.WebServer;
import io.barnabas.http.Site;
import io.barnabas.observability.status.Permit;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may reach other clusters, and with what. */
class OtherClustersTest {
  @Test
  void a_visitor_with_all_rights_but_those_of_an_administrator_is_kept_out(@TempDir Path folder)
      throws Exception {
    ConsoleConfig config =
        new ConsoleConfig(
            "localhost",
            0,
            false,
            List.of(folder),
            "",
            folder,
            Optional.empty(),
            HistoryAddress.Login.NONE,
            List.of(),
            Map.of(),
            Map.of());
    ClusterAddress other = new AddedCluster("secret", "127.0.0.1:1", "").address();
    try (OtherClusters others = new OtherClusters(new LoneHost(folder), config, List.of(other));
        WebServer server = WebServer.open(config, Site.DIRECT);
        HttpClient http = HttpClient.newHttpClient()) {
      server.start(
          new Routes(),
          () -> others.addTo(new Routes(), () -> false),
          new Entrance() {
            @Override
            public String nameOf(Visitor visitor) {
              return "ann";
            }

            @Override
            public Permit permitOf(Visitor visitor) {
              return (operation, _, _) -> operation != Operation.ALTER;
            }
          });
      String clusters = server.url() + "/api/clusters";
      assertThat(ask(http, "GET", clusters)).contains("\"others\":[]");
      assertThat(
              List.of(
                  ask(http, "GET", clusters + "/secret/api/topics"),
                  ask(http, "POST", clusters),
                  ask(http, "DELETE", clusters + "/secret")))
          .allMatch(answer -> answer.contains("ann lacks the permission ALTER"));
    }
  }

  private static String ask(HttpClient http, String method, String address) throws Exception {
    return http.send(
            HttpRequest.newBuilder(URI.create(address))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }

  @Test
  void a_visitor_gets_at_no_file_and_no_credentials_of_this_machine() {
    assertThatThrownBy(new AddedCluster("../up", "k:1", "")::address)
        .hasMessageContaining("not a valid cluster name");
    assertThatThrownBy(new AddedCluster("a", "k:1", "ssl.keystore.location=/key")::address)
        .hasMessageContaining("can't be set here");
    assertThatThrownBy(
            new AddedCluster("a", "k:1", "security.protocol=SASL_SSL\nsasl.mechanism=PLAIN")
                ::address)
        .hasMessageContaining("needs sasl.jaas.config");
  }
}
