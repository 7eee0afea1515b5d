package io.barnabas.broker.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.login.PlainClient;
import io.barnabas.protocol.message.CreateDelegationTokenRequest;
import io.barnabas.protocol.message.CreateDelegationTokenResponse;
import io.barnabas.protocol.message.RenewDelegationTokenRequest;
import io.barnabas.protocol.message.RenewDelegationTokenResponse;
import io.barnabas.protocol.message.SaslAuthenticateRequest;
import io.barnabas.protocol.message.SaslHandshakeRequest;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings of logins and delegation tokens, in simulated time. */
class LoginSettingEffectsTest {
  private final SimulatedBroker broker =
      new SimulatedBroker(1)
          .set("listeners", "SASL_PLAINTEXT://127.0.0.1:" + SimulatedBroker.PORT)
          .set("sasl.enabled.mechanisms", "PLAIN")
          .set(
              "listener.name.sasl_plaintext.plain.sasl.jaas.config",
              "PlainLoginModule required user_ann=\"pw\";");

  private WireClient logIn(String password) {
    WireClient client = broker.connect();
    client.ask(1, new SaslHandshakeRequest().mechanism("PLAIN"));
    byte[] token = new PlainClient("ann", password).first();
    client.ask(1, new SaslAuthenticateRequest().authBytes(ByteBuffer.wrap(token)));
    return client;
  }

  private CreateDelegationTokenResponse newToken() {
    return logIn("pw").ask(3, new CreateDelegationTokenRequest().maxLifetimeMs(-1));
  }

  private ErrorCode renewAfter(long waitMs, CreateDelegationTokenResponse token) {
    broker.runForMs(waitMs);
    RenewDelegationTokenResponse response =
        logIn("pw").ask(2, new RenewDelegationTokenRequest().hmac(token.hmac()).renewPeriodMs(-1));
    return ErrorCode.forCode(response.errorCode());
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 5_000})
  void aFailedAuthenticationIsAnsweredAfterItsDelay(long delayMs) {
    broker.set("connection.failed.authentication.delay.ms", Long.toString(delayMs)).start();
    long startMs = broker.world().wallMs();

    logIn("guess").awaitClosed();

    assertThat(broker.world().wallMs() - startMs).isBetween(delayMs, delayMs + 99);
  }

  @Test
  void aTokenEndsUnlessRenewedAndAtItsLifetimeAndIsThenForgotten() {
    broker
        .set("delegation.token.master.key", "secret")
        .set("delegation.token.expiry.time.ms", "10000")
        .set("delegation.token.max.lifetime.ms", "20000")
        .set("delegation.token.expiry.check.interval.ms", "30000")
        .start();
    CreateDelegationTokenResponse renewed = newToken();
    CreateDelegationTokenResponse neglected = newToken();

    assertThat(renewAfter(8_000, renewed)).isEqualTo(ErrorCode.NONE);
    assertThat(renewAfter(8_000, renewed)).isEqualTo(ErrorCode.NONE);
    assertThat(renewAfter(0, neglected)).isEqualTo(ErrorCode.DELEGATION_TOKEN_EXPIRED);
    assertThat(renewAfter(5_000, renewed)).isEqualTo(ErrorCode.DELEGATION_TOKEN_EXPIRED);
    assertThat(renewAfter(30_000, renewed)).isEqualTo(ErrorCode.DELEGATION_TOKEN_NOT_FOUND);
  }

  @Test
  void theLargestTimesMeanThatATokenNeverEnds() {
    String never = Long.toString(Long.MAX_VALUE);
    broker
        .set("delegation.token.secret.key", "secret")
        .set("delegation.token.expiry.time.ms", never)
        .set("delegation.token.max.lifetime.ms", never)
        .set("delegation.token.expiry.check.interval.ms", never)
        .start();
    CreateDelegationTokenResponse token = newToken();

    assertThat(token.expiryTimestampMs()).isEqualTo(Long.MAX_VALUE);
    assertThat(renewAfter(1_000, token)).isEqualTo(ErrorCode.NONE);
  }
}
