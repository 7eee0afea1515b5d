package io.barnabas.objectstore.cloud;

import io.barnabas.security.proxy.ForwardProxy;
import io.barnabas.security.proxy.Proxies;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.hc.client5.http.HttpRoute;
import org.apache.hc.client5.http.auth.AuthScope;
import org.apache.hc.client5.http.auth.Credentials;
import org.apache.hc.client5.http.auth.CredentialsProvider;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.impl.DefaultSchemePortResolver;
import org.apache.hc.client5.http.impl.routing.DefaultProxyRoutePlanner;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.routing.HttpRoutePlanner;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests through the proxy, if there is one. Also wraps upload bodies, because the route
 * planner is the SDK's only hook that sees the HTTP client's request.
 *
 * <p>Release 0.4.0 also sent HTTPS requests through the plain-HTTP proxy. That proxy remains the
 * fallback for an HTTPS server until a direct request to the server has succeeded.
 */
final class Routes implements HttpRoutePlanner, CredentialsProvider {
  private static final Logger LOG = LoggerFactory.getLogger(Routes.class);
  private static final int PROBE_TIMEOUT_MS = 2000;

  private final Function<HttpHost, Optional<ForwardProxy>> proxies;
  private final Function<HttpHost, Optional<ForwardProxy>> fallbacks;

  /** The routing state of each server that has a fallback proxy. */
  private final Map<HttpHost, Way> ways = new ConcurrentHashMap<>();

  private final Map<HttpHost, ForwardProxy> logins = new ConcurrentHashMap<>();
  private volatile boolean hasWarned;

  enum Way {
    SETTLED,
    TRYING_DIRECT,
    FALLBACK
  }

  record Choice(HttpHost target, Optional<ForwardProxy> proxy, Way way) {}

  private Routes(
      Function<HttpHost, Optional<ForwardProxy>> proxies,
      Function<HttpHost, Optional<ForwardProxy>> fallbacks) {
    this.proxies = proxies;
    this.fallbacks = fallbacks;
  }

  static Routes fixed(Function<HttpHost, Optional<ForwardProxy>> proxies) {
    return new Routes(proxies, _ -> Optional.empty());
  }

  static Routes of(Proxies proxies) {
    return new Routes(
        it -> proxies.find(it.getSchemeName(), it.getHostName(), it.getPort()),
        it -> proxies.find("http", it.getHostName(), it.getPort()));
  }

  boolean hasProxy(HttpHost target) {
    return proxies.apply(target).isPresent();
  }

  Choice choose(HttpHost server) {
    var target =
        new HttpHost(
            server.getSchemeName(),
            server.getHostName(),
            DefaultSchemePortResolver.INSTANCE.resolve(server));
    Optional<ForwardProxy> proxy = proxies.apply(target);
    Optional<ForwardProxy> fallback = proxy.isEmpty() ? fallbacks.apply(target) : Optional.empty();
    if (fallback.isEmpty()) {
      return new Choice(target, proxy, Way.SETTLED);
    }
    Way way = ways.computeIfAbsent(target, Routes::probe);
    return new Choice(target, fallback.filter(_ -> way == Way.FALLBACK), way);
  }

  /**
   * Probes with a short timeout. A real request would time out on each of the server's addresses.
   */
  private static Way probe(HttpHost target) {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(
          new InetSocketAddress(target.getHostName(), target.getPort()), PROBE_TIMEOUT_MS);
      return Way.TRYING_DIRECT;
    } catch (IOException _) {
      return Way.FALLBACK;
    }
  }

  /** Updates a server's routing state with the outcome of a request. */
  void note(Choice choice, boolean hasWorked) {
    if (choice.way() == Way.TRYING_DIRECT) {
      ways.replace(choice.target(), Way.TRYING_DIRECT, hasWorked ? Way.SETTLED : Way.FALLBACK);
    } else if (choice.way() == Way.FALLBACK && !hasWorked) {
      ways.remove(choice.target(), Way.FALLBACK);
    } else if (choice.way() == Way.FALLBACK && !hasWarned) {
      hasWarned = true;
      LOG.warn(
          "A direct request to {} failed, so {} is used, which is meant for plain HTTP. Set HTTPS_PROXY or https.proxyHost",
          choice.target(),
          choice.proxy().orElseThrow());
    }
  }

  @Override
  public HttpRoute determineRoute(HttpHost target, HttpContext context) throws HttpException {
    Optional<ForwardProxy> proxy = choose(target).proxy();
    if (proxy.isEmpty()) {
      return new DefaultRoutePlanner(null).determineRoute(target, context);
    }
    HttpHost address = new HttpHost(proxy.get().host(), proxy.get().port());
    proxy.filter(ForwardProxy::hasLogin).ifPresent(it -> logins.put(address, it));
    return new DefaultProxyRoutePlanner(address).determineRoute(target, context);
  }

  @Override
  public HttpRoute determineRoute(HttpHost target, HttpRequest request, HttpContext context)
      throws HttpException {
    if (request instanceof ClassicHttpRequest upload && upload.getEntity() != null) {
      upload.setEntity(new UploadBody(upload.getEntity(), context));
    }
    HttpRoute route = determineRoute(target, context);
    if (route.getProxyHost() != null && !route.isTunnelled()) {
      // Authenticate up front, because waiting for the challenge would send each upload twice.
      Optional.ofNullable(logins.get(route.getProxyHost()))
          .ifPresent(it -> request.setHeader("Proxy-Authorization", it.authorization()));
    }
    return route;
  }

  @Override
  public @Nullable Credentials getCredentials(AuthScope asker, HttpContext context) {
    ForwardProxy proxy = logins.get(new HttpHost(asker.getHost(), asker.getPort()));
    return proxy == null
        ? null
        : new UsernamePasswordCredentials(proxy.user(), proxy.password().toCharArray());
  }
}
