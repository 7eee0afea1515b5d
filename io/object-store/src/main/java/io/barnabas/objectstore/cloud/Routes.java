package io.barnabas.objectstore.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Locale;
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
import software.amazon.awssdk.http.apache5.ProxyConfiguration;

/**
 * Sends requests through the proxy, if there is one. It also wraps uploads, as the route planner is
 * the SDK's only hook that sees the HTTP client's request.
 */
record Routes(ProxyConfiguration proxy, boolean proxiesPlainHttp)
    implements HttpRoutePlanner, CredentialsProvider {
  @Override
  public HttpRoute determineRoute(HttpHost target, HttpContext context) throws HttpException {
    boolean isDirect =
        proxy.host() == null
            || proxy.port() <= 0
            || (!proxiesPlainHttp && target.getSchemeName().equals("http"))
            || proxy.nonProxyHosts().stream()
                .anyMatch(target.getHostName().toLowerCase(Locale.ROOT)::matches);
    HttpRoutePlanner planner =
        isDirect
            ? new DefaultRoutePlanner(null)
            : new DefaultProxyRoutePlanner(
                new HttpHost(proxy.scheme(), proxy.host(), proxy.port()));
    return planner.determineRoute(target, context);
  }

  @Override
  public HttpRoute determineRoute(HttpHost target, HttpRequest request, HttpContext context)
      throws HttpException {
    if (request instanceof ClassicHttpRequest upload && upload.getEntity() != null) {
      upload.setEntity(new UploadBody(upload.getEntity(), context));
    }
    HttpRoute route = determineRoute(target, context);
    if (route.getProxyHost() != null && !route.isTunnelled() && hasLogin()) {
      // Waiting for the challenge would send each upload twice.
      byte[] login = (proxy.username() + ":" + proxy.password()).getBytes(UTF_8);
      request.setHeader(
          "Proxy-Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    }
    return route;
  }

  @Override
  public @Nullable Credentials getCredentials(AuthScope asker, HttpContext context) {
    return hasLogin()
            && asker.getHost().equalsIgnoreCase(proxy.host())
            && asker.getPort() == proxy.port()
        ? new UsernamePasswordCredentials(proxy.username(), proxy.password().toCharArray())
        : null;
  }

  private boolean hasLogin() {
    return proxy.username() != null && proxy.password() != null;
  }
}
