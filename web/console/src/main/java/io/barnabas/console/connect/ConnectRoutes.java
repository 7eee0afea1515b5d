package io.barnabas.console.connect;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.client.ClientException;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.cluster.Recent;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Shows and changes connectors. Connect has no ACLs, so this is for administrators. */
public final class ConnectRoutes {
  private static final int KEPT_MS = 1_000;

  private final Optional<ConnectAddress> address;

  /** Shared by all users, so that only one Connect response is in memory at a time. */
  private final Recent<Page> page = new Recent<>(KEPT_MS, this::read);

  /**
   * @param address empty if the operator has configured none
   */
  public ConnectRoutes(Optional<ConnectAddress> address) {
    this.address = address;
  }

  /**
   * @param url empty if no Connect cluster is configured
   * @param problem why the connectors could not be listed, or empty
   */
  record Page(String url, String problem, List<Connector> connectors) {}

  public void addTo(Routes routes, AuditedRoutes changes) {
    routes.get("/api/connectors", this::list);
    routes.get("/api/connector-plugins", _ -> Answer.json(client().plugins()));
    routes.add(
        "POST",
        "/api/connector-plugins/validate",
        request -> Answer.json(client().validate(request.body(NewConnector.class).config())));
    changes.change(
        "POST",
        "/api/connectors",
        request -> "create connector " + request.body(NewConnector.class).config().required("name"),
        request -> change(client -> client.create(request.body(NewConnector.class))));
    routes.get("/api/connectors/{connector}/config", this::config);
    changes.change("POST", "/api/connectors/{connector}/config", this::inWords, this::reconfigure);
    addLifeCycle(changes);
    addOffsets(routes, changes);
  }

  private void addLifeCycle(AuditedRoutes changes) {
    changes.change(
        "POST",
        "/api/connectors/{connector}/stop",
        "stop connector {connector}",
        on(ConnectClient::stop));
    changes.change(
        "POST",
        "/api/connectors/{connector}/pause",
        "pause connector {connector}",
        on(ConnectClient::pause));
    changes.change(
        "POST",
        "/api/connectors/{connector}/resume",
        "resume connector {connector}",
        on(ConnectClient::resume));
    changes.change(
        "DELETE",
        "/api/connectors/{connector}",
        "delete connector {connector}",
        on(ConnectClient::delete));
    changes.change(
        "POST",
        "/api/connectors/{connector}/restart",
        "restart connector {connector}",
        request ->
            change(
                client -> client.restart(request.name("connector"), request.flag("onlyFailed"))));
    changes.change(
        "POST",
        "/api/connectors/{connector}/tasks/{task}/restart",
        "restart task {task} of connector {connector}",
        request ->
            change(
                client -> client.restartTask(request.name("connector"), request.numberIn("task"))));
  }

  private void addOffsets(Routes routes, AuditedRoutes changes) {
    String path = "/api/connectors/{connector}/offsets";
    routes.get(path, request -> Answer.json(client().offsets(request.name("connector"))));
    changes.change(
        "POST",
        path,
        "alter the offsets of connector {connector}",
        request ->
            Answer.json(
                client()
                    .alterOffsets(
                        request.name("connector"), request.body(ConnectorOffsets.class))));
    changes.change(
        "DELETE",
        path,
        "reset the offsets of connector {connector}",
        request -> Answer.json(client().resetOffsets(request.name("connector"))));
  }

  record Paged(String url, String problem, @JsonUnwrapped Paging.Page<Connector> connectors) {}

  private Answer list(Request request) {
    Page all = page.get();
    Paging paging = new Paging(request);
    return Answer.json(
        paging.isWanted()
            ? new Paged(
                all.url(),
                all.problem(),
                paging.page(
                    all.connectors().stream()
                        .sorted(Comparator.comparing(it -> !it.states().contains("FAILED"))),
                    it -> String.join(" ", it.name(), it.type(), it.className(), it.states()),
                    Map.of()))
            : all);
  }

  private Routes.Handler on(BiConsumer<ConnectClient, String> action) {
    return request -> change(client -> action.accept(client, request.name("connector")));
  }

  private Answer config(Request request) {
    return Answer.json(client().config(request.name("connector")).shown());
  }

  private Answer reconfigure(Request request) {
    ConnectorConfig.Changes changes = request.body(ConnectorConfig.Changes.class);
    return change(client -> client.reconfigure(request.name("connector"), changes));
  }

  private String inWords(Request request) {
    return "%s of connector %s"
        .formatted(
            AuditedRoutes.inWords(request.body(ConnectorConfig.Changes.class).values()),
            request.name("connector"));
  }

  private Page read() {
    String url = address.map(ConnectAddress::toString).orElse("");
    try {
      return new Page(
          url,
          "",
          address.stream()
              .flatMap(it -> new ConnectClient(it).connectors().properties().stream())
              .map(it -> Connector.of(it.getKey(), it.getValue()))
              .sorted(Comparator.comparing(Connector::name))
              .toList());
    } catch (ClientException | BadRequestException e) {
      return new Page(url, String.valueOf(e.getMessage()), List.of());
    }
  }

  private ConnectClient client() {
    return new ConnectClient(
        address.orElseThrow(
            () ->
                new BadRequestException(
                    "no Kafka Connect is configured; set console.connect.url")));
  }

  private Answer change(Consumer<ConnectClient> change) {
    change.accept(client());
    page.forget();
    return Answer.done();
  }
}
