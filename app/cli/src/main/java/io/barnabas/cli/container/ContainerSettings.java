package io.barnabas.cli.container;

import io.barnabas.cli.cluster.grow.ClusterLayout;
import io.barnabas.cli.storage.LogDirectories;
import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.SecurityFiles;
import io.barnabas.environment.text.UserProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges a broker's settings from a file, environment variables and the command line, in increasing
 * precedence.
 */
final class ContainerSettings {
  /** Names the hosts of a cluster's controllers. */
  static final String CLUSTER = "BARNABAS_CLUSTER";

  private static final String LISTENERS = "listeners";
  private static final String ADVERTISED = "advertised.listeners";
  private static final String PUBLISHED = "PLAINTEXT://localhost:9092";
  private static final String SECRETS = "/etc/kafka/secrets/";

  private final Container container;
  private final Path file;
  private final Map<String, String> ofFile;
  private final List<String> warnings = new ArrayList<>();
  private final Map<String, String> settings = new TreeMap<>();
  private final List<String> scramUsers = new ArrayList<>();

  /**
   * @param named a file from the command line, if there is one
   * @param stock the image's own file
   */
  ContainerSettings(
      Container container, @Nullable Path named, Path stock, Map<String, String> overrides)
      throws IOException {
    this.container = container;
    Optional<Path> mounted =
        Optional.ofNullable(named)
            .or(() -> container.firstExisting("/mnt/shared/config/server.properties"))
            .or(() -> BitnamiSecurity.mounted(container, "server.properties"));
    this.file = mounted.orElse(stock);
    // Kafka's image fills /opt/kafka/config at each start, so charts mount an empty volume there.
    this.ofFile =
        mounted.isEmpty() && Files.notExists(stock)
            ? Map.of()
            : SecurityFiles.follow(file, UserProperties.read(file));
    settings.putAll(ofFile);
    if (mounted.isEmpty()) {
      settings.remove(ADVERTISED, PUBLISHED);
      settings.remove("log.dirs", DataDirectory.OWN);
      settings.remove("host.name", "localhost");
      settings.remove("host.name", "");
    }
    Map<String, String> given = VariableNames.settings(container.variables());
    settings.putAll(given);
    settings.putAll(overrides);
    if (container.isForBitnami() && mounted.isEmpty()) {
      addQuorumDefaults();
    }
    addListeners(given, mounted.isEmpty());
    settings.putAll(overrides);
    addSecretFiles();
    if (container.isForBitnami() && mounted.isEmpty()) {
      scramUsers.addAll(new BitnamiSecurity(container, settings).apply());
    }
    addLogDirs(!given.isEmpty());
    container.get(CLUSTER).ifPresent(hosts -> addCluster(List.of(hosts.split("[,\\s]+"))));
  }

  /** The container that has the data founds the quorum, and the empty ones join it. */
  private void addCluster(List<String> hosts) {
    if (isSet("controller.quorum.voters")) {
      throw new ClientException(
          CLUSTER
              + " replaces KAFKA_CONTROLLER_QUORUM_VOTERS. While the node runs as before, run kafka-features.sh --bootstrap-server HOST:PORT upgrade --feature kraft.version=1. Then remove that variable");
    }
    BrokerConfig config = BrokerConfig.parse(settings, new HostDefaults(1, "data"));
    ClusterLayout layout = new ClusterLayout(config);
    String host = layout.interBroker().host();
    boolean isController = hosts.contains(host);
    if (!isController && !isSet("node.id")) {
      throw new ClientException(
          "%s lists %s, but this node advertises '%s' to the others. Put its listed name into KAFKA_ADVERTISED_LISTENERS, or give a further broker a KAFKA_NODE_ID"
              .formatted(CLUSTER, hosts, host));
    }
    settings.keySet().removeIf(ClusterLayout.REPLACED.asMatchPredicate());
    settings.putAll(layout.at(host, isController, hosts));
    if (config.storage().logDirs().stream().map(Path::of).anyMatch(LogDirectories::isFormatted)) {
      return;
    }
    if (!isSet("broker.id")) {
      settings.putIfAbsent("node.id", Integer.toString(hosts.indexOf(host) + 1));
    }
    if (hosts.indexOf(host) == 0) {
      warnings.add(
          "This node has no data, so it waits for the others. For a new cluster, start it once without "
              + CLUSTER);
    }
  }

  private void addLogDirs(boolean hasKafkaVariables) throws IOException {
    DataDirectory data = new DataDirectory(container);
    if (!isSet("log.dirs") && !isSet("log.dir")) {
      settings.put("log.dirs", data.choose(hasKafkaVariables).toString());
    }
    data.replacementOf(settings.getOrDefault(isSet("log.dirs") ? "log.dirs" : "log.dir", ""))
        .ifPresent(
            lasting -> {
              settings.put("log.dirs", lasting.toString());
              warnings.add(DataDirectory.HIDDEN_CLAIM_WARNING);
            });
  }

  private boolean isSet(String name) {
    return !settings.getOrDefault(name, "").isEmpty();
  }

  /**
   * Applies the defaults from the Bitnami image's settings file, because Compose files may set only
   * the voters.
   */
  private void addQuorumDefaults() {
    if (isSet("controller.quorum.voters") && !isSet("zookeeper.connect")) {
      String roles = settings.computeIfAbsent("process.roles", _ -> "broker,controller");
      String name = settings.computeIfAbsent("controller.listener.names", _ -> "CONTROLLER");
      if (roles.contains("broker") && roles.contains("controller") && name.equals("CONTROLLER")) {
        settings.putIfAbsent(LISTENERS, "PLAINTEXT://:9092,CONTROLLER://:9093");
      }
    }
  }

  private void addListeners(Map<String, String> given, boolean isStock) {
    settings.remove(LISTENERS, "");
    settings.remove(ADVERTISED, "");
    if (!isSet(LISTENERS)
        && isSet(ADVERTISED)
        && given.containsKey(ADVERTISED)
        && !container.isForBitnami()) {
      settings.put(
          LISTENERS, settings.getOrDefault(ADVERTISED, "").replaceAll("://[^,]*:", "://:"));
    }
    if (isStock
        && !container.isForBitnami()
        && Stream.of(
                LISTENERS,
                ADVERTISED,
                "advertised.host.name",
                "host.name",
                "port",
                "zookeeper.connect",
                "process.roles")
            .noneMatch(this::isSet)) {
      settings.put(ADVERTISED, PUBLISHED);
    }
    List<String> names =
        Stream.of(LISTENERS, "controller.listener.names")
            .flatMap(name -> Stream.of(settings.getOrDefault(name, "").split(",")))
            .map(listener -> listener.replaceFirst(":.*", "").strip())
            .toList();
    for (String name : given.keySet()) {
      Optional.ofNullable(settings.remove(name))
          .ifPresent(value -> settings.put(VariableNames.withListenerName(name, names), value));
    }
  }

  /**
   * In the apache and confluentinc images, keystore, truststore and password file names are
   * relative to /etc/kafka/secrets.
   */
  private void addSecretFiles() {
    for (String store : List.of("key", "keystore", "truststore")) {
      String prefix = "KAFKA_SSL_" + store.toUpperCase(Locale.ROOT);
      container
          .get(prefix + "_FILENAME")
          .ifPresent(
              file ->
                  settings.put(
                      "ssl." + store + ".location", container.path(SECRETS + file).toString()));
      container
          .get(prefix + "_CREDENTIALS")
          .ifPresent(
              file ->
                  settings.put(
                      "ssl." + store + ".password",
                      Container.read(container.path(SECRETS + file), prefix + "_CREDENTIALS")));
    }
  }

  Path file() {
    return file;
  }

  /** Returns the settings of the file alone. */
  Map<String, String> ofFile() {
    return ofFile;
  }

  List<String> warnings() {
    return warnings;
  }

  Map<String, String> values() {
    return settings;
  }

  /** Returns the initial SCRAM users of a new cluster, in the syntax of {@code --add-scram}. */
  List<String> scramUsers() {
    return scramUsers;
  }
}
