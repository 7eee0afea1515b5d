package io.barnabas.protocol.login;

import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.SaslAuthenticateRequest;
import io.barnabas.protocol.message.SaslAuthenticateResponse;
import io.barnabas.protocol.message.SaslHandshakeRequest;
import io.barnabas.protocol.message.SaslHandshakeResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A connection that logs in first, and again before its login ends (KIP-368). What is sent
 * meanwhile waits. The login's own answers are known by their correlation id. One shard.
 */
final class LoginConnection implements OutboundConnection, AnswerHandler {
  /** The first version whose tokens are in requests. */
  private static final short HANDSHAKE_VERSION = 1;

  /** The first version that tells how long a login lasts. */
  private static final short AUTHENTICATE_VERSION = 1;

  /** Users of the connection count up from 0. Their requests may get no answer (acks=0). */
  private static final int OWN_ID = -1;

  /** The share of a login's time after which it is renewed. */
  private static final double RENEW_AFTER = 0.8;

  private final Shard shard;
  private final Tasks tasks;
  private final LoginTransport terms;
  private final InetSocketAddress address;
  private final AnswerHandler handler;
  private final List<Outbound> held = new ArrayList<>();

  /** The login's own request that has no answer yet. */
  private @Nullable ApiKey asked;

  private @Nullable OutboundConnection connection;
  private @Nullable ClientExchange login;
  private boolean isLoggedIn;

  /** The login in use, and those to try after it. */
  private List<ClientLogins> logins;

  private boolean mayFallBack = true;

  /** The first refusal names the login that should have worked. */
  private @Nullable Throwable refusal;

  LoginConnection(
      Shard shard, LoginTransport terms, InetSocketAddress address, AnswerHandler handler) {
    this.shard = shard;
    this.tasks = new Tasks(shard);
    this.terms = terms;
    this.address = address;
    this.handler = handler;
    this.logins = terms.logins().inTurn();
  }

  void open() {
    connection = terms.transport().connect(shard, address, this);
    logIn();
  }

  @Override
  public boolean isEstablished() {
    return connection != null && connection.isEstablished();
  }

  @Override
  public long reads() {
    return connection == null ? 0 : connection.reads();
  }

  private void logIn() {
    isLoggedIn = false;
    OutboundConnection attempt = connection;
    Stages.whenDone(
        logins.getFirst().begin(address.getHostString()),
        (begun, failure) -> shard.execute(() -> onBegun(attempt, begun, failure)));
  }

  @SuppressWarnings("ReferenceEquality")
  private void onBegun(
      @Nullable OutboundConnection attempt, ClientExchange begun, @Nullable Throwable failure) {
    if (tasks.isClosed() || attempt != connection) {
      return;
    }
    if (failure == null) {
      shakeHands(begun);
    } else {
      fail(failure);
    }
  }

  private void shakeHands(ClientExchange begun) {
    login = begun;
    ask(new SaslHandshakeRequest().mechanism(begun.mechanism()), HANDSHAKE_VERSION);
  }

  private void ask(Message request, short version) {
    ApiKey api = Objects.requireNonNull(ApiKey.forId(request.apiKey()));
    asked = api;
    forward(RequestFrame.encode(api, version, OWN_ID, terms.clientId(), request));
  }

  private void forward(Outbound frame) {
    if (connection != null) {
      connection.send(frame);
    }
  }

  @Override
  public void send(Outbound frame) {
    if (!isLoggedIn) {
      held.add(frame);
    } else {

      forward(frame);
    }
  }

  @Override
  public void onAnswer(LentFrame frame) {
    ApiKey own = asked;
    if (own == null || !isOwn(frame.bytes())) {
      handler.onAnswer(frame);
      return;
    }
    asked = null;
    mayFallBack = false;
    try {
      Message answer =
          ResponseFrame.read(
              own,
              own == ApiKey.SASL_HANDSHAKE ? HANDSHAKE_VERSION : AUTHENTICATE_VERSION,
              frame.bytes());
      onLoginAnswer(answer);
    } catch (LoginRefusedException | MalformedMessageException e) {
      fail(e);
    } finally {
      frame.release().run();
    }
  }

  private static boolean isOwn(ByteBuffer answer) {
    return answer.remaining() >= Integer.BYTES && answer.getInt(answer.position()) == OWN_ID;
  }

  private void onLoginAnswer(Message answer) throws LoginRefusedException {
    ClientExchange current = login;
    if (current == null) {
      return;
    }
    switch (answer) {
      case SaslHandshakeResponse handshake -> {
        if (handshake.errorCode() != 0) {
          throw new LoginRefusedException(
              handshake.errorCode() == ErrorCode.ILLEGAL_SASL_STATE.code()
                  ? "this listener does not use SASL. Check the port and security.protocol"
                  : "this listener does not offer %s. Set sasl.mechanism to one of %s"
                      .formatted(current.mechanism(), handshake.mechanisms()));
        }
        sendToken(current.first());
      }
      case SaslAuthenticateResponse step -> {
        if (step.errorCode() != 0) {
          throw new LoginRefusedException(reason(current, String.valueOf(step.errorMessage())));
        }
        byte[] token = new byte[step.authBytes().remaining()];
        step.authBytes().get(token);
        CompletableFuture<byte[]> next = current.answerLater(token).toCompletableFuture();
        long lifetimeMs = step.sessionLifetimeMs();
        if (next.isDone()) {
          onAnswered(current, next, lifetimeMs);
        } else {
          Stages.whenDone(
              next, (bytes, failure) -> shard.execute(() -> onAnswered(current, next, lifetimeMs)));
        }
      }
      default -> throw new LoginRefusedException("A response is out of order");
    }
  }

  private void onAnswered(ClientExchange current, CompletableFuture<byte[]> next, long lifetimeMs) {
    if (tasks.isClosed()) {
      return;
    }
    if (next.isCompletedExceptionally()) {
      fail(next.exceptionNow());
    } else if (current.isComplete()) {
      onLoggedIn(lifetimeMs);
    } else {
      sendToken(next.resultNow());
    }
  }

  /**
   * Kafka's two texts for wrong credentials name no user, and repeat that authentication has
   * failed.
   */
  private static String reason(ClientExchange login, String told) {
    String account =
        login.user().isEmpty()
            ? "the credentials"
            : "the user " + login.user() + " or its password";
    return told.contains("Invalid username or password")
            || told.contains("due to invalid credentials")
        ? "the broker rejected %s (mechanism %s). Check sasl.jaas.config"
            .formatted(account, login.mechanism())
        : "%s (mechanism %s)"
            .formatted(told.replaceFirst("^Authentication failed: ", ""), login.mechanism());
  }

  private void sendToken(byte[] token) {
    ask(new SaslAuthenticateRequest().authBytes(ByteBuffer.wrap(token)), AUTHENTICATE_VERSION);
  }

  private void onLoggedIn(long lifetimeMs) {
    login = null;
    isLoggedIn = true;
    logins = List.of(logins.getFirst());
    refusal = null;
    if (lifetimeMs > 0) {
      tasks.timer("SASL re-authentication", this::logIn).runIn((long) (lifetimeMs * RENEW_AFTER));
    }
    List<Outbound> waiting = List.copyOf(held);
    held.clear();
    waiting.forEach(this::send);
  }

  private void fail(Throwable cause) {
    Throwable first = refusal == null ? cause : refusal;
    if (logins.size() > 1) {
      refusal = first;
      logins = logins.subList(1, logins.size());
      Objects.requireNonNull(connection).close();
      open();
    } else {
      end(new IOException("Authentication failed: " + first.getMessage(), first));
    }
  }

  @Override
  public void close() {
    tasks.close();
    if (connection != null) {
      connection.close();
    }
    held.clear();
  }

  @Override
  public void onClosed(IOException reason) {
    if (mayFallBack && isEstablished() && terms.plaintext().isPresent()) {
      mayFallBack = false;
      asked = null;
      connection = terms.plaintext().get().connect(shard, address, this);
      onLoggedIn(0);
    } else {
      end(reason);
    }
  }

  private void end(IOException reason) {
    close();
    handler.onClosed(reason);
  }
}
