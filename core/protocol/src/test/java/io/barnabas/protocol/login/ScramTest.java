package io.barnabas.protocol.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.protocol.Principal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Both sides against Kafka's, and against each other. */
class ScramTest {
  private static final String USER = "ann,=x";
  private static final String PASSWORD = "päss";
  private static final byte[] SALT = {1, 2, 3};

  private static ScramServer server(ScramMechanism mechanism) {
    ScramCredential credential = ScramCredential.of(mechanism, PASSWORD, SALT, 4096);
    return new ScramServer(
        mechanism,
        user -> user.equals(USER) ? List.of(credential) : List.of(),
        _ -> null,
        "theServersNonce");
  }

  private static org.apache.kafka.common.security.scram.internals.ScramMechanism official(
      ScramMechanism mechanism) {
    return org.apache.kafka.common.security.scram.internals.ScramMechanism.forMechanismName(
        mechanism.saslName());
  }

  @ParameterizedTest
  @EnumSource(ScramMechanism.class)
  void theOfficialClientLogsIn(ScramMechanism mechanism) throws Exception {
    ScramSaslClient client = new ScramSaslClient(official(mechanism), ScramTest::giveCredentials);
    ScramServer server = server(mechanism);
    byte[] challenge = server.answer(client.evaluateChallenge(new byte[0]));
    byte[] end = server.answer(client.evaluateChallenge(challenge));
    client.evaluateChallenge(end);
    assertThat(client.isComplete()).isTrue();
    assertThat(server.principal()).isEqualTo(Principal.ofUser(USER));
  }

  private static void giveCredentials(Callback[] callbacks) {
    for (Callback callback : callbacks) {
      switch (callback) {
        case NameCallback name -> name.setName(USER);
        case PasswordCallback password -> password.setPassword(PASSWORD.toCharArray());
        case ScramExtensionsCallback extensions -> extensions.extensions(Map.of());
        default -> throw new IllegalArgumentException(callback.toString());
      }
    }
  }

  @ParameterizedTest
  @EnumSource(ScramMechanism.class)
  void theOfficialServerLetsOurClientIn(ScramMechanism mechanism) throws Exception {
    ScramSaslServer server =
        new ScramSaslServer(
            official(mechanism),
            Map.of(),
            callbacks -> {
              for (Callback callback : callbacks) {
                if (callback instanceof ScramCredentialCallback wanted) {
                  wanted.scramCredential(officialCredential(mechanism));
                }
              }
            });
    ScramClient client =
        new ScramClient(
            mechanism,
            USER,
            (salt, iterations) -> mechanism.salt(PASSWORD, salt, iterations),
            "clientsNonce",
            false);
    byte[] proof = client.answer(server.evaluateResponse(client.first()));
    client.answer(server.evaluateResponse(proof));
    assertThat(client.isComplete()).isTrue();
    assertThat(server.getAuthorizationID()).isEqualTo(USER);
    ScramClient wrong =
        new ScramClient(
            mechanism,
            USER,
            (salt, iterations) -> mechanism.salt("other", salt, iterations),
            "clientsNonce",
            false);
    ScramSaslServer other =
        new ScramSaslServer(
            official(mechanism),
            Map.of(),
            callbacks ->
                ((ScramCredentialCallback) callbacks[1])
                    .scramCredential(officialCredential(mechanism)));
    byte[] challenge = other.evaluateResponse(wrong.first());
    byte[] wrongProof = wrong.answer(challenge);
    assertThatThrownBy(() -> other.evaluateResponse(wrongProof)).isInstanceOf(SaslException.class);
  }

  private static org.apache.kafka.common.security.scram.ScramCredential officialCredential(
      ScramMechanism mechanism) {
    try {
      return new ScramFormatter(official(mechanism)).generateCredential(PASSWORD, 4096);
    } catch (java.security.NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void aWrongPasswordIsRefused() throws Exception {
    ScramClient client =
        new ScramClient(
            ScramMechanism.SCRAM_SHA_256,
            USER,
            (salt, iterations) -> ScramMechanism.SCRAM_SHA_256.salt("guess", salt, iterations),
            "nonce",
            false);
    ScramServer server = server(ScramMechanism.SCRAM_SHA_256);
    byte[] proof = client.answer(server.answer(client.first()));
    assertThatThrownBy(() -> server.answer(proof))
        .isInstanceOf(LoginRefusedException.class)
        .hasMessage(
            "Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-256");
    assertThat(server.principal()).isNull();
  }

  @Test
  void aServerThatDoesNotKnowThePasswordIsRefused() throws Exception {
    ScramClient client =
        new ScramClient(
            ScramMechanism.SCRAM_SHA_256,
            USER,
            (salt, iterations) -> ScramMechanism.SCRAM_SHA_256.salt(PASSWORD, salt, iterations),
            "nonce",
            false);
    ScramServer server = server(ScramMechanism.SCRAM_SHA_256);
    client.answer(server.answer(client.first()));
    byte[] forged = "v=AAAA".getBytes(StandardCharsets.UTF_8);
    assertThatThrownBy(() -> client.answer(forged)).isInstanceOf(LoginRefusedException.class);
    ScramClient another =
        new ScramClient(
            ScramMechanism.SCRAM_SHA_256,
            USER,
            (salt, iterations) -> ScramMechanism.SCRAM_SHA_256.salt(PASSWORD, salt, iterations),
            "nonce",
            false);
    byte[] weak = "r=noncex,s=AQID,i=1".getBytes(StandardCharsets.UTF_8);
    assertThatThrownBy(() -> another.answer(weak)).hasMessageContaining("iterations");
  }

  @Test
  void damagedTokensLogNobodyIn() throws Exception {
    Random random = new Random(5);
    for (int round = 0; round < 20_000; round++) {
      ScramServer server = server0();
      byte[] first = ("n,,n=x,r=abc").getBytes(StandardCharsets.UTF_8);
      try {
        server.answer(damaged(first, random));
        byte[] last = "c=biws,r=abctheServersNonce,p=AAAAAAAA".getBytes(StandardCharsets.UTF_8);
        server.answer(damaged(last, random));
      } catch (LoginRefusedException e) {
        assertThat(e).hasMessageNotContaining(PASSWORD);
      }
      assertThat(server.principal()).isNull();
    }
  }

  private static final ScramCredential KNOWN =
      ScramCredential.of(ScramMechanism.SCRAM_SHA_256, PASSWORD, SALT, 4096);

  private static ScramServer server0() {
    return new ScramServer(
        ScramMechanism.SCRAM_SHA_256, _ -> List.of(KNOWN), _ -> null, "theServersNonce");
  }

  private static byte[] damaged(byte[] token, Random random) {
    byte[] damaged = random.nextInt(4) == 0 ? new byte[random.nextInt(40)] : token.clone();
    for (int i = random.nextInt(3); i > 0 && damaged.length > 0; i--) {
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
    }
    return damaged;
  }

  @Test
  void plainNeedsNameAndPassword() throws Exception {
    PlainServer server = new PlainServer((user, password) -> (user + password).equals("annpw"));
    for (String wrong :
        new String[] {"", "ann", "\0ann\0", "\0\0pw", "\0ann\0no", "bob\0ann\0pw"}) {
      assertThatThrownBy(() -> server.answer(wrong.getBytes(StandardCharsets.UTF_8)))
          .isInstanceOf(LoginRefusedException.class);
      assertThat(server.principal()).isNull();
    }
    server.answer(new PlainClient("ann", "pw").first());
    assertThat(server.principal()).isEqualTo(Principal.ofUser("ann"));
  }
}
