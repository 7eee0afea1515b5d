package io.barnabas.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Credentials that a process finds in its environment. */
@Tag("slow")
class IdentityTest extends ProcessFixture {
  @Test
  @Tag("long")
  void anAwsWebIdentitySignsWithAndWithoutAProxy() throws Exception {
    var settings = storeFor("AWS web identity", "http://store.test:" + server.port());
    settings.put("remote.storage.s3.path.style", "false");
    settings.put("remote.storage.s3.region", "eu-west-1");
    assertThat(read(settings))
        .contains("Credential=GRANTED/", "/eu-west-1/s3/", "barnabas.store.test");
    putTokenServicesAt(behindProxy);
    assertThat(readThroughProxy(StoreFixture.s3Settings(behindProxy, ""))).contains("=GRANTED/");
  }

  @Test
  @Tag("long")
  void withoutCredentialsNothingIsSent() throws IOException {
    assertThat(read(StoreFixture.s3Settings(server.url(), "")))
        .contains("DENIED", "no credentials");
    environment.put("ALIBABA_CLOUD_ECS_METADATA_DISABLED", "true");
    assertThat(read(storeFor("Alibaba machine", server.url())))
        .contains("DENIED", "no credentials", "RAM role");
    assertThat(calls).isEmpty();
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
    assertThat(readThroughProxy(storeFor("Azure machine", behindProxy))).contains("Bearer GRANTED");
  }

  @Test
  @Tag("long")
  void aGoogleMachineAccountBypassesTheProxy() throws Exception {
    assertThat(readThroughProxy(storeFor("Google machine", behindProxy)))
        .contains("Bearer GRANTED");
  }

  @Test
  void anEcsRoleSignsWithItsSessionAndBypassesTheProxy() throws Exception {
    assertThat(readThroughProxy(storeFor("Alibaba machine", behindProxy)))
        .contains("Credential=GRANTED/", "X-amz-security-token=[session]");
  }

  @Test
  @Tag("long")
  void anRrsaPodTradesItsTokenAndNeverTakesTheMachinesRole() throws Exception {
    var settings = storeFor("Alibaba RRSA", server.url());
    tokenStatus = 400;
    Process child = start(settings);
    assertThat(readIn(child)).contains("DENIED", "TryLater");
    tokenStatus = 200;
    assertThat(readIn(child)).contains("Credential=GRANTED/", "X-amz-security-token=[session]");
    assertThat(calls.getFirst())
        .contains("OIDCToken=token", "RoleArn=acs%3Aram%3A%3A1%3Arole%2Ftest", "OIDCProviderArn=");
    assertThat(calls).noneMatch(it -> it.contains("/latest/"));
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource({
    "AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY",
    "ALIBABA_CLOUD_ACCESS_KEY_ID, ALIBABA_CLOUD_ACCESS_KEY_SECRET"
  })
  void ossPrefersKeysInTheEnvironmentToARole(String id, String secret) throws IOException {
    environment.put(id, "FIXED");
    environment.put(secret, "secret");
    assertThat(read(storeFor("Alibaba RRSA", server.url()))).contains("Credential=FIXED/");
    assertThat(calls).hasSize(1);
  }

  /** Every vendor's library tries to renew a token that has less than a minute left. */
  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"Azure machine", "Google machine", "AWS web identity", "Alibaba machine"})
  void aTokenServesUntilItExpiresThoughItCannotBeRenewed(String identity) throws IOException {
    tokenSeconds = 55;
    Process child = start(storeFor(identity, server.url()));
    assertThat(readIn(child)).contains("GRANTED");
    tokenStatus = 503;
    calls.clear();
    do {
      assertThat(readIn(child)).contains("GRANTED");
    } while (calls.stream().filter(it -> !it.endsWith("/a ")).count() < 2);
  }

  /** A new pod's metadata server may take a few seconds to start. */
  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"Azure machine", "Google machine", "AWS web identity", "Alibaba machine"})
  void aTokenServiceThatIsDownAtTheStartIsAskedAgain(String identity) throws IOException {
    tokenStatus = 503;
    Process child = start(storeFor(identity, server.url()));
    assertThat(readIn(child)).contains("Cannot read a");
    tokenStatus = 200;
    Loopback.awaitTrue(() -> readIn(child).contains("GRANTED"));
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
}
