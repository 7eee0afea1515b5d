package io.barnabas.objectstore.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.api.client.http.HttpTransport;
import com.google.api.client.http.LowLevelHttpRequest;
import com.google.api.client.http.LowLevelHttpResponse;
import com.google.api.client.testing.http.MockLowLevelHttpResponse;
import com.google.auth.oauth2.AccessToken;
import com.google.auth.oauth2.ComputeEngineCredentials;
import com.google.auth.oauth2.GoogleCredentials;
import io.barnabas.config.ObjectStoreConfig;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.environment.text.UserText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;

/** Gets and renews OAuth tokens with Google's library, over a {@link Link}. */
final class GoogleTokens extends HttpTransport {
  /** Federated identities need this broad scope to act as a service account. Roles limit access. */
  private static final String SCOPE = "https://www.googleapis.com/auth/cloud-platform";

  private static final String REMEDY =
      "give this process a service account, or check remote.storage.gcs.credentials.path";
  private static final String DEFAULT_FILE = "GOOGLE_APPLICATION_CREDENTIALS";

  private final Link link;
  private final URI endpoint;
  private final GoogleCredentials credentials;
  private final RenewedToken<Map<String, List<String>>> token =
      new RenewedToken<>(this::fetch, REMEDY);

  GoogleTokens(ObjectStoreConfig config, ObjectStoreConfig.Google google) {
    endpoint = google.endpoint();
    try {
      credentials = find(google).createScoped(SCOPE);
    } catch (IOException e) {
      throw new ObjectStoreException(
          Reason.DENIED, "no credentials; " + REMEDY + ". " + e.getMessage());
    }
    link =
        credentials instanceof ComputeEngineCredentials
            ? Link.toMetadataServer(config)
            : Link.toTokenService(config);
  }

  private GoogleCredentials find(ObjectStoreConfig.Google google) throws IOException {
    if (google.keyFile().isPresent()) {
      return parse(
          "remote.storage.gcs.credentials.path", UserText.read(Path.of(google.keyFile().get())));
    }
    if (google.key().isPresent()) {
      return parse("remote.storage.gcs.credentials.json", google.key().get().text());
    }
    GoogleCredentials found = applicationDefault();
    return variable("GOOGLE_CLOUD_QUOTA_PROJECT").map(found::createWithQuotaProject).orElse(found);
  }

  /**
   * Reimplements the library's default lookup. The library caches an unresponsive metadata server
   * for the whole JVM, but a new pod's server may take seconds to start.
   */
  private GoogleCredentials applicationDefault() throws IOException {
    Path ofGcloud =
        Path.of(
            variable("CLOUDSDK_CONFIG").orElse(System.getProperty("user.home") + "/.config/gcloud"),
            "application_default_credentials.json");
    Optional<Path> file =
        variable(DEFAULT_FILE)
            .map(Path::of)
            .or(() -> Optional.of(ofGcloud).filter(Files::isRegularFile));
    if (file.isPresent()) {
      return parse(file.get().toString(), UserText.read(file.get()));
    }
    if (variable("NO_GCE_CHECK").filter(Boolean::parseBoolean).isPresent()) {
      throw new IOException("NO_GCE_CHECK is set, and " + DEFAULT_FILE + " is not");
    }
    return ComputeEngineCredentials.newBuilder().setHttpTransportFactory(() -> this).build();
  }

  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name)).filter(it -> !it.isEmpty());
  }

  @SuppressWarnings("deprecation") // deprecated for untrusted files; this is the operator's
  private GoogleCredentials parse(String source, String json) {
    try {
      return GoogleCredentials.fromStream(new BufferStream(UTF_8.encode(json)), () -> this);
    } catch (IOException | RuntimeException e) {
      // The parser's message may quote the key.
      throw new ObjectStoreException(
          Reason.MISCONFIGURED, source + " does not contain Google credentials in JSON");
    }
  }

  Map<String, List<String>> headers() {
    return token.current();
  }

  void close() {
    link.close();
  }

  /**
   * A token that the library signs itself reports no expiry, so it is fetched for every request.
   */
  private RenewedToken.Grant<Map<String, List<String>>> fetch() throws IOException {
    return new RenewedToken.Grant<>(
        credentials.getRequestMetadata(endpoint),
        Optional.ofNullable(credentials.getAccessToken())
            .map(AccessToken::getExpirationTime)
            .map(Date::toInstant)
            .orElse(Instant.EPOCH));
  }

  @Override
  protected LowLevelHttpRequest buildRequest(String method, String url) {
    var request =
        SdkHttpRequest.builder().method(SdkHttpMethod.fromValue(method)).uri(URI.create(url));
    return new LowLevelHttpRequest() {
      @Override
      public void addHeader(String name, String value) {
        request.appendHeader(name, value);
      }

      @Override
      @SuppressWarnings("deprecation") // the library's own method uses a deprecated type
      public LowLevelHttpResponse execute() throws IOException {
        var content = new ByteArrayOutputStream();
        if (getStreamingContent() != null) {
          getStreamingContent().writeTo(content);
          request.putHeader("Content-Type", getContentType());
        }
        return convert(
            link.send(
                request.removeHeader("Accept-Encoding"), ByteBuffer.wrap(content.toByteArray())));
      }
    };
  }

  /** Uses the "mock" class because it is the library's only plain response holder. */
  private static LowLevelHttpResponse convert(HttpExecuteResponse answer) throws IOException {
    try (InputStream body = Link.bodyOf(answer)) {
      var response = new MockLowLevelHttpResponse();
      answer.httpResponse().forEachHeader((name, all) -> response.addHeader(name, all.getFirst()));
      return response
          .setStatusCode(answer.httpResponse().statusCode())
          .setContent(body.readAllBytes());
    }
  }
}
