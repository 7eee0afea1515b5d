package io.barnabas.server;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.config.BrokerConfig;
import io.barnabas.console.Console;
import io.barnabas.console.Probes;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.registry.Registry;
import io.barnabas.registry.api.RegistryApi;
import io.barnabas.registry.http.HttpFront;
import io.barnabas.registry.proxy.HttpProxy;
import io.barnabas.server.console.MetricsPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A node's schema registry, HTTP proxy and metrics servers, each if enabled. */
final class HttpServers {
  private final Optional<HttpFront> registryFront;
  private final Optional<HttpFront> proxyFront;

  private final Optional<MetricsPort> metrics;
  private volatile Optional<Registry> registry = Optional.empty();

  /** Close actions for the services started behind each {@code HttpFront}. */
  private final List<Runnable> closers = new CopyOnWriteArrayList<>();

  /**
   * Binds the ports.
   *
   * @throws io.barnabas.config.InvalidConfigException if a port is unavailable or its TLS settings
   *     are invalid
   */
  HttpServers(BrokerConfig config, Consumer<String> warnings) {
    List<HttpFront> taken = new ArrayList<>();
    try {
      registryFront =
          config.schemaRegistry().map(it -> new HttpFront("schema registry", it, config));
      registryFront.ifPresent(taken::add);
      proxyFront = config.httpProxy().map(it -> new HttpFront("HTTP proxy", it, config));
      proxyFront.ifPresent(taken::add);
      metrics = config.metrics().map(it -> new MetricsPort(it, config));
    } catch (RuntimeException e) {
      // Release the ports, because a test JVM keeps running after the failure.
      taken.forEach(HttpFront::close);
      throw e;
    }
    fronts()
        .filter(it -> !it.isLoopback())
        .forEach(it -> it.endpoint().exposure(config).ifPresent(warnings));
  }

  private Stream<HttpFront> fronts() {
    return Stream.concat(registryFront.stream(), proxyFront.stream());
  }

  void start(BrokerProcess process, RegistryFeature schemas) {
    registryFront.ifPresent(
        front ->
            startRegistry(
                front, process.accessAt(front.endpoint().listener()), schemas.registry()));
    proxyFront.ifPresent(front -> startProxy(front, process.accessAt(front.endpoint().listener())));
  }

  private void startRegistry(HttpFront front, ListenerAccess access, Registry started) {
    registry = Optional.of(started);
    front.start(RegistryApi.routes(started), RegistryApi.MEDIA_TYPE, access);
  }

  /** This node's registry, once it is started. */
  Optional<Registry> registry() {
    return registry;
  }

  private void startProxy(HttpFront front, ListenerAccess access) {
    HttpProxy proxy = new HttpProxy(access, registry, front.limits());
    closers.add(proxy::close);
    front.start(proxy.routes(), HttpProxy.MEDIA_TYPE, access);
  }

  void startMetrics(Probes probes, Optional<Console> console) {
    metrics.ifPresent(it -> it.start(probes, console));
  }

  /**
   * Returns why the registry or the proxy is not ready for clients. The text is visible without
   * authentication.
   */
  Optional<String> whyNotReady() {
    return fronts()
        .flatMap(it -> it.whyNotReady().stream())
        .findFirst()
        .or(
            () ->
                registry
                    .filter(it -> it.log().known().isEmpty())
                    .map(_ -> "the schema registry has not loaded its schemas"));
  }

  /** Returns one line per server with its URL, for the operator. */
  List<String> addresses() {
    List<String> lines = new ArrayList<>();
    registryFront.ifPresent(it -> lines.add("The schema registry is at " + it.url()));
    proxyFront.ifPresent(it -> lines.add("The HTTP proxy is at " + it.url()));
    metrics.ifPresent(it -> lines.add("Health checks and metrics are at " + it.url()));
    return lines;
  }

  void close() {
    metrics.ifPresent(MetricsPort::close);
    fronts().forEach(HttpFront::close);
    closers.reversed().forEach(Runnable::run);
  }
}
