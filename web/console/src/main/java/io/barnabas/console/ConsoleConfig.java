package io.barnabas.console;

import io.barnabas.console.connect.ConnectAddress;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.outgoing.Url;
import io.barnabas.console.post.Channel;
import io.barnabas.console.registry.RegistrySource;
import io.barnabas.console.web.Endpoint;
import io.barnabas.network.tls.TlsContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where the console is to be found.
 *
 * @param host the address to listen on; with localhost only this machine reaches it
 * @param port 0 for any free one
 * @param anyPort whether another port will do when this one is taken
 * @param logDirs the broker's; the first one has the console's files too
 * @param history a JDBC address for the history, empty for a file
 * @param drivers the folder for JDBC drivers
 * @param tls empty for plain HTTP
 * @param alertChannels where the alerts of the broker's own cluster go, besides those of the page
 * @param connect Kafka Connect by the name of its cluster, which is empty for the broker's own
 * @param registries schema registries, likewise
 */
public record ConsoleConfig(
    String host,
    int port,
    boolean anyPort,
    List<Path> logDirs,
    String history,
    Path drivers,
    Optional<TlsContext> tls,
    HistoryAddress.Login historyLogin,
    List<Channel> alertChannels,
    Map<String, ConnectAddress> connect,
    Map<String, RegistrySource> registries)
    implements Endpoint {

  public ConsoleConfig withConnect(Map<String, ConnectAddress> addresses) {
    return new ConsoleConfig(
        host,
        port,
        anyPort,
        logDirs,
        history,
        drivers,
        tls,
        historyLogin,
        alertChannels,
        addresses,
        registries);
  }

  public ConsoleConfig withRegistries(Map<String, RegistrySource> sources) {
    return new ConsoleConfig(
        host,
        port,
        anyPort,
        logDirs,
        history,
        drivers,
        tls,
        historyLogin,
        alertChannels,
        connect,
        sources);
  }

  /** Whether the console logs in at Connect or at a schema registry. */
  boolean hasCredentials() {
    return Stream.concat(
            connect.values().stream().map(ConnectAddress::servers),
            registries.values().stream()
                .map(it -> it instanceof RegistrySource.Outside(var urls) ? urls : List.<Url>of()))
        .flatMap(List::stream)
        .anyMatch(it -> !it.user().isEmpty() || !it.password().isEmpty());
  }

  /** Where the console keeps a file. */
  Path file(String name) {
    return logDirs.getFirst().resolve(name);
  }
}
