package io.barnabas.broker.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.login.ClientExchange;
import io.barnabas.protocol.login.PlainClient;
import io.barnabas.protocol.login.ScramClient;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.SaslAuthenticateRequest;
import io.barnabas.protocol.message.SaslAuthenticateResponse;
import io.barnabas.protocol.message.SaslHandshakeRequest;
import io.barnabas.protocol.message.SaslHandshakeResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SaslLoginTest {
  private static final String JAAS = ".sasl.jaas.config";
  private static final MetadataRequest QUESTION = new MetadataRequest();
  private static final ApiVersionsRequest VERSIONS =
      new ApiVersionsRequest().clientSoftwareName("test").clientSoftwareVersion("1");

  private final SimulatedBroker broker = new SimulatedBroker(1);

  @BeforeEach
  void start() {
    broker
        .set("listeners", "SASL_PLAINTEXT://127.0.0.1:" + SimulatedBroker.PORT)
        .set("inter.broker.listener.name", "SASL_PLAINTEXT")
        .set("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256")
        .set("connections.max.reauth.ms", "10000")
        .set(
            "listener.name.sasl_plaintext.plain" + JAAS,
            "PlainLoginModule required user_ann=\"pw\" user_bob=\"pw\";")
        .set(
            "listener.name.sasl_plaintext.scram-sha-256" + JAAS,
            "ScramLoginModule required username=\"node\" password=\"n0de\";");
    broker.start();
  }

  private static PlainClient ann() {
    return new PlainClient("ann", "pw");
  }

  private static SaslHandshakeResponse greet(WireClient client, String mechanism) {
    return client.ask(1, new SaslHandshakeRequest().mechanism(mechanism));
  }

  private static SaslAuthenticateResponse send(WireClient client, byte[] token) {
    return client.ask(1, new SaslAuthenticateRequest().authBytes(ByteBuffer.wrap(token)));
  }

  /** The last answer, be it a refusal. */
  private static SaslAuthenticateResponse logIn(WireClient client, ClientExchange login)
      throws Exception {
    assertThat(greet(client, login.mechanism()).errorCode()).isZero();
    SaslAuthenticateResponse answer = send(client, login.first());
    while (answer.errorCode() == 0) {
      byte[] challenge = new byte[answer.authBytes().remaining()];
      answer.authBytes().get(challenge);
      byte[] next = login.answer(challenge);
      if (login.isComplete()) {
        return answer;
      }
      answer = send(client, next);
    }
    return answer;
  }

  private static void assertServed(WireClient client) {
    MetadataResponse answer = client.ask(9, QUESTION);
    assertThat(answer.brokers()).isNotEmpty();
  }

  @Test
  void whoLogsInIsServed() throws Exception {
    WireClient plain = broker.connect();
    assertThat(plain.<ApiVersionsResponse>ask(3, VERSIONS).errorCode()).isZero();
    assertThat(logIn(plain, ann()).errorCode()).isZero();
    assertServed(plain);
    WireClient scram = broker.connect();
    ClientExchange node =
        new ScramClient(
            ScramMechanism.SCRAM_SHA_256,
            "node",
            (salt, iterations) -> ScramMechanism.SCRAM_SHA_256.salt("n0de", salt, iterations),
            "nonce",
            false);
    assertThat(logIn(scram, node).sessionLifetimeMs()).isEqualTo(10_000);
    assertServed(scram);
  }

  @Test
  void whoDoesNotIsClosed() {
    WireClient client = broker.connect();
    client.send(9, QUESTION);
    client.awaitClosed();
    WireClient curious = broker.connect();
    curious.ask(3, VERSIONS);
    curious.send(3, VERSIONS);
    curious.awaitClosed();
    WireClient hasty = broker.connect();
    greet(hasty, "PLAIN");
    hasty.send(9, QUESTION);
    hasty.awaitClosed();
    assertThat(broker.openExchanges()).isZero();
  }

  @Test
  void anUnknownMechanismIsAnsweredWithThoseThereAre() {
    WireClient client = broker.connect();
    SaslHandshakeResponse answer = greet(client, "GSSAPI");
    assertThat(answer.errorCode()).isEqualTo(ErrorCode.UNSUPPORTED_SASL_MECHANISM.code());
    assertThat(answer.mechanisms()).containsExactly("PLAIN", "SCRAM-SHA-256");
    client.awaitClosed();
  }

  @Test
  void aWrongPasswordIsAnsweredLateAndClosed() throws Exception {
    WireClient client = broker.connect();
    greet(client, "PLAIN");
    long askedNs = broker.world().nowNs();
    SaslAuthenticateResponse answer = send(client, new PlainClient("ann", "guess").first());
    assertThat(answer.errorCode()).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED.code());
    assertThat(answer.errorMessage())
        .isEqualTo("Authentication failed: Invalid username or password");
    assertThat(broker.world().nowNs() - askedNs).isGreaterThan(100_000_000);
    client.awaitClosed();
  }

  /** Version 0 of the handshake: no headers around the tokens, and no word of a refusal. */
  @Test
  void oldClientsSendTokensAsTheyAre() {
    WireClient client = broker.connect();
    client.ask(0, new SaslHandshakeRequest().mechanism("PLAIN"));
    client.send(ByteBuffer.wrap(ann().first()));
    assertThat(client.receive().remaining()).isZero();
    assertServed(client);
    WireClient wrong = broker.connect();
    wrong.ask(0, new SaslHandshakeRequest().mechanism("PLAIN"));
    wrong.send(ByteBuffer.wrap(new PlainClient("ann", "guess").first()));
    wrong.awaitClosed();
  }

  @Test
  void aLoginEndsUnlessItIsRenewed() throws Exception {
    WireClient renewed = broker.connect();
    WireClient forgotten = broker.connect();
    assertThat(logIn(renewed, ann()).sessionLifetimeMs()).isEqualTo(10_000);
    logIn(forgotten, ann());
    broker.runForMs(8_000);
    assertThat(logIn(renewed, ann()).errorCode()).isZero();
    broker.runForMs(8_000);
    assertServed(renewed);
    forgotten.send(9, QUESTION);
    forgotten.awaitClosed();
  }

  @Test
  void nobodyBecomesSomebodyElse() throws Exception {
    WireClient client = broker.connect();
    logIn(client, ann());
    SaslAuthenticateResponse answer = logIn(client, new PlainClient("bob", "pw"));
    assertThat(answer.errorCode()).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED.code());
    assertThat(answer.errorMessage()).startsWith("Cannot change principals");
    client.awaitClosed();
    WireClient other = broker.connect();
    logIn(other, ann());
    ClientExchange node =
        new ScramClient(
            ScramMechanism.SCRAM_SHA_256,
            "node",
            (salt, iterations) -> ScramMechanism.SCRAM_SHA_256.salt("n0de", salt, iterations),
            "nonce",
            false);
    assertThat(logIn(other, node).errorMessage()).contains("not supported for re-authentication");
  }

  /** A thousand that guess at the same time; each has its answer, and nothing is left of them. */
  @Test
  void guessesByTheThousandHoldUpNobody() throws Exception {
    WireClient served = broker.connect();
    logIn(served, ann());
    List<WireClient> guessing = new ArrayList<>();
    SaslHandshakeRequest greeting = new SaslHandshakeRequest().mechanism("PLAIN");
    for (int i = 0; i < 1_000; i++) {
      WireClient client = broker.connect();
      guessing.add(client);
      client.send(1, greeting);
      byte[] token = new PlainClient("ann", "guess" + i).first();
      client.send(1, new SaslAuthenticateRequest().authBytes(ByteBuffer.wrap(token)));
    }
    for (int i = 0; i < 10; i++) {
      assertServed(served);
    }
    for (WireClient client : guessing) {
      client.receive(1, greeting);
      SaslAuthenticateResponse refusal = client.receive(1, new SaslAuthenticateRequest());
      assertThat(refusal.errorCode()).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED.code());
      client.awaitClosed();
    }
    assertThat(broker.openExchanges()).isZero();
  }

  /** Damaged handshakes and tokens, in any order, never lead to an answer about the cluster. */
  @Test
  void noiseLetsNobodyIn() {
    Random random = new Random(7);
    List<ByteBuffer> frames =
        List.of(
            WireClient.frame(1, new SaslHandshakeRequest().mechanism("PLAIN")),
            WireClient.frame(0, new SaslHandshakeRequest().mechanism("SCRAM-SHA-256")),
            WireClient.frame(
                1,
                new SaslAuthenticateRequest().authBytes(ByteBuffer.wrap(new byte[] {0, 'a', 0}))),
            WireClient.frame(3, VERSIONS));
    for (int round = 0; round < 2_000; round++) {
      WireClient client = broker.connect();
      for (int i = random.nextInt(4); i >= 0; i--) {
        client.send(damaged(frames.get(random.nextInt(frames.size())), random));
      }
      client.send(9, QUESTION);
    }
    broker.runForMs(5_000);
    assertThat(broker.openExchanges()).isZero();
    WireClient after = broker.connect();
    assertThat(greet(after, "PLAIN").errorCode()).isZero();
  }

  private static ByteBuffer damaged(ByteBuffer frame, Random random) {
    byte[] bytes = new byte[Math.max(0, frame.remaining() - random.nextInt(2) * random.nextInt(9))];
    frame.get(0, bytes);
    for (int i = random.nextInt(3); i > 0 && bytes.length > 0; i--) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
    }
    return ByteBuffer.wrap(bytes);
  }

  @Test
  void whoNeverFinishesItsLoginIsClosed() {
    WireClient slow = broker.connect();
    greet(slow, "PLAIN");
    broker.runForMs(120_000);
    slow.awaitClosed();
  }
}
