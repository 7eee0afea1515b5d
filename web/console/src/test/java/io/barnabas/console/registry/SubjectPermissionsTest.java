package io.barnabas.console.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.ConsoleConfig;
import io.barnabas.console.access.Permissions;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.web.Entrance;
import io.barnabas.console.web.Routes;
import io.barnabas.console.web.Visitor;
import io.barnabas.console.web.WebServer;
import io.barnabas.http.Site;
import io.barnabas.observability.status.Permit;
import java.io.IOException;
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

class SubjectPermissionsTest {
  private static final Entrance ANN =
      new Entrance() {
        @Override
        public String nameOf(Visitor visitor) {
          return "ann";
        }

        @Override
        public Permit permitOf(Visitor visitor) {
          return (operation, type, name) ->
              (operation == Operation.DESCRIBE
                      && (type == ResourceType.CLUSTER || name.equals("orders")))
                  || name.equals("drafts");
        }
      };

  @Test
  void aVisitorSeesOnlyTheSubjectsOfTopicsThatSheMayDescribe(@TempDir Path folder)
      throws IOException {
    try (StubRegistry registry = new StubRegistry();
        WebServer server =
            WebServer.open(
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
                    Map.of()),
                Site.DIRECT);
        HttpClient http = HttpClient.newHttpClient()) {
      registry.on("/subjects", 200, "['orders','orders-key','orders-x','wages-value']");
      registry.on("/subjects/orders-key/versions/1", 200, "{'id':4,'schema':'mine'}");
      Routes routes = new Routes();
      registry.on("/subjects/drafts-value/versions", 200, "{'id':5}");
      var pages =
          new SubjectRoutes(
              Optional.of(new ShownRegistry(new RegistrySource.Own(registry.client()))), _ -> true);
      pages.addTo(routes);
      pages.addChangesTo(new AuditedRoutes(routes, (_, _, _, _) -> {}));
      server.start(
          new Routes(), () -> routes.guarded(new Permissions((_, _, _, _) -> {})::guard), ANN);

      String subjects = server.url() + "/api/subjects";
      String check = "{'type':'AVRO','schema':'x','references':[%s]}";
      String ofWages = "{'name':'W','subject':'wages-value','version':1}";
      assertThat(ask(http, subjects, ""))
          .contains("\"total\":2", "orders-key")
          .doesNotContain("wages", "orders-x");
      assertThat(ask(http, subjects + "/orders-key/versions/1", "")).contains("mine");
      assertThat(
              List.of(
                  ask(http, subjects + "/wages-value", ""),
                  ask(http, subjects + "/:.:wages-value", ""),
                  ask(http, subjects + "/wages-value/versions/1", ""),
                  ask(http, subjects + "/wages-value/check", check.formatted("")),
                  ask(http, subjects + "/orders-key/check", check.formatted(ofWages)),
                  ask(http, subjects + "/drafts-value/versions", check.formatted(ofWages)),
                  ask(http, server.url() + "/api/topics/wages/subjects", "")))
          .allMatch(it -> it.contains("lacks the permission DESCRIBE TOPIC wages"));
      assertThat(ask(http, subjects + "/orders-key/versions", check.formatted("")))
          .contains("lacks the permission WRITE TOPIC orders");
      assertThat(ask(http, subjects + "/drafts-value/versions", check.formatted("")))
          .isEqualTo("{\"id\":5}");
    }
  }

  private static String ask(HttpClient http, String address, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address))
            .method(
                body.isEmpty() ? "GET" : "POST",
                HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build();
    return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join().body();
  }
}
