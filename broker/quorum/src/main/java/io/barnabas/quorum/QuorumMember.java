package io.barnabas.quorum;

import io.barnabas.config.QuorumSettings;
import io.barnabas.protocol.primitive.Uuid;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * Describes this node as a part of its quorum.
 *
 * @param directoryId of the log directory that has the metadata log
 * @param folder the metadata log's
 * @param address where the others reach this node, if it is a controller; not looked up yet
 */
public record QuorumMember(
    int nodeId,
    Uuid directoryId,
    String clusterId,
    Path folder,
    InetSocketAddress address,
    QuorumSettings settings) {
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "::1");

  /** Whether it is a controller and has to find no other. */
  boolean isFirst() {
    return settings.isController() && othersThan(address, settings.bootstrap()).isEmpty();
  }

  /** Where a quorum is looked for whose voters the log names; the first voter is one by itself. */
  List<InetSocketAddress> bootstrap() {
    return settings.voters().isEmpty() && settings.bootstrap().isEmpty()
        ? List.of(address)
        : settings.bootstrap();
  }

  /** Where the controllers are that the configuration names, without this node's own. */
  List<InetSocketAddress> others() {
    return othersThan(
        address,
        settings.voters().isEmpty()
            ? settings.bootstrap()
            : List.copyOf(settings.voters().values()));
  }

  /** The addresses that are not a node's own. */
  public static List<InetSocketAddress> othersThan(
      InetSocketAddress own, List<InetSocketAddress> all) {
    // Nodes on one machine may differ only in their loopback addresses.
    boolean hasLocalhost =
        LOOPBACK.contains(own.getHostString()) || !own.getHostString().startsWith("127.");
    return all.stream()
        .filter(
            other ->
                other.getPort() != own.getPort()
                    || !(other.getHostString().equalsIgnoreCase(own.getHostString())
                        || (hasLocalhost && LOOPBACK.contains(other.getHostString()))))
        .toList();
  }
}
