package io.barnabas.client.network;

import io.barnabas.client.ClientException;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.channel.RequestTimeoutException;
import io.barnabas.protocol.login.LoginRefusedException;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * A broker can't be reached, or the connection to it broke; another attempt may succeed.
 *
 * <pre>{@code
 * try {
 *   cluster.refresh();
 * } catch (ConnectionException e) {
 *   System.err.println("No broker answers: " + e.getMessage());
 * }
 * }</pre>
 */
public final class ConnectionException extends ClientException {
  private ConnectionException(String message, Exception cause) {
    super(message, cause);
  }

  static ConnectionException whileConnecting(BrokerAddress address, Exception cause) {
    String message =
        switch (cause) {
          case ConnectException ignored ->
              "nothing listens at " + address + "; is the broker running?";
          case UnknownHostException ignored ->
              "the host name '" + address.host() + "' can't be found; is it spelled right?";
          case SocketTimeoutException ignored ->
              address + " does not answer; is a firewall between here and there?";
          default -> "can't connect to " + address + ": " + cause.getMessage();
        };
    return new ConnectionException(message, cause);
  }

  static ConnectionException whileAsking(ApiKey api, BrokerAddress address, Exception cause) {
    String request = api.apiName() + " request";
    String message =
        switch (cause) {
          case EOFException ignored ->
              "the broker at " + address + " closed the connection during a " + request;
          case Exception late
              when late instanceof SocketTimeoutException
                  || late instanceof RequestTimeoutException ->
              "the broker at " + address + " did not answer a " + request + " in time";
          default ->
              "the connection to " + address + " failed during a " + request + ": " + detail(cause);
        };
    return new ConnectionException(message, cause);
  }

  /** What a failed request means to the person who waits for it. */
  static ClientException explain(ApiKey api, BrokerAddress address, Throwable failure) {
    return switch (ClientException.causeOf(failure)) {
      case ClientException known -> known;
      case ConnectException e -> whileConnecting(address, e);
      case UnknownHostException e -> whileConnecting(address, e);
      case ProtocolException e ->
          new ClientException(
              String.valueOf(e.getMessage())
                  .replaceFirst("The other side", "the broker at " + address),
              e);
      case IOException e when isRefusal(e) ->
          new ConnectionException(
              e instanceof SSLException
                  ? "the TLS handshake with %s failed: %s%s"
                      .formatted(address, detail(e), tlsRemedy(e))
                  : "can't log in at %s. %s".formatted(address, detail(e)),
              e);
      case IOException e -> whileAsking(api, address, e);
      case Throwable other ->
          new ClientException(
              "a %s request to %s failed: %s".formatted(api.apiName(), address, other), other);
    };
  }

  private static String tlsRemedy(IOException failure) {
    return detail(failure)
            .matches(
                ".*Received fatal alert: (certificate_(required|unknown)|bad_certificate|unknown_ca).*")
        ? ". The broker requires a client certificate from a CA that it trusts: check ssl.keystore.location"
        : "";
  }

  /** Adds the likely cause if a broker has hung up before its first response. */
  public ConnectionException atFirstContact(ClientSecurity security) {
    boolean hasHungUp = RequestChannel.isHangUp(getCause());
    if (!hasHungUp || (security.tls().isPresent() && security.credentials().isPresent())) {
      return this;
    }
    boolean isPlaintext = security.tls().isEmpty() && security.credentials().isEmpty();
    String withoutTls = security.credentials().isPresent() ? "TLS" : "TLS or SASL";
    return new ConnectionException(
        "%s. This listener may need %s: set security.protocol%s, for a tool in the file of --command-config"
            .formatted(
                getMessage(),
                security.tls().isPresent() ? "SASL" : withoutTls,
                isPlaintext ? "" : "=SASL_SSL"),
        (Exception) Objects.requireNonNull(getCause()));
  }

  /** Whether credentials or a certificate were refused. Another attempt would fail too. */
  public boolean isAuthenticationFailure() {
    return getCause() instanceof IOException cause && isRefusal(cause);
  }

  /** An identity provider that can't be reached has refused nothing. */
  private static boolean isRefusal(IOException failure) {
    return failure instanceof SSLHandshakeException
        || (ClientException.causeOf(Objects.requireNonNullElse(failure.getCause(), failure))
                instanceof LoginRefusedException refused
            && Stream.<Throwable>iterate(refused, Objects::nonNull, Throwable::getCause)
                .noneMatch(IOException.class::isInstance));
  }

  @Override
  public boolean isRetriable() {
    return !isAuthenticationFailure();
  }

  private static String detail(Exception cause) {
    return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
  }
}
