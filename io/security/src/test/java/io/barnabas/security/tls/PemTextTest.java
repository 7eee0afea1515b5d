package io.barnabas.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class PemTextTest {
  private static Openssl openssl;

  @BeforeAll
  static void issue(@TempDir Path folder) throws Exception {
    openssl = new Openssl(folder);
    openssl.issue("ec", Openssl.EC, null);
    openssl.issue("p384", "-algorithm EC -pkeyopt ec_paramgen_curve:P-384", null);
    openssl.issue("p521", "-algorithm EC -pkeyopt ec_paramgen_curve:P-521", null);
    openssl.issue("rsa", "-algorithm RSA", null);
    openssl.issue("pss", "-algorithm RSA-PSS", null);
    openssl.issue("ed", "-algorithm ED25519", null);
  }

  private static JdkTls load(String key, String chain, @Nullable String password) {
    Map<String, @Nullable String> settings = new HashMap<>();
    settings.put("ssl.keystore.type", "PEM");
    settings.put("ssl.keystore.key", key);
    settings.put("ssl.keystore.certificate.chain", chain);
    settings.put("ssl.key.password", password);
    return JdkTls.load(TlsSettings.from(settings::get));
  }

  private static JdkTls loadConverted(String name, String command, @Nullable String password)
      throws Exception {
    openssl.run(command + " -in " + name + ".key -out converted.key");
    return load(openssl.text("converted.key"), openssl.text(name + ".crt"), password);
  }

  private static void assertIsOf(JdkTls tls, String name) {
    assertThat(tls.certificates())
        .map(it -> it.getSubjectX500Principal().getName())
        .containsExactly("CN=" + name);
  }

  @ParameterizedTest
  @CsvSource({
    "ec, pkey,",
    "rsa, pkey,",
    "pss, pkey,",
    "ed, pkey,",
    "rsa, pkey -traditional,",
    "ec, pkey -traditional,",
    "p384, pkey -traditional,",
    "p521, pkey -traditional,",
    "ec, ec -no_public,",
    "ec, pkey -text,",
    "ec, pkey, unused",
    "ed, pkcs8 -topk8 -passout pass:s3cret, s3cret",
    "rsa, pkcs8 -topk8 -v2 aes128 -v2prf hmacWithSHA1 -passout pass:s3cret, s3cret",
    "rsa, pkcs8 -topk8 -v1 PBE-SHA1-3DES -passout pass:s3cret, s3cret"
  })
  void aKeyIsReadInTheFormsThatOpensslWrites(String name, String command, @Nullable String password)
      throws Exception {
    assertIsOf(loadConverted(name, command, password), name);
  }

  @Test
  void aKeysPasswordMayHaveAnyLetters() throws Exception {
    Files.writeString(openssl.folder().resolve("password"), "pä密");
    assertIsOf(loadConverted("ec", "pkcs8 -topk8 -passout file:password", "pä密"), "ec");
  }

  @ParameterizedTest
  @CsvSource({
    "pkcs8 -topk8 -passout pass:s3cret, , set ssl.key.password",
    "pkcs8 -topk8 -passout pass:other, s3cret, ssl.key.password does not decrypt",
    "pkey -traditional -aes128 -passout pass:s3cret, s3cret, openssl pkcs8 -topk8",
    "pkcs8 -topk8 -v2 des3 -passout pass:s3cret, s3cret, openssl pkcs8 -topk8 -v2 aes256",
    "pkcs8 -topk8 -scrypt -passout pass:s3cret, s3cret, openssl pkcs8 -topk8 -v2 aes256",
    "ec -param_enc explicit, , named curve",
    "pkey -pubout, , no private key"
  })
  void aKeyThatCannotBeReadSaysWhatToDo(String command, @Nullable String password, String advice) {
    assertThatThrownBy(() -> loadConverted("ec", command, password))
        .isInstanceOf(InvalidTlsException.class)
        .hasMessageContaining(advice)
        .hasMessageNotContaining("s3cret");
  }

  @Test
  void aCurveThatJavaLacksIsRefusedAtTheStart() throws Exception {
    openssl.issue("k1", "-algorithm EC -pkeyopt ec_paramgen_curve:secp256k1", null);
    for (String command : List.of("pkey", "pkey -traditional")) {
      assertThatThrownBy(() -> loadConverted("k1", command, null))
          .isInstanceOf(InvalidTlsException.class)
          .hasMessageMatching("(?si).*curve.*");
    }
  }

  @ParameterizedTest
  @CsvSource({"ec, p384", "rsa, pss", "ed, ec", "ec, rsa", "rsa, ed"})
  void aKeyOfAnotherCertificateIsRefused(String key, String certificate) {
    assertThatThrownBy(
            () -> load(openssl.text(key + ".key"), openssl.text(certificate + ".crt"), null))
        .hasMessageContaining("does not match the certificate of CN=" + certificate);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\r", " ", "", "\\n", "\\r\\n", "\n    "})
  void linesMayEndAsSettingsAndEditorsLeaveThem(String end) throws Exception {
    assertIsOf(
        load(
            openssl.text("ec.key").replace("\n", end),
            openssl.text("ec.crt").replace("\n", end),
            null),
        "ec");
  }

  @Test
  void whatToolsWriteAroundCertificatesIsSkipped() throws Exception {
    openssl.run("x509 -text -in ec.crt -out described.crt");
    openssl.run("x509 -trustout -addtrust serverAuth -in rsa.crt -out trusted.crt");
    openssl.run("req -new -key ec.key -subj /CN=request -out request.csr");
    assertThat(
            new PemText(openssl.text("described.crt", "ec.key", "request.csr", "trusted.crt"))
                .certificates())
        .map(it -> it.getSubjectX500Principal().getName())
        .containsExactly("CN=ec", "CN=rsa");
  }

  @Test
  void aBundleWithACertificateCutShortIsRefusedWhole() throws Exception {
    String first = openssl.text("ec.crt");
    String second = openssl.text("rsa.crt");
    for (int kept = "-----BEGIN C".length(); kept < second.indexOf("END"); kept++) {
      for (String cut :
          List.of(first + second.substring(0, kept), second.substring(0, kept) + "\n" + first)) {
        assertThatThrownBy(() -> new PemText(cut).certificates(), "with %d characters", kept)
            .isInstanceOfAny(IllegalArgumentException.class, CertificateException.class);
      }
    }
  }

  @Test
  void aKeyWithAnyCharacterChangedIsRefusedClearlyOrStillTheCertificates() throws Exception {
    String key = openssl.text("ec.key");
    String certificate = openssl.text("ec.crt");
    int refused = 0;
    for (int at = 0; at < key.length(); at += 3) {
      try {
        assertIsOf(
            load(key.substring(0, at) + "/" + key.substring(at + 1), certificate, null), "ec");
      } catch (InvalidTlsException e) {
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(20);
  }
}
