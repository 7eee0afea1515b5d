package io.barnabas.objectstore.cloud;

import io.barnabas.security.proxy.ForwardProxy;
import io.barnabas.security.proxy.Proxies;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.hc.client5.http.HttpRoute;
import org.apache.hc.client5.http.auth.AuthScope;
import org.apache.hc.client5.http.auth.Credentials;
import org.apache.hc.client5.http.auth.CredentialsProvider;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.impl.routing.DefaultProxyRoutePlanner;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.routing.HttpRoutePlanner;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests through the proxy, if there is one. Also wraps upload bodies, because the route
 * planner is the SDK's only hook that sees the HTTP client's request.
 */
final class Routes implements HttpRoutePlanner, CredentialsProvider {
  private final Function<HttpHost, Optional<ForwardProxy>> proxies;
  private final Map<HttpHost, ForwardProxy> logins = new ConcurrentHashMap<>();

  Routes(Function<HttpHost, Optional<ForwardProxy>> proxies) {
    this.proxies = proxies;
  }

  static Routes of(Proxies proxies) {
    return new Routes(it -> proxies.find(it.getSchemeName(), it.getHostName(), it.getPort()));
  }

  Optional<ForwardProxy> proxyFor(HttpHost target) {
    return proxies.apply(target);
  }

  @Override
  public HttpRoute determineRoute(HttpHost target, HttpContext context) throws HttpException {
    Optional<ForwardProxy> proxy = proxyFor(target);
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
