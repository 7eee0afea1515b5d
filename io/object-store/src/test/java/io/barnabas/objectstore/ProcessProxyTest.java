package io.barnabas.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests proxies that are configured by environment variables and JVM properties. */
@Tag("slow")
class ProcessProxyTest extends ProcessFixture {
  @AutoClose private Relay gateway;
  @AutoClose private Relay proxy;

  private final String deadProxy = "http://127.0.0.1:" + Loopback.freeAddress().getPort();

  @BeforeEach
  void startProxy() throws Exception {
    gateway = Relay.tls(server.port(), PrivateCa.load().serverContext());
    proxy = Relay.proxy(gateway.port(), "me:p@ss");
    options.add("-Djavax.net.ssl.trustStore=" + PrivateCa.PKCS12);
    options.add("-Djavax.net.ssl.trustStorePassword=" + PrivateCa.PASSWORD);
  }

  private String proxyUrl() {
    return "http://me:p%40ss@127.0.0.1:" + proxy.port();
  }

  private Map<String, String> s3At(String endpoint) {
    environment.put("AWS_ACCESS_KEY_ID", "GRANTED");
    environment.put("AWS_SECRET_ACCESS_KEY", "secret");
    return StoreFixture.s3Settings(endpoint, "");
  }

  /** The plain-HTTP proxy is dead, so a metadata request would fail if it used the proxy. */
  @ParameterizedTest
  @Tag("long")
  @CsvSource({
    "AWS web identity, HTTPS_PROXY",
    "AWS profile, https_proxy",
    "Alibaba RRSA, HTTPS_PROXY",
    "Alibaba machine, https_proxy",
    "Azure machine, HTTPS_PROXY",
    "Google machine, https_proxy"
  })
  void storesAndTokenServicesUseTheProxyAndMetadataDoesNot(String identity, String variable)
      throws IOException {
    environment.put(variable, proxyUrl());
    environment.put("HTTP_PROXY", deadProxy);
    putTokenServicesAt(behindProxy);
    assertThat(read(storeFor(identity, behindProxy))).contains("GRANTED");
  }

  @Test
  void theJvmsPropertiesComeBeforeTheEnvironment() throws IOException {
    environment.put("HTTPS_PROXY", deadProxy);
    options.add("-Dhttps.proxyHost=127.0.0.1");
    options.add("-Dhttps.proxyPort=" + proxy.port());
    options.add("-Dhttps.proxyUser=me");
    options.add("-Dhttps.proxyPassword=p@ss");
    assertThat(read(s3At(behindProxy))).contains("GRANTED");
  }

  @Test
  @Tag("long")
  void aPlainStoreUsesTheProxyForPlainHttp() throws IOException {
    try (Relay plain = Relay.proxy(server.port(), "me:p@ss")) {
      environment.put("http_proxy", "me:p%40ss@127.0.0.1:" + plain.port());
      environment.put("HTTPS_PROXY", deadProxy);
      assertThat(read(s3At("http://unknown.test"))).contains("GRANTED");
    }
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource({"HTTP_PROXY, ''", "HTTPS_PROXY, 127.0.0.0/8"})
  void aStoreThatNoProxyAppliesToIsReachedDirectly(String variable, String noProxy)
      throws IOException {
    environment.put(variable, proxyUrl());
    environment.put("no_proxy", noProxy);
    assertThat(read(s3At("https://127.0.0.1:" + gateway.port()))).contains("GRANTED");
    assertThat(proxy.sentBytes).hasValue(0);
  }

  @Test
  void theProxyForPlainHttpIsNotUsedForHttpsAndTheErrorSaysWhatToSet() throws IOException {
    environment.put("HTTP_PROXY", proxyUrl());
    assertThat(read(s3At(behindProxy))).contains("UNAVAILABLE", "set HTTPS_PROXY");
    assertThat(proxy.sentBytes).hasValue(0);
  }

  @Test
  @Tag("long")
  void aFailureNamesTheProxyButNotItsPassword() throws IOException {
    environment.put("HTTPS_PROXY", "http://me:hunter2@127.0.0.1:" + proxy.port());
    assertThat(read(s3At(behindProxy))).contains("DENIED", "HTTPS_PROXY").doesNotContain("hunter2");
    environment.put("HTTPS_PROXY", deadProxy.replace("//", "//me:hunter2@"));
    assertThat(read(s3At(behindProxy)))
        .contains("UNAVAILABLE", "HTTPS_PROXY")
        .doesNotContain("hunter2");
  }
}
