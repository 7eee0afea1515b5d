package io.barnabas.server;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConsoleAddress;
import io.barnabas.config.HttpEndpoint;
import io.barnabas.config.Listener;
import io.barnabas.config.Listener.SecurityProtocol;
import io.barnabas.config.OpenListeners;
import io.barnabas.config.SecurityFiles;
import io.barnabas.environment.text.ShellWord;
import io.barnabas.observability.BuildInfo;
import java.io.File;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines that tell an operator where a started node is, and what to try first. A container does
 * not know which of its ports are published, so its lines name the variables to set.
 *
 * @param addresses where the node listens
 */
record StartBanner(
    BrokerConfig config, List<InetSocketAddress> addresses, Optional<String> consoleUrl) {
  private static final String ARGUMENTS = " --create --topic greetings --bootstrap-server ";
  private static final String SCRIPT =
      File.separatorChar == '\\' ? "bin\\windows\\kafka-topics.bat" : "bin/kafka-topics.sh";

  String ready() {
    InetSocketAddress first = addresses.getFirst();
    String host = first.getAddress().isAnyLocalAddress() ? "localhost" : first.getHostString();
    String address = host + ":" + first.getPort();
    boolean isOpen =
        config.listeners().bound().stream().limit(1).allMatch(StartBanner::isPlaintext);
    return "%s %s: %s%s%s"
        .formatted(
            readyAt(address),
            consoleUrl.map(url -> "See " + url + " or try").orElse("Try"),
            SCRIPT + ARGUMENTS,
            address,
            isOpen ? "" : loginWith(clientFile().orElse(Path.of("client.properties"))));
  }

  String readyInContainer() {
    List<Listener> told =
        config.cluster().isBroker()
            ? config.listeners().advertised()
            : config.listeners().advertisedControllers();
    return readyAt(told.stream().map(this::addressOf).collect(Collectors.joining(" and ")));
  }

  private static String readyAt(String address) {
    return "Barnabas is ready at %s after %d ms (version %s)."
        .formatted(address, ProcessAge.ms(), BuildInfo.CURRENT.versionAndCommit());
  }

  List<String> containerHints() {
    List<String> lines = new ArrayList<>();
    if (config.cluster().isBroker()) {
      lines.add(
          ("This container listens at port %s. If clients reach it by another host or port, set"
                  + " KAFKA_ADVERTISED_LISTENERS to their address, and KAFKA_LISTENERS to the one inside.")
              .formatted(
                  config.listeners().bound().stream()
                      .map(it -> Integer.toString(it.port()))
                      .collect(Collectors.joining(" and "))));
    }
    commandInContainer().ifPresent(command -> lines.add("Try in this container: " + command));
    consoleUrl.map(URI::create).ifPresent(url -> lines.add(consoleHint(url)));
    Stream.of(
            unpublished(config.schemaRegistry().map(HttpEndpoint::host), "SCHEMA_REGISTRY"),
            unpublished(config.httpProxy().map(HttpEndpoint::host), "HTTP"),
            unpublished(config.metrics().map(ConsoleAddress::host), "METRICS"))
        .flatMap(Optional::stream)
        .forEach(lines::add);
    if (!config.openListeners().isEmpty()) {
      lines.add(
          "barnabas secure needs a volume at %s. With the Helm chart, set its values tls and auth instead."
              .formatted(SecurityFiles.CONTAINER_FOLDER));
    }
    // Each of Testcontainers' Kafka modules waits for one of these phrases.
    lines.add(
        "For tools that wait for Kafka's log: [KafkaServer id="
            + config.nodeId()
            + "] started; Transitioning from RECOVERY to RUNNING; Kafka Server started");
    return lines;
  }

  /** Prefers the inter-broker listener, because every node's address on it is reachable. */
  private Optional<String> commandInContainer() {
    Optional<Path> login = clientFile();
    return config.listeners().advertised().stream()
        .filter(it -> isReachableInside(it) && (isPlaintext(it) || login.isPresent()))
        .min(Comparator.comparing(it -> !it.name().equalsIgnoreCase(config.interBrokerListener())))
        .map(
            it ->
                "kafka-topics.sh"
                    + ARGUMENTS
                    + addressOf(it)
                    + (isPlaintext(it) ? "" : loginWith(login.orElseThrow())));
  }

  /** A port that the host publishes under another number does not exist inside the container. */
  private boolean isReachableInside(Listener advertised) {
    return config.listeners().bound().stream()
        .anyMatch(it -> it.name().equals(advertised.name()) && it.port() == advertised.port());
  }

  private String consoleHint(URI url) {
    if (config.console().map(ConsoleAddress::host).filter(OpenListeners::isLoopback).isPresent()) {
      return "The web console listens inside this container only. To publish its port %d, set KAFKA_CONSOLE_HOST=0.0.0.0."
          .formatted(url.getPort());
    }
    return "The web console serves %s at this container's port %d.%s"
        .formatted(
            url.getScheme(),
            url.getPort(),
            config.authenticatesClients()
                ? ""
                : " To set its password, run in this container: barnabas password");
  }

  private static Optional<String> unpublished(Optional<String> host, String server) {
    return host.filter(OpenListeners::isLoopback)
        .map(
            _ ->
                "KAFKA_%1$s_PORT is open inside this container only. To publish it, set KAFKA_%1$s_HOST=0.0.0.0."
                    .formatted(server));
  }

  private String addressOf(Listener listener) {
    String host = Listener.isWildcard(listener.host()) ? ownName() : listener.host();
    int index =
        config.listeners().bound().stream().map(Listener::name).toList().indexOf(listener.name());
    int port = listener.port() == 0 ? addresses.get(Math.max(0, index)).getPort() : listener.port();
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  private static String ownName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "localhost";
    }
  }

  /** What a tool needs besides the address; {@code barnabas secure} writes it beside the CA. */
  private Optional<Path> clientFile() {
    return Stream.of("ssl.keystore.location", "ssl.truststore.location")
        .map(name -> config.layers().statics().getOrDefault(name, ""))
        .map(store -> Path.of(store).resolveSibling("client.properties"))
        .filter(Files::exists)
        .findFirst();
  }

  private static String loginWith(Path file) {
    return " --command-config " + ShellWord.of(file);
  }

  private static boolean isPlaintext(Listener listener) {
    return listener.protocol() == SecurityProtocol.PLAINTEXT;
  }
}
