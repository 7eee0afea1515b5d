package io.barnabas.protocol.login;

import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Logs in on every connection that it opens, before anything else is sent.
 *
 * @param clientId what the login's requests call this process
 * @param logins begins a new login
 * @param plaintext used without a login for a server that ends the connection before any answer
 */
public record LoginTransport(
    Transport transport, String clientId, ClientLogins logins, Optional<Transport> plaintext)
    implements Transport {
  public LoginTransport(Transport transport, String clientId, ClientLogins logins) {
    this(transport, clientId, logins, Optional.empty());
  }

  @Override
  public CompletionStage<Listening> listen(InetSocketAddress address, ConnectionAcceptor acceptor) {
    return transport.listen(address, acceptor);
  }

  @Override
  public OutboundConnection connect(Shard shard, InetSocketAddress address, AnswerHandler handler) {
    LoginConnection connection = new LoginConnection(shard, this, address, handler);
    connection.open();
    return connection;
  }

  @Override
  public void lookUpAhead(InetSocketAddress address) {
    transport.lookUpAhead(address);
  }
}
