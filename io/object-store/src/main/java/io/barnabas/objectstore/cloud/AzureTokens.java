package io.barnabas.objectstore.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.azure.core.credential.AccessToken;
import com.azure.core.credential.TokenCredential;
import com.azure.core.credential.TokenRequestContext;
import com.azure.core.http.HttpClient;
import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpHeaders;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.identity.ClientSecretCredentialBuilder;
import com.azure.identity.ManagedIdentityCredentialBuilder;
import com.azure.identity.WorkloadIdentityCredentialBuilder;
import io.barnabas.config.ObjectStoreConfig;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/** Gets and renews Entra ID tokens with Microsoft's library, over a {@link Link}. */
final class AzureTokens implements HttpClient {
  private static final String SECRET = "AZURE_CLIENT_SECRET";
  private static final String TOKEN_FILE = "AZURE_FEDERATED_TOKEN_FILE";

  private final Link link;
  private final RenewedToken<String> token =
      new RenewedToken<>(
          this::fetch,
          "give this process an Azure identity, or set remote.storage.azure.account.key or remote.storage.azure.sas.token");
  private @Nullable TokenCredential identity;

  AzureTokens(ObjectStoreConfig config) {
    boolean isManaged = System.getenv(SECRET) == null && System.getenv(TOKEN_FILE) == null;
    link = isManaged ? Link.toMetadataServer(config) : Link.toTokenService(config);
  }

  String current() {
    return token.current();
  }

  void close() {
    link.close();
  }

  private RenewedToken.Grant<String> fetch() {
    AccessToken granted =
        identity()
            .getTokenSync(
                new TokenRequestContext().addScopes("https://storage.azure.com/.default"));
    return new RenewedToken.Grant<>(granted.getToken(), granted.getExpiresAt().toInstant());
  }

  private synchronized TokenCredential identity() {
    if (identity == null) {
      identity = findIdentity(System.getenv());
    }
    return identity;
  }

  /** Avoids the library's default credential chain, which falls back to running developer tools. */
  private TokenCredential findIdentity(Map<String, String> environment) {
    if (environment.containsKey(SECRET)) {
      return new ClientSecretCredentialBuilder()
          .httpClient(this)
          .disableInstanceDiscovery()
          .tenantId(environment.get("AZURE_TENANT_ID"))
          .clientId(environment.get("AZURE_CLIENT_ID"))
          .clientSecret(environment.get(SECRET))
          .build();
    }
    return environment.containsKey(TOKEN_FILE)
        ? new WorkloadIdentityCredentialBuilder()
            .httpClient(this)
            .disableInstanceDiscovery()
            .build()
        : new ManagedIdentityCredentialBuilder()
            .httpClient(this)
            .clientId(environment.get("AZURE_CLIENT_ID"))
            .build();
  }

  @Override
  public Mono<HttpResponse> send(HttpRequest asked) {
    return Mono.fromCallable(
        () -> {
          var request =
              SdkHttpRequest.builder()
                  .method(SdkHttpMethod.fromValue(asked.getHttpMethod().name()))
                  .uri(asked.getUrl().toURI());
          asked.getHeaders().forEach(it -> request.putHeader(it.getName(), it.getValue()));
          var content = asked.getBodyAsBinaryData();
          var answer =
              link.send(request, content == null ? ByteBuffer.allocate(0) : content.toByteBuffer());
          try (InputStream body = Link.bodyOf(answer)) {
            return new Answer(asked, answer.httpResponse(), body.readAllBytes());
          }
        });
  }

  private static final class Answer extends HttpResponse {
    private final SdkHttpResponse head;
    private final byte[] body;

    Answer(HttpRequest request, SdkHttpResponse head, byte[] body) {
      super(request);
      this.head = head;
      this.body = body;
    }

    @Override
    public int getStatusCode() {
      return head.statusCode();
    }

    @Override
    @SuppressWarnings("deprecation") // deprecated, but abstract, so it must be implemented
    public String getHeaderValue(String name) {
      return getHeaders().getValue(HttpHeaderName.fromString(name));
    }

    @Override
    public HttpHeaders getHeaders() {
      return new HttpHeaders().setAll(head.headers());
    }

    @Override
    public Flux<ByteBuffer> getBody() {
      return Flux.just(ByteBuffer.wrap(body));
    }

    @Override
    public Mono<byte[]> getBodyAsByteArray() {
      return Mono.just(body);
    }

    @Override
    public Mono<String> getBodyAsString() {
      return getBodyAsString(UTF_8);
    }

    @Override
    public Mono<String> getBodyAsString(Charset charset) {
      return Mono.just(new String(body, charset));
    }
  }
}
