package io.barnabas.plugin;

import io.barnabas.environment.Connection;
import java.net.InetAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/** Where a client connects from. */
public record Origin(InetAddress address, Optional<SSLSession> tls) {
  public static Origin of(Connection connection) {
    return new Origin(connection.remoteAddress().getAddress(), connection.tlsSession());
  }
}
