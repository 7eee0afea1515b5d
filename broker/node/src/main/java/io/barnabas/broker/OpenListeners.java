package io.barnabas.broker;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.handler.ListenerNames;
import io.barnabas.broker.security.Network;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.Listener;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.environment.Transport.Listening;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens listeners, and remembers which one each port is. Any thread. */
final class OpenListeners implements ListenerNames {
  private final Map<Integer, String> nameByPort = new ConcurrentHashMap<>();
  private final List<Listening> opened = new CopyOnWriteArrayList<>();
  private final StartGate gate = new StartGate();
  private volatile @Nullable Deferred deferred;

  private record Deferred(
      List<InetSocketAddress> addresses, Supplier<CompletionStage<Void>> opening) {}

  /**
   * Opens a broker's listeners, or leaves that to {@link #openDeferred}: a quorum may not register
   * the broker for long, and only a client that is refused tries another one at once. A port that
   * the system chooses is known only when it is open.
   */
  CompletionStage<Void> prepare(
      BrokerConfig config, Network network, Function<Listener, ConnectionAcceptor> acceptors) {
    List<Listener> listeners = config.listeners().bound();
    if (!config.cluster().isQuorum()
        || listeners.stream().anyMatch(listener -> listener.port() == 0)) {
      return open(listeners, network, acceptors);
    }
    deferred =
        new Deferred(
            listeners.stream().map(ListenerAddresses::bindAddress).toList(),
            () -> open(listeners, network, acceptors));
    return CompletableFuture.completedStage(null);
  }

  CompletionStage<Void> openDeferred() {
    Deferred due = deferred;
    return due == null
        ? CompletableFuture.completedStage(null)
        : due.opening().get().thenRun(() -> deferred = null);
  }

  /** Accepts at addresses, in their order; if one can't be had, none stays open. */
  CompletionStage<Void> open(
      List<Listener> listeners, Network network, Function<Listener, ConnectionAcceptor> acceptors) {
    CompletionStage<Void> all = CompletableFuture.completedStage(null);
    for (Listener listener : listeners) {
      InetSocketAddress address = ListenerAddresses.bindAddress(listener);
      all =
          all.thenCompose(
              _ ->
                  network
                      .at(listener)
                      .listen(address, gate.before(acceptors.apply(listener)))
                      .thenAccept(listening -> add(listener, listening)));
    }
    return all.exceptionallyCompose(
        recovery(failure -> close().thenCompose(_ -> CompletableFuture.failedStage(failure))));
  }

  /** Requests wait until this is called. */
  void serve() {
    gate.open();
  }

  private void add(Listener listener, Listening listening) {
    nameByPort.put(listening.address().getPort(), listener.name());
    opened.add(listening);
  }

  /** Where they listen, in the order in which they were opened. */
  List<InetSocketAddress> addresses() {
    Deferred due = deferred;
    return due == null ? opened.stream().map(Listening::address).toList() : due.addresses();
  }

  @Override
  public String listenerOf(Connection connection) {
    return nameByPort.getOrDefault(connection.localAddress().getPort(), "");
  }

  /** Lets answers that are ready out first. */
  CompletionStage<Void> close() {
    return Stages.all(opened, Listening::close);
  }
}
