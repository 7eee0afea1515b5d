package io.barnabas.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The contract tests of HTTP stores. Each test uses its own prefix in the bucket "barnabas". */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class CloudStoreContract extends ObjectStoreContract {
  private int prefix;

  abstract int port();

  /** Returns the store's settings in a mutable map. */
  abstract Map<String, String> settings(String endpoint, String prefix);

  abstract Map<String, String> wrongCredentials();

  String endpoint() {
    return "http://127.0.0.1:" + port();
  }

  Map<String, String> settings() {
    return settingsAt(endpoint());
  }

  private Map<String, String> settingsAt(String endpoint) {
    return settings(endpoint, "tests/" + prefix);
  }

  @AfterEach
  void nextPrefix() {
    prefix++;
  }

  @Override
  ObjectStore connect() {
    return open(settings());
  }

  @Test
  void aMissingBucketIsNotAMissingObject() {
    Map<String, String> settings = settings();
    settings.compute("remote.storage.url", (_, url) -> url.replace("barnabas", "absent"));
    assertAllFail(open(settings), Reason.MISCONFIGURED, "no such bucket");
  }

  @Test
  void wrongCredentialsAreNamed() {
    Map<String, String> settings = settings();
    settings.putAll(wrongCredentials());
    assertAllFail(open(settings), Reason.DENIED, "check the credentials");
  }

  private void assertAllFail(ObjectStore wrong, Reason reason, String message) {
    List.of(
            wrong.get("a", 1),
            wrong.list("", "", 1),
            wrong.putIfAbsent("a", bytes("x")),
            wrong.delete("a"))
        .forEach(it -> assertFails(it, reason, message));
  }

  /** Nothing listens at the endpoint, so only the proxy leads to the store. */
  @Test
  void aPrivateCaIsTrustedBehindAProxy(@TempDir Path folder) throws Exception {
    PrivateCa ca = PrivateCa.load();
    try (Relay gateway = Relay.tls(port(), ca.serverContext());
        Relay proxy = Relay.proxy(gateway.port(), "me:p@ss")) {
      var settings = settingsAt("https://127.0.0.1:" + Loopback.freeAddress().getPort());
      settings.put("remote.storage.proxy.url", "http://127.0.0.1:" + proxy.port());
      assertFails(open(settings).get("a", 1), Reason.DENIED, "remote.storage.proxy.username");
      settings.put("remote.storage.proxy.username", "me");
      settings.put("remote.storage.proxy.password", "p@ss");
      assertFails(open(settings).get("a", 1), Reason.MISCONFIGURED, "a private CA belongs in");

      Path pem = folder.resolve("ca.crt");
      settings.put("remote.storage.ssl.truststore.location", pem.toString());
      assertFails(open(settings).get("a", 1), Reason.MISCONFIGURED, "ca.crt");
      Files.writeString(pem, ca.certificatePem());
      await(open(settings).put("a", bytes("x")));

      settings.put("remote.storage.ssl.truststore.location", PrivateCa.PKCS12.toString());
      settings.put("remote.storage.ssl.truststore.type", "PKCS12");
      assertFails(open(settings).get("a", 1), Reason.MISCONFIGURED, "truststore.password");
      settings.put("remote.storage.ssl.truststore.password", PrivateCa.PASSWORD);
      assertThat(await(open(settings).get("a", 1))).isEqualTo(bytes("x"));

      settings.putAll(settingsAt("https://127.0.0.2:" + gateway.port()));
      assertThatThrownBy(() -> await(open(settings).get("a", 1)))
          .hasMessageContaining("subject alternative name");
    }
  }
}
