package io.barnabas.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reads an object in a child process, from one server that acts as the store and as every token
 * service. The child sees only the environment, home folder and host names that the test gives it.
 * {@code -Darchive=FOLDER} runs the child from an unpacked release archive.
 */
abstract class ProcessFixture {
  private static final String ALIBABA_GRANT =
      """
      {"Code": "Success", "AccessKeyId": "GRANTED", "AccessKeySecret": "s",
       "SecurityToken": "session", "Expiration": "%s"}
      """;

  final Map<String, String> environment = new HashMap<>();
  final List<String> options = new ArrayList<>();

  /** The address and the body of each request. */
  final List<String> calls = new CopyOnWriteArrayList<>();

  volatile int tokenSeconds = 3600;
  volatile int tokenStatus = 200;

  /** An address where nothing listens, so that requests succeed only through the proxy. */
  final String behindProxy = "https://127.0.0.1:" + Loopback.freeAddress().getPort();

  @AutoClose final WebServer server = new WebServer(this::serve);
  @TempDir Path home;

  private final List<Process> children = new ArrayList<>();

  /** Echoes the request's headers as the object's content. */
  private void serve(HttpExchange call) throws IOException {
    String asked =
        call.getRequestURI() + " " + new String(call.getRequestBody().readAllBytes(), UTF_8);
    calls.add(asked);
    String path = call.getRequestURI().getPath();
    if (path.endsWith("/a")) {
      Loopback.answer(call, 200, call.getRequestHeaders().entrySet().toString());
    } else if (tokenStatus != 200) {
      Loopback.answer(call, tokenStatus, "{\"Code\": \"TryLater\"}");
    } else if (path.startsWith("/latest/meta-data")
        && !"ticket".equals(call.getRequestHeaders().getFirst("X-aliyun-ecs-metadata-token"))) {
      Loopback.answer(call, 403, "");
    } else {
      call.getResponseHeaders().add("Metadata-Flavor", "Google");
      Loopback.answer(call, 200, grant(path, asked));
    }
  }

  private static String awsGrant(String action, Instant expiry) {
    return """
      <%1$sResponse><%1$sResult><Credentials>
      <AccessKeyId>GRANTED</AccessKeyId><SecretAccessKey>s</SecretAccessKey>
      <SessionToken>t</SessionToken><Expiration>%2$s</Expiration>
      </Credentials></%1$sResult></%1$sResponse>
      """
        .formatted(action, expiry);
  }

  private static String oauthGrant(long seconds, long expirySeconds) {
    return """
      {"access_token": "GRANTED", "token_type": "Bearer", "expires_in": %d,
       "expires_on": "%d", "resource": "https://storage.azure.com"}
      """
        .formatted(seconds, expirySeconds);
  }

  private String grant(String path, String asked) {
    Instant expiry = Instant.now().plusSeconds(tokenSeconds).truncatedTo(ChronoUnit.SECONDS);
    return switch (path) {
      case "/latest/api/token" -> "ticket";
      case "/latest/meta-data/ram/security-credentials/" -> "broker-role";
      case "/latest/meta-data/ram/security-credentials/broker-role" ->
          ALIBABA_GRANT.formatted(expiry);
      case "/" ->
          asked.contains("=AssumeRoleWithOIDC")
              ? "{\"Credentials\": " + ALIBABA_GRANT.formatted(expiry) + "}"
              : awsGrant(asked.replaceFirst(".*Action=(\\w+).*", "$1"), expiry);
      default ->
          path.endsWith("universe-domain")
              ? "googleapis.com"
              : oauthGrant(tokenSeconds, expiry.getEpochSecond());
    };
  }

  @BeforeEach
  void keepMetadataRequestsHere() {
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    environment.put("AZURE_POD_IDENTITY_AUTHORITY_HOST", server.url());
    environment.put("GCE_METADATA_HOST", "127.0.0.1:" + server.port());
    environment.put("ALIBABA_CLOUD_ECS_METADATA_ENDPOINT", server.url());
    putTokenServicesAt(server.url());
  }

  @AfterEach
  void endChildren() {
    children.forEach(Process::destroyForcibly);
  }

  void putTokenServicesAt(String url) {
    environment.put("AWS_ENDPOINT_URL_STS", url);
    environment.put("ALIBABA_CLOUD_STS_ENDPOINT", url);
  }

  /** Gives the child an identity, and returns the settings of a store that uses that identity. */
  Map<String, String> storeFor(String identity, String endpoint) throws IOException {
    Map<String, String> s3 = StoreFixture.s3Settings(endpoint, "");
    switch (identity) {
      case "AWS web identity" -> {
        environment.put("AWS_REGION", "us-east-1");
        environment.put("AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/test");
        environment.put("AWS_WEB_IDENTITY_TOKEN_FILE", tokenFile());
      }
      case "AWS profile" -> {
        environment.put("AWS_REGION", "us-east-1");
        Files.writeString(
            Files.createDirectories(home.resolve(".aws")).resolve("credentials"),
            """
            [default]
            role_arn = arn:aws:iam::123456789012:role/test
            source_profile = user
            [user]
            aws_access_key_id = user
            aws_secret_access_key = secret
            """);
      }
      case "Alibaba RRSA" -> {
        environment.put("ALIBABA_CLOUD_ROLE_ARN", "acs:ram::1:role/test");
        environment.put("ALIBABA_CLOUD_OIDC_PROVIDER_ARN", "acs:ram::1:oidc-provider/ack");
        environment.put("ALIBABA_CLOUD_OIDC_TOKEN_FILE", tokenFile());
        s3.put("remote.storage.url", "oss://barnabas");
      }
      case "Alibaba machine" -> s3.put("remote.storage.url", "oss://barnabas");
      case "Azure machine" -> {
        environment.put("IDENTITY_ENDPOINT", server.url() + "/token");
        environment.put("IDENTITY_HEADER", "unused");
        return StoreFixture.azureSettings(endpoint, "");
      }
      case "Google machine" -> {
        return new TreeMap<>(
            Map.of(
                "remote.storage.url",
                "gs://barnabas",
                "remote.storage.gcs.endpoint.url",
                endpoint));
      }
      default -> throw new IllegalArgumentException(identity);
    }
    return s3;
  }

  String tokenFile() throws IOException {
    return Files.writeString(home.resolve("token"), "token").toString();
  }

  String read(Map<String, String> settings) throws IOException {
    return readIn(start(settings));
  }

  /** Makes the child read the object once more, and returns its output. */
  static String readIn(Process child) {
    new PrintStream(child.getOutputStream(), true, UTF_8).println();
    return child
        .inputReader(UTF_8)
        .lines()
        .takeWhile(it -> !it.equals(ReadObject.END))
        .collect(Collectors.joining("\n"));
  }

  /** Starts a child, after removing the access keys from the settings. */
  Process start(Map<String, String> settings) throws IOException {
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
            "-Dinteractive=true",
            "-cp",
            archive == null
                ? System.getProperty("java.class.path")
                : archive + "/libs/*:target/test-classes");
    child.command().addAll(options);
    child.command().add(ReadObject.class.getName());
    settings.entrySet().forEach(it -> child.command().add(it.toString()));
    child.environment().clear();
    child.environment().putAll(environment);
    children.add(child.redirectErrorStream(true).start());
    return children.getLast();
  }
}
