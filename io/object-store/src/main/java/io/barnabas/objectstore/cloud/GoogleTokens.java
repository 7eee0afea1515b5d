package io.barnabas.objectstore.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.api.client.http.HttpTransport;
import com.google.api.client.http.LowLevelHttpRequest;
import com.google.api.client.http.LowLevelHttpResponse;
import com.google.api.client.testing.http.MockLowLevelHttpResponse;
import com.google.auth.oauth2.GoogleCredentials;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.environment.text.UserText;
import io.barnabas.metadata.config.ObjectStoreConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;

/** Gets and renews OAuth tokens by Google's library, to which it lends a {@link Link}. */
final class GoogleTokens extends HttpTransport {
  /** Federated identities need this one to act as a service account. Roles limit the access. */
  private static final String SCOPE = "https://www.googleapis.com/auth/cloud-platform";

  private final Link link;
  private final URI endpoint;
  private final GoogleCredentials credentials;

  GoogleTokens(ObjectStoreConfig.Google google, Link link) {
    this.link = link;
    endpoint = google.endpoint();
    try {
      credentials = find(google).createScoped(SCOPE);
    } catch (IOException e) {
      throw new ObjectStoreException(
          Reason.DENIED,
          "no credentials; give this process a service account, or check remote.storage.gcs.credentials.path. "
              + e.getMessage());
    }
  }

  private GoogleCredentials find(ObjectStoreConfig.Google google) throws IOException {
    if (google.keyFile().isPresent()) {
      return parse("path", UserText.read(Path.of(google.keyFile().get())));
    }
    return google.key().isPresent()
        ? parse("json", google.key().get().text())
        : GoogleCredentials.getApplicationDefault(() -> this);
  }

  @SuppressWarnings("deprecation") // for files from strangers; this one is the operator's
  private GoogleCredentials parse(String setting, String json) {
    try {
      return GoogleCredentials.fromStream(new BufferStream(UTF_8.encode(json)), () -> this);
    } catch (IOException | RuntimeException e) {
      // The parser's message may quote the key.
      throw new ObjectStoreException(
          Reason.MISCONFIGURED,
          "remote.storage.gcs.credentials."
              + setting
              + " does not give Google credentials in JSON");
    }
  }

  Map<String, List<String>> headers() {
    try {
      return credentials.getRequestMetadata(endpoint);
    } catch (IOException | IllegalArgumentException e) {
      throw new ObjectStoreException(
          Reason.DENIED,
          "Google gives no token: " + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
    }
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
      @SuppressWarnings("deprecation") // the library's own signature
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

  /** The "mock" is the library's only plain holder of a response. */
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
