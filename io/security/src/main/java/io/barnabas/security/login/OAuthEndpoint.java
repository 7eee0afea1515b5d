package io.barnabas.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.text.UserText;
import io.barnabas.security.proxy.ForwardProxy;
import io.barnabas.security.proxy.Proxies;
import io.barnabas.security.tls.JdkTls;
import io.barnabas.security.tls.TlsSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.security.cert.CertificateException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Reads from an OAuth provider or from a file, with blocking calls. As in Kafka, HTTPS uses the
 * login module's {@code ssl.*} options, or else the JVM's trust store. Redirects are followed only
 * when fetching keys.
 */
public final class OAuthEndpoint {
  private static final int MAX_BYTES = 1 << 20;
  private static final int TIMEOUT_MS = 10_000;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final Pattern ERROR_CODE = Pattern.compile("\"error\"\\s*:\\s*\"([a-z_]{1,40})\"");

  /** The JDK reports a proxy's response to CONNECT only in an exception's message. */
  private static final Pattern TUNNEL_REFUSED =
      Pattern.compile("Proxy returns \"HTTP/\\S+ 4(?!29)");

  private final URL url;
  private final Proxies proxies;
  private final @Nullable SSLSocketFactory tls;
  private final int connectTimeoutMs;
  private final int readTimeoutMs;
  private final Backoff backoff;

  /**
   * @param urlSetting the name of the setting that holds the URL
   * @param retryPrefix the prefix of this endpoint's {@code retry.backoff.ms} settings
   * @param options the login module's options
   * @throws InvalidLoginException if a setting can't be used
   */
  public OAuthEndpoint(
      String urlSetting,
      String retryPrefix,
      Map<String, String> options,
      Function<String, @Nullable String> settings) {
    this(urlSetting, retryPrefix, options, settings, Proxies.ofProcess());
  }

  OAuthEndpoint(
      String urlSetting,
      String retryPrefix,
      Map<String, String> options,
      Function<String, @Nullable String> settings,
      Proxies proxies) {
    this.proxies = proxies;
    url = url(urlSetting, Objects.requireNonNullElse(settings.apply(urlSetting), "").strip());
    boolean hasOwnTls = options.keySet().stream().anyMatch(name -> name.startsWith("ssl."));
    tls = hasOwnTls ? JdkTls.load(TlsSettings.from(options::get)).socketFactory() : null;
    connectTimeoutMs = millis(settings, "sasl.login.connect.timeout.ms", TIMEOUT_MS);
    readTimeoutMs = millis(settings, "sasl.login.read.timeout.ms", TIMEOUT_MS);
    backoff =
        new Backoff(
            Math.max(1, millis(settings, retryPrefix + "retry.backoff.ms", 100)),
            millis(settings, retryPrefix + "retry.backoff.max.ms", 10_000));
  }

  private static URL url(String setting, String text) {
    if (!text.matches("(?i)(https?|file):/\\S+")) {
      throw new InvalidLoginException(
          "OAUTHBEARER needs " + setting + ", with https:, http: or file:");
    }
    try {
      return URI.create(text).toURL();
    } catch (IOException | IllegalArgumentException e) {
      throw new InvalidLoginException("Invalid value for configuration " + setting + ": not a URL");
    }
  }

  private static int millis(
      Function<String, @Nullable String> settings, String name, int otherwise) {
    String text = settings.apply(name);
    if (text != null && !text.strip().matches("\\d{1,18}")) {
      throw new InvalidLoginException(
          "Invalid value "
              + text
              + " for configuration "
              + name
              + ": not a number of milliseconds");
    }
    return text == null
        ? otherwise
        : (int) Math.min(Integer.MAX_VALUE, Long.parseLong(text.strip()));
  }

  boolean isFile() {
    return url.getProtocol().equals("file");
  }

  /** Returns the file's content, or the body of the response to a GET request. */
  public String get() throws IOException {
    return isFile() ? read(url.openStream()) : withRetries(null);
  }

  String post(String authorization, String form) throws IOException {
    return withRetries(new Post(authorization, form));
  }

  /** A failure that is not worth retrying. */
  static final class RefusalException extends IOException {
    RefusalException(IOException cause) {
      super(cause.getMessage(), cause);
    }
  }

  private record Post(String authorization, String form) {}

  /**
   * Retries with exponential backoff. As in Kafka, the maximum backoff also limits the total time
   * of all attempts.
   */
  private String withRetries(@Nullable Post post) throws IOException {
    long startNs = System.nanoTime();
    for (int attempt = 1; ; attempt++) {
      try {
        return exchange(post);
      } catch (IOException e) {
        long leftMs = backoff.maxMs() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        if (e instanceof RefusalException || leftMs <= 0) {
          throw e;
        }
        pause(Math.min(backoff.nominalMs(attempt), leftMs));
      }
    }
  }

  /** Unlike the JDK's HttpClient, HttpURLConnection takes a host name with an underscore. */
  private String exchange(@Nullable Post post) throws IOException {
    ForwardProxy proxy = proxies.find(url.getProtocol(), url.getHost(), url.getPort()).orElse(null);
    HttpURLConnection http = open(proxy);
    int status = 0;
    try {
      if (post != null) {
        http.setInstanceFollowRedirects(false);
        http.setRequestProperty("Authorization", post.authorization());
        http.setDoOutput(true);
        http.getOutputStream().write(post.form().getBytes(UTF_8));
      }
      status = http.getResponseCode();
      if (status / 100 != 2) {
        throw new IOException("HTTP " + status + errorCodeOf(http));
      }
      return read(http.getInputStream());
    } catch (IOException e) {
      IOException failure =
          proxy != null && (status == 0 || ForwardProxy.mayFailWith(status))
              ? new IOException(e.getMessage() + " (" + proxy.advice() + ")", e)
              : e;
      boolean isFinal =
          !isTransient(status)
              || e.getCause() instanceof CertificateException
              || TUNNEL_REFUSED.matcher(String.valueOf(e.getMessage())).find();
      throw isFinal ? new RefusalException(failure) : failure;
    } finally {
      http.disconnect();
    }
  }

  /**
   * Extracts only the error code (RFC 6749, 5.2), because the error description may quote the
   * request.
   */
  private String errorCodeOf(HttpURLConnection http) {
    try {
      InputStream body = http.getErrorStream();
      Matcher code = ERROR_CODE.matcher(read(body == null ? http.getInputStream() : body));
      return code.find() ? " " + code.group(1) : "";
    } catch (IOException noBody) {
      return "";
    }
  }

  private static boolean isTransient(int status) {
    return status == 0
        || status == TOO_MANY_REQUESTS
        || status >= HttpURLConnection.HTTP_INTERNAL_ERROR;
  }

  private static void pause(long ms) throws IOException {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private HttpURLConnection open(@Nullable ForwardProxy proxy) throws IOException {
    HttpURLConnection http;
    if (proxy != null) {
      http = (HttpURLConnection) url.openConnection(proxy.toJdk());
      if (proxy.hasLogin()) {
        http.setAuthenticator(proxy.authenticator());
      }
    } else if (Proxies.isMetadataServer(url.getHost())) {
      http = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
    } else {
      http = (HttpURLConnection) url.openConnection();
    }
    if (tls != null && http instanceof HttpsURLConnection https) {
      https.setSSLSocketFactory(tls);
    }
    http.setConnectTimeout(connectTimeoutMs);
    http.setReadTimeout(readTimeoutMs);
    http.setRequestProperty("Accept", "application/json");
    return http;
  }

  private String read(InputStream in) throws IOException {
    try (in) {
      byte[] content = in.readNBytes(MAX_BYTES + 1);
      if (content.length > MAX_BYTES) {
        throw new IOException("more than " + MAX_BYTES + " bytes");
      }
      return UserText.decode(content, toString(), null);
    }
  }

  /** Omits the credentials and the query, because the result is logged. */
  @Override
  public String toString() {
    return url.toString().replaceFirst("[?#].*", "").replaceFirst("//[^/]*@", "//");
  }
}
