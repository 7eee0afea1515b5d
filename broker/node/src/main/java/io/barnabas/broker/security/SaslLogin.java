package io.barnabas.broker.security;

import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.security.token.TokenGroups;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.observability.audit.AuditLog;
import io.barnabas.plugin.Origin;
import io.barnabas.plugin.PluginExchange;
import io.barnabas.plugin.PluginExchange.Step;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.protocol.login.ServerExchange;
import io.barnabas.protocol.message.SaslAuthenticateRequest;
import io.barnabas.protocol.message.SaslAuthenticateResponse;
import io.barnabas.protocol.message.SaslHandshakeRequest;
import io.barnabas.protocol.message.SaslHandshakeResponse;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a connection's client log in by SASL, and serves its requests only then. Before, it may ask
 * once which versions there are. One shard.
 *
 * <pre>
 *   Greeting --SaslHandshake--> Answering --last token--> Known --SaslHandshake--> Answering
 *       `-----------------------------`------------------> Refused
 * </pre>
 */
final class SaslLogin implements FrameHandler {
  private static final Logger log = LoggerFactory.getLogger(SaslLogin.class);

  /** Long enough for a client whose first KDC does not answer. */
  private static final long WITHIN_MS = 120_000;

  private final Connection connection;
  private final LoginTerms terms;
  private final Entrance.Service service;
  private final FrameHandler anonymous;
  private final Timer deadline;
  private final Queue<Exchange> held = new ArrayDeque<>();
  private @Nullable FrameHandler served;
  private @Nullable Session session;
  private OpenLogins.@Nullable Login watched;
  private State state = new Greeting(2);
  private byte @Nullable [] bearerMessage;

  /** Other shards read it while they serve requests of this connection. */
  private volatile UserGroups groups = UserGroups.NONE;

  private sealed interface State {}

  /**
   * Nothing is known of the client.
   *
   * @param questionsLeft how often it may still ask for versions
   */
  private record Greeting(int questionsLeft) implements State {}

  /**
   * Tokens go to and fro.
   *
   * @param isFramed whether they are in requests; old clients send them as they are
   */
  private record Answering(String mechanism, LoginTerms.Attempt attempt, boolean isFramed)
      implements State {
    ServerExchange exchange() {
      return attempt.exchange();
    }
  }

  /** A plugin looks at a token. Frames that come meanwhile wait. */
  private record Checking() implements State {}

  private record Known() implements State {}

  private record Refused() implements State {}

  SaslLogin(Connection connection, LoginTerms terms, Entrance.Service service) {
    this.connection = connection;
    this.terms = terms;
    this.service = service;
    this.anonymous = service.serve(connection, Principal.ANONYMOUS);
    connection.distrust(terms.maxTokenBytes());
    deadline =
        connection
            .shard()
            .timers()
            .schedule(WITHIN_MS, () -> connection.close("SASL authentication timed out"));
  }

  @Override
  public void onFrame(Exchange exchange) {
    try {
      switch (state) {
        case Greeting greeting -> greet(exchange, greeting);
        case Answering login when login.isFramed() -> onRequest(exchange, login);
        case Answering login ->
            evaluate(exchange, login, exchange.frame(), step -> onToken(exchange, login, step));
        case Checking _ -> held.add(exchange);
        case Known _ -> serve(exchange);
        case Refused _ -> exchange.complete();
      }
    } catch (MalformedMessageException e) {
      close(exchange, "malformed SASL request: " + e.getMessage());
    }
  }

  private void greet(Exchange exchange, Greeting greeting) {
    RequestFrame frame = RequestFrame.read(exchange.frame().duplicate());
    if (frame.apiKey() == ApiKey.SASL_HANDSHAKE) {
      shakeHands(exchange, frame);
    } else if (frame.apiKey() == ApiKey.API_VERSIONS && greeting.questionsLeft() > 0) {
      // Whoever asks in a version that we lack is told which we have, and asks again.
      boolean isServed = frame.version() <= ApiKey.API_VERSIONS.highestVersion();
      state = new Greeting(isServed ? 0 : greeting.questionsLeft() - 1);
      anonymous.onFrame(exchange);
    } else {
      close(exchange, "SASL authentication is required (security.protocol)");
    }
  }

  private void shakeHands(Exchange exchange, RequestFrame frame) {
    SaslHandshakeRequest request = (SaslHandshakeRequest) body(frame);
    Mechanisms mechanisms = terms.mechanisms();
    SaslHandshakeResponse response = new SaslHandshakeResponse().mechanisms(mechanisms.names());
    String mechanism = request.mechanism();
    if (!mechanisms.has(mechanism)) {
      response.errorCode(ErrorCode.UNSUPPORTED_SASL_MECHANISM.code());
      refuse(exchange, encode(frame, response), "there is no SASL mechanism " + mechanism);
      return;
    }
    state =
        new Answering(
            mechanism,
            terms.begin(mechanisms, mechanism, () -> Origin.of(connection)),
            frame.version() > 0);
    exchange.respond(encode(frame, response));
  }

  private static Message body(RequestFrame frame) {
    if (!frame.isSupported()) {
      throw new MalformedMessageException("version " + frame.version() + " is not served");
    }
    return frame.readBody();
  }

  private void onRequest(Exchange exchange, Answering login) {
    RequestFrame frame = RequestFrame.read(exchange.frame());
    if (frame.apiKey() != ApiKey.SASL_AUTHENTICATE) {
      close(exchange, "unexpected request during SASL authentication");
      return;
    }
    SaslAuthenticateRequest request = (SaslAuthenticateRequest) body(frame);
    evaluate(exchange, login, request.authBytes(), step -> respond(exchange, frame, login, step));
  }

  private void respond(Exchange exchange, RequestFrame frame, Answering login, Step step) {
    SaslAuthenticateResponse response = new SaslAuthenticateResponse();
    try {
      response.authBytes(ByteBuffer.wrap(answer(login, step)));
      response.sessionLifetimeMs(
          state instanceof Known && session != null ? session.lifetimeMs() : 0);
      exchange.respond(encode(frame, response));
    } catch (LoginRefusedException e) {
      response.errorCode(ErrorCode.SASL_AUTHENTICATION_FAILED.code()).errorMessage(e.getMessage());
      refuse(exchange, encode(frame, response), e.reason());
    }
  }

  /** Version 0 of the handshake (KIP-43): a client that is refused sees its connection close. */
  private void onToken(Exchange exchange, Answering login, Step step) {
    try {
      byte[] answer = answer(login, step);
      if (state instanceof Known && login.exchange().endsSilently()) {
        exchange.complete();
      } else {
        exchange.respond(Outbound.of(ByteBuffer.wrap(answer)));
      }
    } catch (LoginRefusedException e) {
      refuse(exchange, null, e.reason());
    }
  }

  private void evaluate(Exchange exchange, Answering login, ByteBuffer lent, Consumer<Step> then) {
    byte[] token = new byte[lent.remaining()];
    lent.get(lent.position(), token);
    bearerMessage = login.mechanism().equals(Mechanisms.BEARER) ? token : null;
    if (!(login.exchange() instanceof PluginExchange plugin)) {
      then.accept(() -> login.exchange().answer(token));
      return;
    }
    state = new Checking();
    Stages.whenDone(
        plugin
            .evaluate(token, connection.shard())
            .thenAccept(
                step -> {
                  if (state instanceof Checking) {
                    state = login;
                    then.accept(step);
                  } else {
                    exchange.complete();
                  }
                }),
        (_, failure) -> {
          if (failure != null) {
            // Without an answer, which clients would take for a wrong password and give up.
            String why = String.valueOf(Failure.of(failure).message());
            service.onRefused(connection, why);
            close(exchange, why);
          }
          while (!held.isEmpty() && !(state instanceof Checking)) {
            onFrame(held.remove());
          }
        });
  }

  private byte[] answer(Answering login, Step step) throws LoginRefusedException {
    if (session != null && !session.mechanism().equals(login.mechanism())) {
      throw new LoginRefusedException(
          "SASL mechanism '%s' requested by client is not supported for re-authentication of mechanism '%s'"
              .formatted(login.mechanism(), session.mechanism()));
    }
    byte[] answer = step.answer();
    Principal principal = terms.principalOf(login.exchange());
    if (principal != null) {
      welcome(login, principal);
    }
    return answer;
  }

  private void welcome(Answering login, Principal principal) throws LoginRefusedException {
    if (session != null && !session.isOf(principal)) {
      throw new LoginRefusedException(
          "Cannot change principals during re-authentication from %s: %s"
              .formatted(session.principal(), principal));
    }
    long lifetimeMs = lifetimeMs(login, principal);
    if (bearerMessage != null) {
      groups = terms.current().groupsOf(TokenGroups.tokenIn(bearerMessage));
      bearerMessage = null;
    } else if (login.mechanism().equals("PLAIN")) {
      groups = terms.current().groupsOfPlainLogin();
    }
    if (served == null) {
      served = service.serve(connection, principal, () -> groups);
      connection.trust();
      deadline.cancel();
    }
    Principal first = session == null ? principal : session.principal();
    terms.network().plugins().peers().ifPresent(it -> it.renew(first, principal));
    session = Session.begin(login.mechanism(), first, lifetimeMs, connection.shard().clock());
    state = new Known();
    stopWatching();
    watched =
        terms
            .network()
            .openLogins()
            .add(connection, AuditLog.printable(first.toString()), login.attempt().standing());
  }

  private void stopWatching() {
    if (watched != null) {
      watched.end();
    }
  }

  /** The credential's own end counts where it comes first. */
  private long lifetimeMs(Answering login, Principal principal) throws LoginRefusedException {
    long maxMs = terms.maxSessionMs(login.mechanism());
    if (login.exchange().expiresAtMs().isEmpty()) {
      return maxMs;
    }
    long leftMs = login.exchange().expiresAtMs().getAsLong() - connection.shard().clock().wallMs();
    if (leftMs < 0 && principal.isDelegate()) {
      throw LoginRefusedException.ofMechanism(
          login.mechanism(), "the token of " + principal + " has ended");
    }
    return Math.max(1, maxMs > 0 ? Math.min(maxMs, leftMs) : leftMs);
  }

  private void serve(Exchange exchange) {
    Session current = Objects.requireNonNull(session);
    if (current.isLimited() && isHandshake(exchange.frame())) {
      shakeHands(exchange, RequestFrame.read(exchange.frame()));
    } else if (current.isOver(connection.shard().clock())) {
      service.onExpired(connection);
      close(exchange, "SASL session expired (connections.max.reauth.ms)");
    } else {
      Objects.requireNonNull(served).onFrame(exchange);
    }
  }

  private static boolean isHandshake(ByteBuffer frame) {
    return frame.remaining() >= Short.BYTES
        && frame.getShort(frame.position()) == ApiKey.SASL_HANDSHAKE.id();
  }

  private static Outbound encode(RequestFrame frame, Message response) {
    ApiKey apiKey = Objects.requireNonNull(frame.apiKey());
    return ResponseFrame.encode(frame.correlationId(), apiKey, frame.version(), response);
  }

  /** Late, for whoever guesses passwords is to get few answers. */
  private void refuse(Exchange exchange, @Nullable Outbound answer, String why) {
    state = new Refused();
    exchange.release();
    long nowNs = connection.shard().clock().monotonicNs();
    terms
        .logLimit()
        .admit(connection.remoteAddress(), AuditLog.printable(why), nowNs)
        .ifPresent(
            it ->
                log.info(
                    "Authentication failed for {} at {}: {}",
                    connection.remoteAddress(),
                    terms.listener(),
                    it));
    service.onRefused(connection, why);
    connection
        .shard()
        .timers()
        .schedule(
            terms.refusalDelayMs(),
            () -> {
              if (answer == null) {
                exchange.complete();
              } else {
                exchange.respond(answer);
              }
              connection.closeWhenAnswered();
            });
  }

  private void close(Exchange exchange, String why) {
    state = new Refused();
    connection.close(why);
    exchange.complete();
  }

  @Override
  public void onClosed() {
    state = new Refused();
    deadline.cancel();
    stopWatching();
    anonymous.onClosed();
    if (served != null) {
      served.onClosed();
    }
  }
}
