package io.barnabas.console;

import io.barnabas.client.ClientException;
import io.barnabas.console.access.Permissions;
import io.barnabas.console.remote.AddedCluster;
import io.barnabas.console.remote.ClusterAddress;
import io.barnabas.console.remote.RemoteCluster;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.environment.real.FileRules;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.ConsoleHost;
import io.barnabas.observability.status.ObservedBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows other clusters: those that are configured, and those that visitors add. They are for
 * administrators only, as this broker's ACLs say nothing about their topics. Any thread.
 */
final class OtherClusters implements AutoCloseable {
  /** Begins the audit line of a removal. */
  static final String REMOVAL = "remove cluster ";

  private static final Logger log = LoggerFactory.getLogger(OtherClusters.class);
  private static final int MAX_CLUSTERS = 50;

  private final ConsoleHost host;
  private final ConsoleConfig config;
  private final Path file;
  private final Map<String, Other> all = new ConcurrentSkipListMap<>();

  /**
   * @param added empty for one that is configured
   */
  private record Other(
      RemoteCluster remote,
      ShownCluster shown,
      Optional<AddedCluster> added,
      boolean hasCredentials) {
    Row row() {
      return new Row(
          remote.address().name(),
          remote.address().where(),
          remote.cluster().brokers(),
          shown.watch().alerts().size(),
          remote.trouble(),
          added.isPresent());
    }

    void close() {
      shown.close();
      remote.close();
    }
  }

  record Row(
      String name, String where, int brokers, int alerts, String trouble, boolean isRemovable) {}

  record Page(boolean hasOwn, List<Row> others) {}

  OtherClusters(ConsoleHost host, ConsoleConfig config, List<ClusterAddress> configured) {
    this.host = host;
    this.config = config;
    this.file = config.file("console.clusters");
    configured.forEach(address -> show(new RemoteCluster(address), Optional.empty()));
    if (Files.exists(file)) {
      load();
    }
  }

  private void load() {
    try {
      for (AddedCluster added : Json.read(Files.readAllBytes(file), AddedCluster[].class)) {
        show(new RemoteCluster(added.address()), Optional.of(added));
      }
    } catch (IOException | BadRequestException | ClientException _) {
      // The reason may quote a password.
      log.warn("{} can't be read; add the other clusters to the console again", file);
    }
  }

  private void show(RemoteCluster remote, Optional<AddedCluster> added) {
    String name = remote.address().name();
    ConsoleConfig own = configOf(added);
    boolean hasCredentials = remote.address().hasCredentials() || own.hasCredentials();
    all.computeIfAbsent(
        name,
        _ -> new Other(remote, new ShownCluster(name, remote, host, own), added, hasCredentials));
  }

  private ConsoleConfig configOf(Optional<AddedCluster> added) {
    return added
        .flatMap(it -> it.registry().map(registry -> Map.of(it.name(), registry)))
        .map(config::withRegistries)
        .orElse(config);
  }

  boolean haveCredentials() {
    return all.values().stream().anyMatch(Other::hasCredentials);
  }

  /**
   * @param isOpen whether the console has no password yet
   */
  Routes addTo(Routes routes, BooleanSupplier isOpen) {
    return routes
        .get("/api/clusters", request -> Answer.json(page(request)))
        .add("POST", "/api/clusters", guarded(request -> add(request, isOpen.getAsBoolean())))
        .add("DELETE", "/api/clusters/{name}", guarded(this::remove))
        .mount(
            "/api/clusters/",
            name ->
                Optional.ofNullable(all.get(name))
                    .map(
                        other -> other.shown().routes().guarded((_, handler) -> guarded(handler))));
  }

  private Routes.Handler guarded(Routes.Handler handler) {
    return new Permissions(host::note).guard("other clusters", handler);
  }

  private Page page(Request request) {
    return new Page(
        host instanceof ObservedBroker,
        request.permit().isOfAdministrator()
            ? all.values().stream().map(Other::row).toList()
            : List.of());
  }

  private synchronized Answer add(Request request, boolean isOpen) throws IOException {
    AddedCluster added = request.body(AddedCluster.class);
    if (all.containsKey(added.name())) {
      throw new BadRequestException(
          "there is a cluster " + added.name() + " already; choose another name");
    }
    if (all.size() >= MAX_CLUSTERS) {
      throw new BadRequestException(
          "a console shows " + MAX_CLUSTERS + " clusters at most; remove one first");
    }
    if (isOpen
        && (added.address().hasCredentials() || configOf(Optional.of(added)).hasCredentials())) {
      throw new BadRequestException(
          "every visitor could use these credentials. Give the console a password first, with Password… in the menu");
    }
    RemoteCluster remote = new RemoteCluster(added.address());
    remote.traffic();
    if (!remote.trouble().isEmpty()) {
      throw new BadRequestException(remote.trouble());
    }
    show(remote, Optional.of(added));
    return saved(request, "add cluster " + added.name());
  }

  private synchronized Answer remove(Request request) throws IOException {
    String name = request.name("name");
    Other other = all.get(name);
    if (other == null || other.added().isEmpty()) {
      throw new BadRequestException(
          "no cluster " + name + " was added here; one from the settings is removed there");
    }
    all.remove(name);
    other.close();
    return saved(request, REMOVAL + name);
  }

  /** The file has passwords in it. A temporary file is readable for its owner only. */
  private Answer saved(Request request, String change) throws IOException {
    host.note(AuditEvent.Kind.CHANGED, request.user(), request.visitor().address(), change);
    Path written = Files.createTempFile(file.resolveSibling(""), "console.clusters", ".new");
    Files.write(
        written,
        Json.bytes(all.values().stream().flatMap(other -> other.added().stream()).toList()),
        StandardOpenOption.WRITE,
        StandardOpenOption.SYNC);
    FileRules.replace(written, file);
    return Answer.done();
  }

  @Override
  public void close() {
    all.values().forEach(Other::close);
  }
}
