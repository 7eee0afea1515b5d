package io.barnabas.client.network;

import io.barnabas.client.ClientException;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.channel.RequestTimeoutException;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;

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
          case ConnectException _ ->
              "nothing listens at "
                  + address
                  + "; is the broker running? Start it with bin/kafka-server-start.sh";
          case UnknownHostException _ ->
              "the host name '" + address.host() + "' can't be found; is it spelled right?";
          case SocketTimeoutException _ ->
              address + " does not answer; is a firewall between here and there?";
          default -> "can't connect to " + address + ": " + cause.getMessage();
        };
    return new ConnectionException(message, cause);
  }

  static ConnectionException whileAsking(ApiKey api, BrokerAddress address, Exception cause) {
    String request = api.apiName() + " request";
    String message =
        switch (cause) {
          case EOFException _ ->
              "the broker at " + address + " closed the connection during a " + request;
          case SocketTimeoutException _, RequestTimeoutException _ ->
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
      case IOException e -> whileAsking(api, address, e);
      case Throwable other ->
          new ClientException(
              "a %s request to %s failed: %s".formatted(api.apiName(), address, other), other);
    };
  }

  @Override
  public boolean isRetriable() {
    return true;
  }

  private static String detail(Exception cause) {
    return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
  }
}
