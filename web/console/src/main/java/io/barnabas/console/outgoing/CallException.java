package io.barnabas.console.outgoing;

import io.barnabas.security.proxy.ForwardProxy;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a request gets no response. The message, such as "is unreachable", is meant to follow
 * the server's name.
 */
public final class CallException extends IOException {
  /** How far the request got. */
  public enum Stage {
    NOT_SENT,
    TIMED_OUT,
    BROKEN
  }

  /** The start of the JDK's error message, which is followed by the proxy's status code. */
  private static final String TUNNEL_REFUSED = "Tunnel failed, got: ";

  private final Stage stage;

  private CallException(Stage stage, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.stage = stage;
  }

  public Stage stage() {
    return stage;
  }

  public static CallException timeout(Duration deadline) {
    return new CallException(
        Stage.TIMED_OUT, "did not respond in " + deadline.toSeconds() + " s", null);
  }

  /** Only a request for a login proves that a proxy has not forwarded the request. */
  static CallException ofProxy(int status) {
    return new CallException(
        status == HttpURLConnection.HTTP_PROXY_AUTH ? Stage.NOT_SENT : Stage.BROKEN,
        "failed with HTTP " + status,
        null);
  }

  CallException through(ForwardProxy proxy) {
    return new CallException(stage, getMessage() + " (" + proxy.advice() + ")", this);
  }

  /**
   * Translates known failures. Other exception messages are not passed on, because they may quote
   * the server's response.
   */
  static CallException of(Throwable failure) {
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
    for (Throwable cause : causes.reversed()) {
      String reason =
          switch (cause) {
            case UnknownHostException _, UnresolvedAddressException _ ->
                "is unreachable: its host name is unknown";
            case HttpConnectTimeoutException _, ConnectException _ ->
                "is unreachable: nothing accepts connections there";
            case CertificateException e -> "failed the TLS handshake: " + adviceOn(e);
            case SSLException e
                when String.valueOf(e.getMessage())
                    .matches(".*(plaintext|Unsupported or unrecognized).*") ->
                "failed the TLS handshake: it has no TLS; write http://";
            case SSLHandshakeException e -> "failed the TLS handshake: " + e.getMessage();
            case IOException e
                when String.valueOf(e.getMessage()).matches(TUNNEL_REFUSED + "\\d+") ->
                "is unreachable: the proxy responded with HTTP "
                    + String.valueOf(e.getMessage()).substring(TUNNEL_REFUSED.length());
            default -> "";
          };
      if (!reason.isEmpty()) {
        return new CallException(Stage.NOT_SENT, reason, failure);
      }
    }
    Matcher limit =
        Pattern.compile("exceeds capacity: (\\d+)").matcher(String.valueOf(failure.getMessage()));
    return new CallException(
        Stage.BROKEN,
        limit.find()
            ? "exceeds the limit: it sent a response of more than " + limit.group(1) + " bytes"
            : "closed the connection or sent no valid HTTP response; check http:// or https://",
        failure);
  }

  private static String adviceOn(CertificateException failure) {
    String reason = String.valueOf(failure.getMessage());
    return reason.contains("PKIX path building")
        ? "its certificate is not trusted; add #certificate= and its SHA-256 fingerprint, or put"
            + " its authority into the JVM's trust store"
        : reason;
  }
}
