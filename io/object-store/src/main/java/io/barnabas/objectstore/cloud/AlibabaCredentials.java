package io.barnabas.objectstore.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.config.ObjectStoreConfig;
import io.barnabas.environment.text.UserText;
import io.barnabas.objectstore.cloud.RenewedToken.Grant;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.protocols.jsoncore.JsonNode;

/**
 * Finds credentials for Alibaba OSS. Tries the key locations of the AWS SDK and of Alibaba's
 * library, then a pod's RAM role (RRSA), then the ECS instance's RAM role.
 */
final class AlibabaCredentials implements AwsCredentialsProvider, AutoCloseable {
  private static final String ROLES = "/latest/meta-data/ram/security-credentials/";
  private static final int MAX_RESPONSE_BYTES = 64 << 10;
  private static final ByteBuffer NO_CONTENT = ByteBuffer.allocate(0);

  /** The assumed lifetime of credentials without an expiry, which reloads them after a minute. */
  private static final int KEY_SECONDS = 300;

  /** The AWS SDK's credential sources, except Amazon's metadata server and token service. */
  private final AwsCredentialsProviderChain awsSources =
      AwsCredentialsProviderChain.of(
          SystemPropertyCredentialsProvider.create(),
          EnvironmentVariableCredentialsProvider.create(),
          ProfileCredentialsProvider.create(),
          ContainerCredentialsProvider.builder().build());

  private final RenewedToken<AwsCredentials> token =
      new RenewedToken<>(
          this::fetch,
          "give this process a RAM role, or set remote.storage.s3.access.key.id and remote.storage.s3.secret.access.key");
  private final boolean isPod = variable("OIDC_TOKEN_FILE").isPresent();
  private final Link link;

  /** Set once an AWS source has worked, so that a failed renewal cannot switch identities. */
  private volatile boolean usesAwsSources;

  AlibabaCredentials(ObjectStoreConfig config) {
    link = isPod ? Link.toTokenService(config) : Link.toMetadataServer(config);
  }

  @Override
  public AwsCredentials resolveCredentials() {
    return token.current();
  }

  private Grant<AwsCredentials> fetch() throws IOException {
    Optional<AwsCredentials> keys = findKeys();
    if (keys.isPresent()) {
      return new Grant<>(
          keys.get(), keys.get().expirationTime().orElse(Instant.now().plusSeconds(KEY_SECONDS)));
    }
    JsonNode session = isPod ? assumeRole() : instanceRole();
    return new Grant<>(
        AwsSessionCredentials.create(
            field(session, "AccessKeyId").text(),
            field(session, "AccessKeySecret").text(),
            field(session, "SecurityToken").text()),
        Instant.parse(field(session, "Expiration").text()));
  }

  private Optional<AwsCredentials> findKeys() throws IOException {
    try {
      AwsCredentials found = awsSources.resolveCredentials();
      usesAwsSources = true;
      return Optional.of(found);
    } catch (SdkException e) {
      if (usesAwsSources) {
        throw e;
      }
    }
    if (variable("ACCESS_KEY_ID").isEmpty()) {
      return Optional.empty();
    }
    String id = required("ACCESS_KEY_ID");
    String secret = required("ACCESS_KEY_SECRET");
    return Optional.of(
        variable("SECURITY_TOKEN")
            .<AwsCredentials>map(it -> AwsSessionCredentials.create(id, secret, it))
            .orElse(AwsBasicCredentials.create(id, secret)));
  }

  /** Sends an unsigned request. Rereads the token file each time, as the kubelet rotates it. */
  private JsonNode assumeRole() throws IOException {
    String form =
        Map.of(
                "RoleArn", required("ROLE_ARN"),
                "OIDCProviderArn", required("OIDC_PROVIDER_ARN"),
                "OIDCToken", UserText.read(Path.of(required("OIDC_TOKEN_FILE"))).strip(),
                "RoleSessionName", variable("ROLE_SESSION_NAME").orElse("barnabas"))
            .entrySet()
            .stream()
            .map(it -> it.getKey() + "=" + URLEncoder.encode(it.getValue(), UTF_8))
            .collect(Collectors.joining("&"));
    var request =
        request(SdkHttpMethod.POST, stsEndpoint(), "/")
            .putRawQueryParameter("Action", "AssumeRoleWithOIDC")
            .putRawQueryParameter("Format", "JSON")
            .putRawQueryParameter("Version", "2015-04-01")
            .putRawQueryParameter(
                "Timestamp", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
            .putHeader("Content-Type", "application/x-www-form-urlencoded");
    return field(parse(send(request, UTF_8.encode(form))), "Credentials");
  }

  private static String stsEndpoint() {
    String service = isOn("VPC_ENDPOINT_ENABLED") ? "sts-vpc." : "sts.";
    String endpoint =
        variable("STS_ENDPOINT")
            .or(() -> variable("STS_REGION").map(it -> service + it + ".aliyuncs.com"))
            .orElse("sts.aliyuncs.com");
    return endpoint.contains("://") ? endpoint : "https://" + endpoint;
  }

  /** Uses the metadata server's hardened mode, which every instance accepts. */
  private JsonNode instanceRole() throws IOException {
    if (isOn("ECS_METADATA_DISABLED")) {
      throw new IOException("ALIBABA_CLOUD_ECS_METADATA_DISABLED is set");
    }
    String server = variable("ECS_METADATA_ENDPOINT").orElse("http://100.100.100.200");
    String ticket =
        send(
            request(SdkHttpMethod.PUT, server, "/latest/api/token")
                .putHeader("X-aliyun-ecs-metadata-token-ttl-seconds", "300"),
            NO_CONTENT);
    Optional<String> named = variable("ECS_METADATA");
    String role = named.isPresent() ? named.get() : metadata(server, ROLES, ticket);
    return parse(metadata(server, ROLES + role, ticket));
  }

  private String metadata(String server, String path, String ticket) throws IOException {
    return send(
        request(SdkHttpMethod.GET, server, path).putHeader("X-aliyun-ecs-metadata-token", ticket),
        NO_CONTENT);
  }

  private static SdkHttpRequest.Builder request(SdkHttpMethod method, String server, String path) {
    return SdkHttpRequest.builder().method(method).uri(URI.create(server).resolve(path));
  }

  private String send(SdkHttpRequest.Builder request, ByteBuffer content) throws IOException {
    HttpExecuteResponse response = link.send(request, content);
    try (InputStream body = Link.bodyOf(response)) {
      String text = new String(body.readNBytes(MAX_RESPONSE_BYTES), UTF_8).strip();
      if (!response.httpResponse().isSuccessful()) {
        throw new IOException(
            "%s%s responded with HTTP %d %.400s"
                .formatted(
                    request.host(),
                    request.encodedPath(),
                    response.httpResponse().statusCode(),
                    text));
      }
      return text;
    }
  }

  private static JsonNode parse(String text) throws IOException {
    try {
      return JsonNode.parser().parse(text);
    } catch (RuntimeException _) {
      // The parser's message may quote a secret.
      throw new IOException("the token service's response is not JSON");
    }
  }

  private static JsonNode field(JsonNode response, String name) throws IOException {
    return response
        .field(name)
        .orElseThrow(() -> new IOException("the token service's response has no " + name));
  }

  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv("ALIBABA_CLOUD_" + name))
        .map(String::strip)
        .filter(it -> !it.isEmpty());
  }

  private static String required(String name) throws IOException {
    return variable(name)
        .orElseThrow(() -> new IOException("ALIBABA_CLOUD_" + name + " is not set"));
  }

  private static boolean isOn(String name) {
    return variable(name).filter(Boolean::parseBoolean).isPresent();
  }

  @Override
  public void close() {
    awsSources.close();
    link.close();
  }
}
