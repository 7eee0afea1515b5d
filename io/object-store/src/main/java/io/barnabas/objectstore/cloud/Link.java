package io.barnabas.objectstore.cloud;

import io.barnabas.config.ObjectStoreConfig;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.objectstore.Progress;
import io.barnabas.security.proxy.ForwardProxy;
import io.barnabas.security.proxy.Proxies;
import io.barnabas.security.tls.InvalidTlsException;
import io.barnabas.security.tls.JdkTls;
import io.barnabas.security.tls.TlsSettings;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.apache.hc.core5.http.HttpHost;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;

/** The HTTP client of all stores. Applies the proxy and the trusted CAs, and reports progress. */
final class Link implements SdkHttpClient {
  private static final String PROXY_SETTING = "remote.storage.proxy.url";
  private static final Duration SDK_TIMEOUT = Duration.ofSeconds(30);

  private final SdkHttpClient http;
  private final Routes routes;

  private Link(Apache5HttpClient.Builder builder, Routes routes) {
    this.routes = routes;
    http =
        builder
            .useIdleConnectionReaper(false)
            .proxyConfiguration(
                ProxyConfiguration.builder()
                    .useSystemPropertyValues(false)
                    .useEnvironmentVariableValues(false)
                    .build())
            .httpRoutePlanner(routes)
            .credentialsProvider(routes)
            .build();
  }

  /** Sets no socket timeout, because an upload may still be draining while the client waits. */
  static Link toStore(ObjectStoreConfig config) {
    return new Link(client(config).socketTimeout(Duration.ZERO), routes(config, _ -> true));
  }

  /** A plain-HTTP token service is assumed to be local, so it bypasses the store's proxy. */
  static Link toTokenService(ObjectStoreConfig config) {
    return new Link(client(config), routes(config, it -> it.getSchemeName().equals("https")));
  }

  /** Never uses a proxy, which could not reach this machine's metadata server. */
  static Link toMetadataServer(ObjectStoreConfig config) {
    return new Link(client(config), new Routes(_ -> Optional.empty()));
  }

  static Link withoutSettings() {
    return new Link(
        Apache5HttpClient.builder().socketTimeout(SDK_TIMEOUT), Routes.of(Proxies.ofProcess()));
  }

  private static Apache5HttpClient.Builder client(ObjectStoreConfig config) {
    Apache5HttpClient.Builder builder =
        Apache5HttpClient.builder()
            .maxConnections(2 * config.threads() + 2)
            .connectionTimeout(Duration.ofMillis(Math.max(2000, config.timeoutMs() / 4)))
            .socketTimeout(Duration.ofMillis(config.timeoutMs()));
    config
        .network()
        .truststore()
        .ifPresent(it -> builder.tlsTrustManagersProvider(() -> trust(it)));
    return builder;
  }

  /** Uses the configured proxy, or else the proxies of the JVM or the environment. */
  private static Routes routes(ObjectStoreConfig config, Predicate<HttpHost> isProxied) {
    var login = config.network().proxyLogin().orElse(new ObjectStoreConfig.Keys("", ""));
    Optional<ForwardProxy> proxy =
        config
            .network()
            .proxy()
            .map(
                it ->
                    new ForwardProxy(
                        it.getHost(), it.getPort(), login.id(), login.secret(), PROXY_SETTING));
    return proxy.isPresent()
        ? new Routes(target -> proxy.filter(_ -> isProxied.test(target)))
        : Routes.of(Proxies.ofProcess());
  }

  boolean hasProxy(URI endpoint) {
    return routes.proxyFor(HttpHost.create(endpoint)).isPresent();
  }

  private static TrustManager[] trust(ObjectStoreConfig.Truststore store) {
    Map<String, String> settings =
        new HashMap<>(
            Map.of(
                "ssl.truststore.location", store.location(), "ssl.truststore.type", store.type()));
    store.password().ifPresent(it -> settings.put("ssl.truststore.password", it.text()));
    String problem =
        "the trust store has no readable certificate; is remote.storage.ssl.truststore.password set?";
    try {
      X509TrustManager trust = JdkTls.load(TlsSettings.from(settings::get)).trustManager();
      if (trust.getAcceptedIssuers().length > 0) {
        return new TrustManager[] {trust};
      }
    } catch (InvalidTlsException e) {
      problem = e.getMessage();
    }
    throw new ObjectStoreException(
        Reason.MISCONFIGURED, "check remote.storage.ssl.truststore.location: " + problem);
  }

  HttpExecuteResponse send(SdkHttpRequest.Builder request, ByteBuffer content) throws IOException {
    var exchange = HttpExecuteRequest.builder();
    if (request.method() == SdkHttpMethod.PUT || content.hasRemaining()) {
      request.putHeader("Content-Length", Integer.toString(content.remaining()));
      exchange.contentStreamProvider(() -> new BufferStream(content));
    }
    return prepareRequest(exchange.request(request.build()).build()).call();
  }

  static AbortableInputStream bodyOf(HttpExecuteResponse answer) {
    return answer.responseBody().orElseGet(AbortableInputStream::createEmpty);
  }

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    SdkHttpRequest head = request.httpRequest();
    HttpHost target = new HttpHost(head.protocol(), head.host(), head.port());
    ExecutableHttpRequest attempt = http.prepareRequest(request);
    Progress.current().beginExchange(attempt::abort);
    return new ExecutableHttpRequest() {
      @Override
      public HttpExecuteResponse call() throws IOException {
        Optional<ForwardProxy> proxy = routes.proxyFor(target);
        try {
          HttpExecuteResponse answer = attempt.call();
          if (proxy.isPresent()) {
            checkProxy(proxy.get(), answer);
          }
          return answer.httpResponse().isSuccessful() ? watched(answer) : answer;
        } catch (IOException e) {
          throw explain(e, target, proxy);
        }
      }

      @Override
      public void abort() {
        attempt.abort();
      }
    };
  }

  /** Detects a proxy's errors, which are HTML. Stores and token services use XML or JSON. */
  private static void checkProxy(ForwardProxy proxy, HttpExecuteResponse answer)
      throws IOException {
    SdkHttpResponse head = answer.httpResponse();
    if (head.statusCode() == 407) {
      bodyOf(answer).abort();
      throw new ObjectStoreException(
          Reason.DENIED,
          proxy
              + " rejected the credentials (HTTP 407); check "
              + (proxy.source().equals(PROXY_SETTING)
                  ? "remote.storage.proxy.username and remote.storage.proxy.password"
                  : "its user and password"));
    }
    if (head.statusCode() >= 400
        && head.firstMatchingHeader("Content-Type").orElse("").startsWith("text/html")) {
      bodyOf(answer).abort();
      throw new IOException("the response is a web page with HTTP " + head.statusCode());
    }
  }

  private static IOException explain(
      IOException failure, HttpHost target, Optional<ForwardProxy> proxy) {
    String host = target.getHostName();
    if (failure instanceof SSLHandshakeException
        && failure.getCause() instanceof GeneralSecurityException) {
      throw new ObjectStoreException(
          Reason.MISCONFIGURED,
          "the certificate of %s is refused; a private CA belongs in remote.storage.ssl.truststore.location (%s)"
              .formatted(host, failure.getMessage()));
    }
    String route;
    if (proxy.isPresent()) {
      route =
          proxy.get().source().equals(PROXY_SETTING)
              ? "through " + proxy.get()
              : proxy.get().advice();
    } else if (target.getSchemeName().equals("https")
        && Proxies.ofProcess().find("http", host, target.getPort()).isPresent()) {
      route = "directly; to use a proxy for https://, set HTTPS_PROXY or https.proxyHost";
    } else {
      return failure;
    }
    return new IOException(
        "%s can't be reached %s (%s)".formatted(host, route, failure.getMessage()), failure);
  }

  private static HttpExecuteResponse watched(HttpExecuteResponse answer) {
    Progress progress = Progress.current();
    progress.advance();
    if (answer.responseBody().isEmpty()) {
      return answer;
    }
    InputStream body =
        new FilterInputStream(bodyOf(answer)) {
          @Override
          public int read(byte[] into, int offset, int length) throws IOException {
            int count = in.read(into, offset, length);
            progress.received(Math.max(0, count));
            return count;
          }
        };
    return HttpExecuteResponse.builder()
        .response(answer.httpResponse())
        .responseBody(AbortableInputStream.create(body, bodyOf(answer)))
        .build();
  }

  @Override
  public void close() {
    http.close();
  }
}
