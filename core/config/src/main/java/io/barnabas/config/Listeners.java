package io.barnabas.config;

import io.barnabas.config.Listener.SecurityProtocol;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the addresses at which clients reach this broker. Listeners named in {@code
 * controller.listener.names} are not among them.
 *
 * @param bound what to listen at
 * @param advertised what clients are told, of some or all bound listeners; the port may be 0 where
 *     the bound one is, and the host empty
 * @param controllers what the controller listens at for other nodes
 * @param advertisedControllers what those are told; the host may be empty
 * @param protocols of all names of listeners, those in other processes too
 */
public record Listeners(
    List<Listener> bound,
    List<Listener> advertised,
    List<Listener> controllers,
    List<Listener> advertisedControllers,
    Map<String, SecurityProtocol> protocols) {
  private static final String LISTENERS = "listeners";
  private static final String PROTOCOL_MAP = "listener.security.protocol.map";
  private static final String ADVERTISED = "advertised.listeners";

  /** A listener's name or a voter's id, brackets, a port, a chroot. */
  private static final Pattern AROUND_HOST =
      Pattern.compile("^.*(://|@)|[\\[\\]]|(?<!:)(:\\d+)?(/.*)?$");

  /**
   * Works them out of {@code listeners} and {@code advertised.listeners}, or of what came before
   * them: {@code host.name}, {@code port}, {@code advertised.host.name}, {@code advertised.port}.
   *
   * @throws InvalidConfigException where they are wrong or do not agree
   */
  static Listeners from(ConfigLayers layers, ConfigValues values) {
    List<String> controllers =
        values.listOf("controller.listener.names").stream()
            .map(name -> name.toUpperCase(Locale.ROOT))
            .toList();
    Map<String, SecurityProtocol> protocols =
        new HashMap<>(Listener.parseProtocols(values.stringOf(PROTOCOL_MAP)));
    if (layers.text(PROTOCOL_MAP) != null && !isPlaintextByChoice(protocols, values)) {
      requireControllersInMap(values);
    }
    controllers.forEach(name -> protocols.putIfAbsent(name, SecurityProtocol.PLAINTEXT));
    List<Listener> all = Listener.parseAll(LISTENERS, boundTexts(layers, values), protocols);
    List<Listener> bound =
        all.stream().filter(listener -> !controllers.contains(listener.name())).toList();
    if (ClusterConfig.isBroker(values)) {
      checkBound(bound);
    } else {
      checkControllerOnly(bound, ofController(all, controllers));
      // Strimzi owns a controller's map and omits this listener, so a key store stands for the
      // entry.
      String interBroker = interBrokerName(values);
      String keyStore =
          "listener.name." + interBroker.toLowerCase(Locale.ROOT) + ".ssl.keystore.type";
      if (layers.text(keyStore) != null) {
        protocols.putIfAbsent(interBroker, SecurityProtocol.SSL);
      }
    }
    List<Listener> told = Listener.parseAll(ADVERTISED, advertisedTexts(values, bound), protocols);
    List<Listener> advertised =
        told.stream()
            .filter(it -> ClusterConfig.isBroker(values) && !controllers.contains(it.name()))
            .toList();
    checkAdvertised(bound, advertised, values);
    List<Listener> toldOfController = ofController(told, controllers);
    return new Listeners(
        bound,
        advertised,
        ofController(all, controllers),
        toldOfController.isEmpty() ? ofController(all, controllers) : toldOfController,
        Map.copyOf(protocols));
  }

  /**
   * What a listener speaks, here and in other processes.
   *
   * @throws InvalidConfigException for an unknown name
   */
  public SecurityProtocol protocolOf(String name) {
    SecurityProtocol protocol = protocols.get(name.toUpperCase(Locale.ROOT));
    if (protocol == null) {
      throw new InvalidConfigException(
          "listener.security.protocol.map has no protocol for " + name);
    }
    return protocol;
  }

  /** Judges by the listeners in use, for a file may have no map. */
  void checkControllerProtocols(ConfigValues values) {
    Map<String, SecurityProtocol> inUse = new HashMap<>();
    Stream.concat(bound.stream(), controllers.stream())
        .forEach(it -> inUse.put(it.name(), it.protocol()));
    if (!isPlaintextByChoice(inUse, values)) {
      requireControllersInMap(values);
    }
  }

  /** Only without any TLS, and with plaintext between brokers, may controllers default to it. */
  private static boolean isPlaintextByChoice(
      Map<String, SecurityProtocol> protocols, ConfigValues values) {
    return protocols.values().stream().noneMatch(SecurityProtocol::isEncrypted)
        && (protocols.values().stream().noneMatch(SecurityProtocol::hasLogin)
            || protocols.get(interBrokerName(values)) == SecurityProtocol.PLAINTEXT);
  }

  private static void requireControllersInMap(ConfigValues values) {
    Set<String> mapped = Listener.parseProtocols(values.stringOf(PROTOCOL_MAP)).keySet();
    for (String name : values.listOf("controller.listener.names")) {
      if (!mapped.contains(name.toUpperCase(Locale.ROOT))) {
        throw new InvalidConfigException(
            "%s has no protocol for the controller listener %s: add one, such as %s:SSL"
                .formatted(PROTOCOL_MAP, name, name));
      }
    }
  }

  private static void checkControllerOnly(List<Listener> bound, List<Listener> controllers) {
    if (!bound.isEmpty()) {
      throw invalid(
          LISTENERS, bound, "A process whose only role is controller has none for clients");
    }
    if (controllers.isEmpty()) {
      throw new InvalidConfigException(
          "A controller needs a listener for brokers that controller.listener.names names");
    }
  }

  private static List<Listener> ofController(List<Listener> all, List<String> names) {
    return all.stream().filter(listener -> names.contains(listener.name())).toList();
  }

  private static List<String> boundTexts(ConfigLayers layers, ConfigValues values) {
    boolean isLegacy =
        layers.text(LISTENERS) == null
            && (layers.text("port") != null || layers.text("host.name") != null);
    return isLegacy
        ? List.of("PLAINTEXT://" + legacyHost(values) + ":" + values.intOf("port"))
        : values.listOf(LISTENERS);
  }

  private static String legacyHost(ConfigValues values) {
    String host = values.stringOf("host.name");
    return host.equals("localhost")
            && values.booleanOf("host.name.auto.expose")
            && namesOtherHosts(values)
        ? ""
        : host;
  }

  private static boolean namesOtherHosts(ConfigValues values) {
    return !remoteHosts(
            values,
            "zookeeper.connect",
            "controller.quorum.voters",
            "controller.quorum.bootstrap.servers",
            ADVERTISED,
            "advertised.host.name")
        .isEmpty();
  }

  /** The hosts in the addresses of these settings that are not loopback. */
  static List<String> remoteHosts(ConfigValues values, String... names) {
    return Stream.of(names)
        .map(values::find)
        .filter(Objects::nonNull)
        .flatMap(
            value ->
                value instanceof List<?> list
                    ? list.stream().map(Object::toString)
                    : Stream.of(value.toString().split(",")))
        .map(address -> AROUND_HOST.matcher(address.strip()).replaceAll(""))
        .filter(host -> !host.isEmpty() && !OpenListeners.isLoopback(host))
        .toList();
  }

  @SuppressWarnings("unchecked")
  private static List<String> advertisedTexts(ConfigValues values, List<Listener> bound) {
    Object listeners = values.find(ADVERTISED);
    if (listeners != null && !listeners.equals(List.of())) {
      return (List<String>) listeners;
    }
    @Nullable Object host = values.find("advertised.host.name");
    @Nullable Object port = values.find("advertised.port");
    return bound.stream()
        .map(
            listener ->
                new Listener(
                    listener.name(),
                    listener.protocol(),
                    (String) Objects.requireNonNullElse(host, listener.host()),
                    (Integer) Objects.requireNonNullElse(port, listener.port())))
        .map(Listener::toString)
        .toList();
  }

  private static void checkBound(List<Listener> bound) {
    if (bound.isEmpty()) {
      throw invalid(LISTENERS, bound, "At least one listener for clients is needed");
    }
    long ports = bound.stream().filter(l -> l.port() != 0).count();
    long different =
        bound.stream()
            .filter(l -> l.port() != 0)
            .map(l -> l.host() + ":" + l.port())
            .distinct()
            .count();
    if (different < ports) {
      throw invalid(LISTENERS, bound, "Each listener must have a different port");
    }
  }

  private static void checkAdvertised(
      List<Listener> bound, List<Listener> advertised, ConfigValues values) {
    List<String> names = bound.stream().map(Listener::name).toList();
    for (Listener listener : advertised) {
      if (!names.contains(listener.name())) {
        throw invalid(ADVERTISED, advertised, "There is no listener named " + listener.name());
      }
    }
    if (advertised.isEmpty() && !bound.isEmpty()) {
      throw invalid(ADVERTISED, advertised, "At least one listener for clients must be advertised");
    }
    String interBroker = interBrokerName(values);
    if (names.contains(interBroker)
        && advertised.stream().noneMatch(it -> it.name().equals(interBroker))) {
      throw invalid(
          ADVERTISED,
          advertised,
          "The inter-broker listener " + interBroker + " must be advertised");
    }
  }

  static String interBrokerName(ConfigValues values) {
    return values.find("inter.broker.listener.name") instanceof String name
        ? name.toUpperCase(Locale.ROOT)
        : values.stringOf("security.inter.broker.protocol");
  }

  private static InvalidConfigException invalid(
      String config, List<Listener> listeners, String reason) {
    String shown = String.join(",", listeners.stream().map(Listener::toString).toList());
    return new InvalidConfigException(
        "Invalid value " + shown + " for configuration " + config + ": " + reason);
  }
}
