package io.barnabas.broker;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.Listener;
import io.barnabas.config.Listeners;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the host to advertise for a listener that names none. */
final class AdvertisedHost {
  private static final Logger log = LoggerFactory.getLogger(AdvertisedHost.class);

  /** Connecting a datagram socket only looks up the route: nothing is sent to this port. */
  private static final int ANY_PORT = 9;

  private AdvertisedHost() {}

  /**
   * Returns the canonical host name, as Kafka does. If that name does not resolve to one of this
   * machine's network interfaces and the cluster has other machines, returns the local address that
   * routes to them.
   */
  static String of(BrokerConfig config) {
    Listeners listeners = config.listeners();
    if (Stream.concat(listeners.advertised().stream(), listeners.advertisedControllers().stream())
        .map(Listener::host)
        .noneMatch(Listener::isWildcard)) {
      // Skip the reverse lookup, which can delay startup by seconds.
      return localHost().map(InetAddress::getHostName).orElse("localhost");
    }
    Optional<InetAddress> own = localHost();
    return (own.filter(AdvertisedHost::isOnNetwork).isPresent()
            ? Optional.<String>empty()
            : towardsPeers(config))
        .or(() -> own.map(InetAddress::getCanonicalHostName))
        .orElse("localhost");
  }

  private static Optional<String> towardsPeers(BrokerConfig config) {
    Optional<String> routed =
        config.cluster().remoteHosts().stream()
            .flatMap(peer -> towards(peer).stream())
            .findFirst()
            .map(InetAddress::getHostAddress);
    routed.ifPresent(
        address ->
            log.info(
                "Advertising {}: the host name does not resolve to a network interface of this machine. Set advertised.listeners to choose another",
                address));
    return routed;
  }

  private static Optional<InetAddress> localHost() {
    try {
      return Optional.of(InetAddress.getLocalHost());
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  private static boolean isOnNetwork(InetAddress address) {
    try {
      return !address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) != null;
    } catch (IOException e) {
      return false;
    }
  }

  private static Optional<InetAddress> towards(String peer) {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(peer, ANY_PORT));
      return Optional.of(socket.getLocalAddress()).filter(AdvertisedHost::isOnNetwork);
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
