package io.barnabas.cli.cluster.grow;

import io.barnabas.client.ClientException;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.Listener;
import io.barnabas.config.Listeners;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the settings that make a node a member of a quorum.
 *
 * @param config of a single node, or of another member
 */
public record ClusterLayout(BrokerConfig config) {
  /** The settings that those of {@link #at} replace, or contradict. */
  public static final Pattern REPLACED =
      Pattern.compile(
          "host\\.name.*|port|advertised\\.(host\\.name|port)|controller\\.quorum\\.voters");

  public static final String BOOTSTRAP = "controller.quorum.bootstrap.servers";
  private static final String CONTROLLER = "CONTROLLER";
  private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\..*|::1");

  /** The listener of the controllers. A new one gets the port after the broker's last. */
  public Listener controller() {
    Listeners listeners = config.listeners();
    int lastPort = listeners.bound().stream().mapToInt(Listener::port).max().orElseThrow();
    int port =
        config.cluster().controllers().stream()
            .findFirst()
            .map(InetSocketAddress::getPort)
            .orElse(lastPort + 1);
    String name = config.controllerListener().orElse(CONTROLLER).toUpperCase(Locale.ROOT);
    return listeners.controllers().stream()
        .findFirst()
        .orElseGet(
            () ->
                new Listener(
                    name,
                    listeners.protocolOf(
                        config.controllerListener().orElse(config.interBrokerListener())),
                    "",
                    port));
  }

  /**
   * Protects a new controllers' listener as the one between brokers is: it must be no back door.
   */
  public Map<String, String> protection() {
    Listener controller = controller();
    Map<String, String> added = new LinkedHashMap<>();
    boolean isUsual =
        controller.protocol() == Listener.SecurityProtocol.PLAINTEXT
            && !config.sets("listener.security.protocol.map");
    if (config.controllerListener().isPresent() || isUsual) {
      return added;
    }
    added.put(
        "listener.security.protocol.map",
        Stream.concat(config.listeners().bound().stream(), Stream.of(controller))
            .map(it -> it.name() + ":" + it.protocol())
            .collect(Collectors.joining(",")));
    String prefix = "listener.name." + config.interBrokerListener().toLowerCase(Locale.ROOT) + ".";
    new TreeMap<>(config.layers().statics())
        .forEach(
            (name, value) -> {
              if (name.startsWith(prefix)) {
                added.put("listener.name.controller." + name.substring(prefix.length()), value);
              } else if (name.equals("sasl.mechanism.inter.broker.protocol")) {
                added.put("sasl.mechanism.controller.protocol", value);
              }
            });
    return added;
  }

  /** The listener between brokers, as it is advertised. */
  public Listener interBroker() {
    return config.listeners().advertised().stream()
        .filter(this::isInterBroker)
        .findFirst()
        .orElseThrow(
            () -> new ClientException("these settings are only a controller's; use a broker's"));
  }

  private boolean isInterBroker(Listener listener) {
    return listener.name().equalsIgnoreCase(config.interBrokerListener());
  }

  /** Where the settings expect controllers, as {@code host:port}. */
  List<String> controllers() {
    return config.cluster().controllers().stream()
        .filter(it -> !isLoopback(it.getHostString()) || isLoopback(interBroker().host()))
        .map(it -> new BrokerAddress(it.getHostString(), it.getPort()).toString())
        .toList();
  }

  String controllerAt(String host) {
    return new BrokerAddress(host, controller().port()).toString();
  }

  static boolean isLoopback(String host) {
    return LOOPBACK.matcher(host).matches();
  }

  /**
   * The settings of a node on a host.
   *
   * @param controllers the hosts of the controllers that these settings do not name yet
   */
  public Map<String, String> at(String host, boolean isController, List<String> controllers) {
    if (config.cluster().zooKeeper().isPresent()) {
      throw new ClientException(
          "this node uses ZooKeeper. To add a broker, start one with the same zookeeper.connect");
    }
    Listener controller = controller();
    List<Listener> ofController = isController ? List.of(controller) : List.of();
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("process.roles", isController ? "broker,controller" : "broker");
    settings.put(
        "listeners", joined(config.listeners().bound(), ofController, it -> boundAt(it, host)));
    settings.put(
        "advertised.listeners",
        joined(
            config.listeners().advertised(),
            ofController,
            it -> isOfNodes(it) || it.host().equals(interBroker().host()) ? host : it.host()));
    settings.put("controller.listener.names", controller.name());
    settings.put(
        BOOTSTRAP,
        Stream.concat(
                controllers().stream()
                    .filter(it -> isLoopback(host) || !isLoopback(BrokerAddress.parse(it).host())),
                controllers.stream().map(this::controllerAt))
            .distinct()
            .collect(Collectors.joining(",")));
    settings.put("controller.quorum.auto.join.enable", Boolean.toString(isController));
    settings.putAll(protection());
    return settings;
  }

  private boolean isOfNodes(Listener listener) {
    return isInterBroker(listener) || listener.name().equals(controller().name());
  }

  /**
   * Nodes on loopback stay there, each on its own address. Otherwise a listener on loopback opens
   * to all interfaces, so that local clients go on.
   */
  private String boundAt(Listener listener, String host) {
    String bound =
        listener.name().equals(controller().name()) ? boundOfInterBroker() : listener.host();
    if (isLoopback(host)) {
      return host;
    }
    if (Listener.isWildcard(bound) || (isLoopback(bound) && !isOfNodes(listener))) {
      return bound;
    }
    return isLoopback(bound) ? "" : host;
  }

  private String boundOfInterBroker() {
    return config.listeners().bound().stream()
        .filter(this::isInterBroker)
        .findFirst()
        .orElseThrow()
        .host();
  }

  private static String joined(
      List<Listener> ofBroker, List<Listener> ofController, Function<Listener, String> host) {
    return Stream.concat(ofBroker.stream(), ofController.stream())
        .map(it -> new Listener(it.name(), it.protocol(), host.apply(it), it.port()).toString())
        .collect(Collectors.joining(","));
  }
}
