package io.barnabas.objectstore.cloud;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.metadata.config.ObjectStoreConfig;
import io.barnabas.network.tls.InvalidTlsException;
import io.barnabas.network.tls.JdkTls;
import io.barnabas.network.tls.TlsSettings;
import io.barnabas.objectstore.Progress;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;

/** The HTTP client of every store: it has the proxy and the trusted CAs, and reports progress. */
final class Link implements SdkHttpClient {
  private final SdkHttpClient http;

  private Link(ObjectStoreConfig config, Routes routes, Duration socketTimeout) {
    Apache5HttpClient.Builder builder =
        Apache5HttpClient.builder()
            .maxConnections(2 * config.threads() + 2)
            .connectionTimeout(Duration.ofMillis(Math.max(2000, config.timeoutMs() / 4)))
            .socketTimeout(socketTimeout)
            .useIdleConnectionReaper(false)
            .proxyConfiguration(noProxy().build())
            .httpRoutePlanner(routes)
            .credentialsProvider(routes);
    config
        .network()
        .truststore()
        .ifPresent(it -> builder.tlsTrustManagersProvider(() -> trust(it)));
    http = builder.build();
  }

  /** Without a socket timeout: an upload may still be draining while its answer is awaited. */
  static Link toStore(ObjectStoreConfig config) {
    return new Link(config, new Routes(proxyOf(config), true), Duration.ZERO);
  }

  /** Only a machine's metadata server gives tokens over plain HTTP, and no proxy reaches that. */
  static Link toTokenService(ObjectStoreConfig config) {
    return new Link(
        config, new Routes(proxyOf(config), false), Duration.ofMillis(config.timeoutMs()));
  }

  /** That of the settings, else that of the JVM or the environment. */
  static ProxyConfiguration proxyOf(ObjectStoreConfig config) {
    var proxy =
        config.network().proxy().map(noProxy()::endpoint).orElseGet(ProxyConfiguration::builder);
    config.network().proxyLogin().ifPresent(it -> proxy.username(it.id()).password(it.secret()));
    return proxy.build();
  }

  private static ProxyConfiguration.Builder noProxy() {
    return ProxyConfiguration.builder()
        .useSystemPropertyValues(false)
        .useEnvironmentVariableValues(false);
  }

  private static TrustManager[] trust(ObjectStoreConfig.Truststore store) {
    Map<String, String> settings =
        new HashMap<>(
            Map.of(
                "ssl.truststore.location", store.location(), "ssl.truststore.type", store.type()));
    store.password().ifPresent(it -> settings.put("ssl.truststore.password", it.text()));
    String problem = "it shows no certificate; is remote.storage.ssl.truststore.password set?";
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
    ExecutableHttpRequest exchange = http.prepareRequest(request);
    Progress.current().beginExchange(exchange::abort);
    return new ExecutableHttpRequest() {
      @Override
      public HttpExecuteResponse call() throws IOException {
        try {
          HttpExecuteResponse answer = exchange.call();
          return answer.httpResponse().isSuccessful() ? watched(answer) : answer;
        } catch (SSLHandshakeException e) {
          if (e.getCause() instanceof GeneralSecurityException) {
            throw new ObjectStoreException(
                Reason.MISCONFIGURED,
                "the certificate of %s is refused; a private CA belongs in remote.storage.ssl.truststore.location (%s)"
                    .formatted(request.httpRequest().host(), e.getMessage()));
          }
          throw e;
        }
      }

      @Override
      public void abort() {
        exchange.abort();
      }
    };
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
