package io.barnabas.broker.security.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.PropertiesText;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.login.BearerServer;
import io.barnabas.protocol.login.LoginRefusedException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class JsonWebTokensTest {
  private static final String PREFIX = "sasl.oauthbearer.";

  private static KeyPair keys;

  @TempDir Path folder;
  private final Map<String, String> properties = new HashMap<>();

  private JsonWebTokens tokens;

  @BeforeAll
  static void makeKeys() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    keys = generator.generateKeyPair();
  }

  @BeforeEach
  void publishKeys() throws Exception {
    RSAPublicKey key = (RSAPublicKey) keys.getPublic();
    Path file = folder.resolve("keys.json");
    Files.writeString(
        file,
        "{\"keys\":[{\"kty\":\"oct\",\"kid\":\"x\"},{\"kty\":\"RSA\",\"kid\":\"k1\",\"n\":\"%s\",\"e\":\"%s\"}]}"
            .formatted(number(key.getModulus()), number(key.getPublicExponent())));
    properties.put(PREFIX + "jwks.endpoint.url", file.toUri().toString());
    properties.put(PREFIX + "expected.issuer", "castle");
    properties.put(PREFIX + "expected.audience", "kafka, others");
    tokens = open();
  }

  private JsonWebTokens open() {
    return JsonWebTokens.of(
        BrokerConfig.parse(properties, new HostDefaults(1, "data")), "SASL_SSL", Map.of());
  }

  private static String number(BigInteger value) {
    return base64(value.toByteArray());
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private String token(String header, String claims) throws Exception {
    String signed =
        base64(header.replace('\'', '"').getBytes(StandardCharsets.UTF_8))
            + "."
            + base64(claims.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    Signature signature = Signature.getInstance("SHA256withRSA");
    signature.initSign(keys.getPrivate());
    signature.update(signed.getBytes(StandardCharsets.US_ASCII));
    return signed + "." + base64(signature.sign());
  }

  private static String claims(String subject, String issuer, String audience, long inSeconds) {
    return "{'sub':'%s','iss':'%s','aud':%s,'exp':%d}"
        .formatted(subject, issuer, audience, System.currentTimeMillis() / 1_000 + inSeconds);
  }

  private static final String HEADER = "{'alg':'RS256','kid':'k1'}";

  @Test
  void aGoodTokenNamesItsUser() throws Exception {
    String good = token(HEADER, claims("ann", "castle", "['x','kafka']", 600));
    BearerServer server = new BearerServer(tokens);
    server.answer(
        ("n,,\u0001auth=Bearer " + good + "\u0001\u0001").getBytes(StandardCharsets.UTF_8));
    assertThat(server.principal()).isEqualTo(Principal.ofUser("ann"));
    assertThat(server.expiresAtMs()).isPresent();
  }

  @Test
  void whatIsNotGoodIsRefused() throws Exception {
    String good = token(HEADER, claims("ann", "castle", "'kafka'", 600));
    String[] wrong = {
      "",
      "a.b.c",
      good.substring(0, good.length() - 8) + "AAAAAAAA",
      good.replaceFirst("\\..*\\.", ".e30."),
      token("{'alg':'none','kid':'k1'}", claims("ann", "castle", "'kafka'", 600)),
      token("{'alg':'HS256','kid':'k1'}", claims("ann", "castle", "'kafka'", 600)),
      token("{'alg':'RS256','kid':'k2'}", claims("ann", "castle", "'kafka'", 600)),
      token(HEADER, claims("ann", "castle", "'kafka'", -600)),
      token(HEADER, claims("ann", "village", "'kafka'", 600)),
      token(HEADER, claims("ann", "castle", "'mail'", 600)),
      token(HEADER, claims("", "castle", "'kafka'", 600)),
      token(HEADER, "{'sub':'ann','iss':'castle','aud':'kafka'}"),
    };
    for (String token : wrong) {
      assertThatThrownBy(() -> tokens.verify(token)).isInstanceOf(LoginRefusedException.class);
    }
    BearerServer server = new BearerServer(tokens);
    byte[] first = "n,,\u0001auth=Bearer a.b.c\u0001\u0001".getBytes(StandardCharsets.UTF_8);
    assertThat(server.answer(first)).asString().isEqualTo("{\"status\":\"invalid_token\"}");
    assertThatThrownBy(() -> server.answer(new byte[] {1}))
        .isInstanceOf(LoginRefusedException.class);
    assertThat(server.principal()).isNull();
  }

  @Test
  void aProviderThatSignsWithASecretIsToldToSelectAKey() throws Exception {
    String claims = claims("ann", "castle", "'kafka'", 600);
    assertThatThrownBy(() -> tokens.verify(token("{'alg':'HS256'}", claims)))
        .hasMessageContaining("select an RSA or EC signing key");
    assertThatThrownBy(() -> tokens.verify(token("{'alg':'RS256','kid':'k2'}", claims)))
        .hasMessage("unknown signing key");

    Files.writeString(folder.resolve("keys.json"), "{}");
    assertThatThrownBy(this::open).hasMessageContaining("select an RSA or EC signing key");
  }

  @Test
  void whoseTokensAreGoodHasToBeSaid() {
    properties.remove(PREFIX + "expected.audience");
    assertThatThrownBy(this::open)
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("expected.audience");
    properties.put(PREFIX + "allow.unverified.audience", "true");
    assertThat(open().audiences()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
"""
sasl.oauthbearer.clock.skew.seconds=700 | ann | castle | kafka | -600 | ann
sasl.oauthbearer.sub.claim.name=iss | "" | castle | kafka | 600 | castle
sasl.oauthbearer.allow.unverified.issuer=true sasl.oauthbearer.expected.issuer= | ann | village | kafka | 600 | ann
sasl.oauthbearer.allow.unverified.audience=true sasl.oauthbearer.expected.audience= | ann | castle | mail | 600 | ann
""")
  void aSettingAdmitsATokenThatIsElseRefused(
      String lines, String subject, String issuer, String audience, long inSeconds, String user)
      throws Exception {
    String token = token(HEADER, claims(subject, issuer, "'" + audience + "'", inSeconds));
    assertThatThrownBy(() -> tokens.verify(token)).isInstanceOf(LoginRefusedException.class);

    properties.putAll(PropertiesText.parse(lines.replace(' ', '\n'), List.of()));
    try (JsonWebTokens lenient = open()) {
      assertThat(lenient.verify(token).subject()).isEqualTo(user);
    }
  }

  @Test
  void aMessageOfCountlessPairsIsRefusedLikeAnyOther() {
    byte[] message = ("n,,\u0001" + "a=\u0001".repeat(150_000)).getBytes(StandardCharsets.UTF_8);
    assertThatThrownBy(() -> new BearerServer(tokens).answer(message))
        .isInstanceOf(LoginRefusedException.class);
  }

  @Test
  void noDamagedTokenLetsAnybodyIn() throws Exception {
    String start = "n,,\u0001auth=Bearer ";
    String good = token(HEADER, claims("ann", "castle", "'kafka'", 600));
    Random random = new Random(3);
    // The last letter has bits that mean nothing.
    for (int at = 0; at < good.length() - 1; at++) {
      byte[] message = (start + good + "\u0001\u0001").getBytes(StandardCharsets.UTF_8);
      message[start.length() + at] ^= (byte) (1 << random.nextInt(8));
      BearerServer server = new BearerServer(tokens);
      assertThatThrownBy(() -> server.answer(server.answer(message)))
          .isInstanceOf(LoginRefusedException.class);
      assertThat(server.principal()).isNull();
    }
  }
}
