package io.barnabas.client.network;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import java.util.concurrent.CompletableFuture;

/**
 * Asks one broker, and waits for the answers. Any thread.
 *
 * <p>Internal: applications have no use for it.
 */
public final class BrokerConnection implements AutoCloseable {

  private final ClientLoop loop;
  private final Connections connections;
  private final BrokerAddress address;
  private final int timeoutMs;

  /**
   * @param connections the one to the broker among them is used
   * @param timeoutMs how long an answer may take
   */
  public BrokerConnection(
      ClientLoop loop, Connections connections, BrokerAddress address, int timeoutMs) {
    this.loop = loop;
    this.connections = connections;
    this.address = address;
    this.timeoutMs = timeoutMs;
  }

  public BrokerAddress address() {
    return address;
  }

  /** Whether the broker has an API. */
  public boolean serves(ApiKey api) {
    return loop.call(() -> connections.serves(address, api, timeoutMs));
  }

  /**
   * Sends a request in the highest version that both sides have, and waits for the answer.
   *
   * @throws ConnectionException if none comes
   */
  public <R extends Message> R ask(Message request, Class<R> answerType) {
    return send(request, answerType, request.highestVersion()).await();
  }

  /**
   * Sends a request; others may follow before it is answered.
   *
   * @param ceiling the highest version that the caller knows how to fill
   */
  public <R extends Message> Answer<R> send(Message request, Class<R> answerType, short ceiling) {
    CompletableFuture<R> answer =
        loop.begin(() -> connections.ask(address, request, ceiling, answerType, timeoutMs));
    return () -> ClientLoop.await(answer);
  }

  /** Closes the connection. One that is shared opens again for whoever needs it. */
  @Override
  public void close() {
    loop.tell(connections::close);
  }
}
