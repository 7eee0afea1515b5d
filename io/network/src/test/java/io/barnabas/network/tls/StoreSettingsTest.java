package io.barnabas.network.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import io.barnabas.security.tls.InvalidTlsException;
import io.barnabas.security.tls.StoreSettings;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreSettingsTest {
  /** PBES2 with the password "secret", as {@code openssl pkcs8 -topk8} writes it. */
  private static final String ENCRYPTED =
      """
      -----BEGIN ENCRYPTED PRIVATE KEY-----
      MIHsMFcGCSqGSIb3DQEFDTBKMCkGCSqGSIb3DQEFDDAcBAgwACpLdUcxNAICCAAw
      DAYIKoZIhvcNAgkFADAdBglghkgBZQMEASoEENjAGJiv/TjTZP/sfmBZtX8EgZDr
      X1iingEAmNsHqY5a6AEbAbz4KPEkaHZXBmkmFFEWrqQiI4iVmO9jgjS1so/5BeYu
      pHtU8BakgV60OjHRksTtTqTmBbcXhvYkNLDdadcW/HNmlc4c3RgSJxqzHRDErktz
      iRfd+4mVq6t5Ki3NSbG+DJXoK1K2tB3z0nCsssGfk7pzPGqTuQNt9Y/tGwHmV5Y=
      -----END ENCRYPTED PRIVATE KEY-----
      """;

  @TempDir Path folder;
  private Identity identity;

  @BeforeEach
  void issue() throws Exception {
    Authority authority = Authority.create("CN=A", Instant.now(), Duration.ofDays(1));
    identity = authority.issue("CN=b", List.of("b", "::1"), Instant.now(), Duration.ofDays(1));
  }

  private static StoreSettings at(
      String type, Path file, @Nullable String password, @Nullable String keyPassword) {
    return new StoreSettings(type, file.toString(), password, keyPassword, null, null);
  }

  private void assertHolds(StoreSettings settings) throws Exception {
    KeyStore store = settings.readKeys();
    String alias = store.aliases().nextElement();
    assertThat(store.getKey(alias, settings.keyProtection())).isEqualTo(identity.key());
    assertThat(store.getCertificate(alias)).isEqualTo(identity.certificate());
  }

  @ParameterizedTest
  @ValueSource(strings = {"JKS", "PKCS12"})
  void storesOfTheJdkAreRead(String type) throws Exception {
    KeyStore store = KeyStore.getInstance(type);
    store.load(null, null);
    store.setKeyEntry(
        "b", identity.key(), "pass".toCharArray(), new Certificate[] {identity.certificate()});
    Path file = folder.resolve("store");
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, "pass".toCharArray());
    }
    assertHolds(at(type, file, "pass", null));
    // A file of either form can be read as the older type, which is the default.
    assertHolds(at("JKS", file, "pass", "pass"));
    assertThatThrownBy(() -> at(type, file, "wrong", null).readKeys())
        .isInstanceOf(InvalidTlsException.class)
        .hasMessageContaining(file.toString());
  }

  @Test
  void pemIsReadFromAFileAndFromText() throws Exception {
    String both = identity.keyPem() + identity.certificatePem();
    Path file = Files.writeString(folder.resolve("b.pem"), both);
    assertHolds(at("PEM", file, null, null));
    assertHolds(
        new StoreSettings("PEM", null, null, null, identity.keyPem(), identity.certificatePem()));
    assertThat(at("PEM", file, null, null).readTrusted().size()).isEqualTo(1);
    Files.writeString(file, identity.certificatePem());
    assertThatThrownBy(() -> at("PEM", file, null, null).readKeys())
        .hasMessageContaining("no private key");
  }

  @Test
  void anEncryptedKeyNeedsItsPassword() throws Exception {
    Path file = Files.writeString(folder.resolve("k.pem"), ENCRYPTED + identity.certificatePem());
    KeyStore store = at("PEM", file, null, "secret").readKeys();
    assertThat(store.getKey("key", new char[0]).getAlgorithm()).isEqualTo("EC");
    assertThatThrownBy(() -> at("PEM", file, null, null).readKeys())
        .hasMessageContaining("ssl.key.password");
    assertThatThrownBy(() -> at("PEM", file, null, "other").readKeys())
        .isInstanceOf(InvalidTlsException.class);
  }

  @Test
  void nothingSecretIsShown() {
    assertThat(new StoreSettings("PEM", null, "pw1", "pw2", "key3", "text"))
        .asString()
        .isEqualTo("PEM text");
  }
}
