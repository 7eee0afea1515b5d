package io.barnabas.environment;

import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/** One client's connection. To be used on its shard. */
public interface Connection {
  /** A number no other connection of this process has. */
  long id();

  Shard shard();

  InetSocketAddress remoteAddress();

  /** The address the client reached, which names the listener. */
  InetSocketAddress localAddress();

  /**
   * The distinguished name (RFC 2253) in the certificate that the client has shown; empty where it
   * has shown none.
   */
  default Optional<String> certifiedName() {
    return Optional.empty();
  }

  /** Empty without TLS. */
  default Optional<SSLSession> tlsSession() {
    return Optional.empty();
  }

  /**
   * Says that the client has yet to log in. A longer frame closes the connection, and so may a half
   * one, when strangers hold too much memory together.
   */
  default void distrust(int maxFrameBytes) {}

  /** Says that the client has logged in. */
  default void trust() {}

  /** Takes no more requests, and closes when the answers that are ready have been written. */
  void closeWhenAnswered();

  /** Closes it now; answers not yet written are lost. The reason goes to the log. */
  void close(String reason);
}
