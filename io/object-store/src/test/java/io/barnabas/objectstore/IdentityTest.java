package io.barnabas.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Credentials that a process finds in its environment. Each child has no environment, home or host
 * names but this test's. {@code -Darchive=FOLDER} runs it on an unpacked archive.
 */
@Tag("slow")
class IdentityTest {
  private static final String AWS_GRANT =
      """
      <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
      <AccessKeyId>GRANTED</AccessKeyId><SecretAccessKey>s</SecretAccessKey>
      <SessionToken>t</SessionToken><Expiration>2099-01-01T00:00:00Z</Expiration>
      </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
      """;
  private static final String OAUTH_GRANT =
      """
      {"access_token": "GRANTED", "token_type": "Bearer", "expires_in": 3600,
       "expires_on": "4070908800", "resource": "https://storage.azure.com"}
      """;

  private final AtomicInteger calls = new AtomicInteger();
  private final Map<String, String> environment = new HashMap<>();

  /** Nothing listens there. */
  private final String behindProxy = "https://127.0.0.1:" + Loopback.freeAddress().getPort();

  @AutoClose private final WebServer server = new WebServer(this::serve);
  @TempDir Path home;

  /** The object's content is the headers of its request. */
  private void serve(HttpExchange call) throws IOException {
    calls.incrementAndGet();
    call.getResponseHeaders().add("Metadata-Flavor", "Google");
    String path = call.getRequestURI().getPath();
    String grant =
        path.endsWith("universe-domain")
            ? "googleapis.com"
            : path.equals("/") ? AWS_GRANT : OAUTH_GRANT;
    Loopback.answer(
        call, 200, path.endsWith("/a") ? call.getRequestHeaders().entrySet().toString() : grant);
  }

  @BeforeEach
  void keepMetadataRequestsHere() {
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    environment.put("AWS_ENDPOINT_URL_STS", server.url());
    environment.put("AZURE_POD_IDENTITY_AUTHORITY_HOST", server.url());
    environment.put("GCE_METADATA_HOST", "127.0.0.1:" + server.port());
  }

  @Test
  @Tag("long")
  void anAwsWebIdentitySignsWithAndWithoutAProxy() throws Exception {
    environment.put("AWS_REGION", "us-east-1");
    environment.put("AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/test");
    environment.put("AWS_WEB_IDENTITY_TOKEN_FILE", tokenFile());
    var settings = StoreFixture.s3Settings("http://store.test:" + server.port(), "");
    settings.put("remote.storage.s3.path.style", "false");
    settings.put("remote.storage.s3.region", "eu-west-1");
    assertThat(read(settings))
        .contains("Credential=GRANTED/", "/eu-west-1/s3/", "barnabas.store.test");
    environment.put("AWS_ENDPOINT_URL_STS", behindProxy);
    assertThat(readThroughProxy(StoreFixture.s3Settings(behindProxy, ""))).contains("=GRANTED/");
  }

  @Test
  @Tag("long")
  void withoutCredentialsNothingIsSent() throws IOException {
    assertThat(read(StoreFixture.s3Settings(server.url(), "")))
        .contains("DENIED", "no credentials");
    assertThat(calls).hasValue(0);
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"AZURE_FEDERATED_TOKEN_FILE", "AZURE_CLIENT_SECRET"})
  void anAzureApplicationGetsItsTokenThroughTheProxy(String variable) throws Exception {
    environment.put("AZURE_AUTHORITY_HOST", behindProxy);
    environment.put("AZURE_TENANT_ID", "tenant");
    environment.put("AZURE_CLIENT_ID", "client");
    environment.put(variable, tokenFile());
    assertThat(readThroughProxy(StoreFixture.azureSettings(behindProxy, "")))
        .contains("Bearer GRANTED");
  }

  @Test
  void anAzureManagedIdentityBypassesTheProxy() throws Exception {
    environment.put("IDENTITY_ENDPOINT", server.url() + "/token");
    environment.put("IDENTITY_HEADER", "unused");
    assertThat(readThroughProxy(StoreFixture.azureSettings(behindProxy, "")))
        .contains("Bearer GRANTED");
  }

  @Test
  @Tag("long")
  void aGoogleMachineAccountBypassesTheProxy() throws Exception {
    var settings =
        Map.of(
            "remote.storage.url", "gs://barnabas", "remote.storage.gcs.endpoint.url", behindProxy);
    assertThat(readThroughProxy(new TreeMap<>(settings))).contains("Bearer GRANTED");
  }

  private String tokenFile() throws IOException {
    return Files.writeString(home.resolve("token"), "token").toString();
  }

  private String readThroughProxy(Map<String, String> settings) throws Exception {
    try (Relay gateway = Relay.tls(server.port(), PrivateCa.load().serverContext());
        Relay proxy = Relay.proxy(gateway.port(), "me:secret")) {
      settings.put("remote.storage.proxy.url", "http://127.0.0.1:" + proxy.port());
      settings.put("remote.storage.proxy.username", "me");
      settings.put("remote.storage.proxy.password", "secret");
      settings.put("remote.storage.ssl.truststore.location", PrivateCa.PKCS12.toString());
      settings.put("remote.storage.ssl.truststore.password", PrivateCa.PASSWORD);
      return read(settings);
    }
  }

  private String read(Map<String, String> settings) throws IOException {
    settings.keySet().removeIf(it -> it.contains(".key"));
    String archive = System.getProperty("archive");
    Path hosts = Files.writeString(home.resolve("hosts"), "127.0.0.1 barnabas.store.test\n");
    var child =
        new ProcessBuilder(
            (archive == null ? System.getProperty("java.home") : archive + "/runtime")
                + "/bin/java",
            "-XX:TieredStopAtLevel=1",
            "-Duser.home=" + home,
            "-Djdk.net.hosts.file=" + hosts,
            "-cp",
            archive == null
                ? System.getProperty("java.class.path")
                : archive + "/libs/*:target/test-classes",
            ReadObject.class.getName());
    settings.entrySet().forEach(it -> child.command().add(it.toString()));
    child.environment().clear();
    child.environment().putAll(environment);
    return new String(
        child.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8);
  }
}
