package io.barnabas.cli.apache;

import io.barnabas.security.proxy.ForwardProxy;
import io.barnabas.security.proxy.Proxies;
import java.io.IOException;
import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the proxy and its credentials per address, because a repository may redirect to any host.
 */
final class DownloadProxySelector extends ProxySelector {
  private DownloadProxySelector() {}

  static HttpClient.Builder applyTo(HttpClient.Builder client) {
    return client.proxy(new DownloadProxySelector()).authenticator(new Logins());
  }

  @Override
  public List<Proxy> select(URI address) {
    return Proxies.ofProcess()
        .find(address)
        .map(it -> List.of(it.toJdk()))
        .orElseGet(() -> getDefault().select(address));
  }

  @Override
  public void connectFailed(URI address, SocketAddress proxy, IOException failure) {
    // The download reports the failure.
  }

  private static final class Logins extends Authenticator {
    @Override
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
      URL address = getRequestingURL();
      return Proxies.ofProcess()
          .find(address.getProtocol(), address.getHost(), address.getPort())
          .filter(it -> it.hasLogin() && getRequestorType() == RequestorType.PROXY)
          .map(ForwardProxy::login)
          .orElse(null);
    }
  }
}
