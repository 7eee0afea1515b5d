package io.barnabas.cli.eagle;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.console.ConsoleConfig;
import io.barnabas.console.connect.ConnectAddress;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.registry.RegistrySource;
import io.barnabas.console.remote.ClusterAddress;
import io.barnabas.http.Site;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reads Eagle's {@code system-config.properties}, and knows what of it was not used. */
final class EagleSettings {
  private final Map<String, String> values = new TreeMap<>();
  private final Set<String> used = new HashSet<>();
  private final List<String> notes = new ArrayList<>();

  /** Older releases say kafka.eagle where later ones say efak. */
  EagleSettings(ClientProperties file) {
    file.values()
        .forEach((name, value) -> values.put(name.replace("kafka.eagle.", "efak."), value));
  }

  private String text(String name, String otherwise) {
    used.add(name);
    String value = values.getOrDefault(name, "");
    return value.isEmpty() ? otherwise : value;
  }

  ConsoleConfig console(Path home) {
    String port = text("efak.webui.port", "8048");
    if (!port.matches("\\d{1,5}") || Integer.parseInt(port) > 65_535) {
      throw ClientProperties.invalid("efak.webui.port", port, "a port up to 65535", null);
    }
    Path folder = home.resolve(text("efak.data.dir", "console-data"));
    HistoryAddress database = database(home.resolve("drivers"), folder);
    return new ConsoleConfig(
        text("efak.webui.host", "localhost"),
        Integer.parseInt(port),
        false,
        List.of(folder),
        database.url(),
        database.drivers(),
        Optional.empty(),
        database.login(),
        List.of(),
        Map.of(),
        Map.of());
  }

  /**
   * Eagle brings its drivers and Barnabas does not, so a file that is taken over as it is still
   * starts. {@code efak.driver} names a class, and the address alone finds it.
   */
  private HistoryAddress database(Path drivers, Path folder) {
    String url = text("efak.url", "").strip();
    if (url.isEmpty()) {
      return new HistoryAddress("", drivers, folder);
    }
    if (!url.startsWith("jdbc:")) {
      throw new ClientException("efak.url is not a JDBC URL: it must begin with jdbc:");
    }
    String driver = text("efak.driver", "a JDBC driver").strip();
    HistoryAddress.Login login =
        new HistoryAddress.Login(text("efak.username", "").strip(), text("efak.password", ""));
    HistoryAddress named = new HistoryAddress(url, drivers, folder, login, "");
    try {
      if (named.hasDriver()) {
        notes.add("The history is kept in " + named);
        return named;
      }
    } catch (SQLException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    }
    notes.add(
        "The history is kept in %s: efak.url has no effect until the jar of %s is in %s"
            .formatted(folder, driver, drivers));
    return new HistoryAddress("", drivers, folder);
  }

  Site site() {
    try {
      return Site.of(
          "console", text("console.public.url", ""), text("console.trusted.proxies", ""));
    } catch (InvalidConfigException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    }
  }

  /** What the operator should know about the settings that were asked for. */
  List<String> notes() {
    return List.copyOf(notes);
  }

  /**
   * @param brokersAt finds the brokers that a ZooKeeper knows
   */
  List<ClusterAddress> clusters(UnaryOperator<String> brokersAt) {
    return Arrays.stream(text("efak.zk.cluster.alias", "").split(","))
        .map(String::strip)
        .filter(alias -> !alias.isEmpty())
        .map(alias -> cluster(alias, brokersAt))
        .toList();
  }

  /** The Kafka Connect of those clusters that name one. */
  Map<String, ConnectAddress> connect(List<ClusterAddress> clusters) {
    return addresses(clusters, ".connect.url", ConnectAddress::parse);
  }

  /** Likewise their schema registries. */
  Map<String, RegistrySource> registries(List<ClusterAddress> clusters) {
    return addresses(clusters, ".schema.registry.url", RegistrySource.Outside::parse);
  }

  private <T> Map<String, T> addresses(
      List<ClusterAddress> clusters, String suffix, Function<String, T> parser) {
    Map<String, T> addresses = new HashMap<>();
    for (ClusterAddress cluster : clusters) {
      String name = cluster.name() + suffix;
      try {
        if (!text(name, "").isEmpty()) {
          addresses.put(cluster.name(), parser.apply(text(name, "")));
        }
      } catch (IllegalArgumentException e) {
        throw new ClientException(name + ": " + e.getMessage(), e);
      }
    }
    return addresses;
  }

  private ClusterAddress cluster(String alias, UnaryOperator<String> brokersAt) {
    String servers = text(alias + ".bootstrap.servers", "");
    String zooKeeper = text(alias + ".zk.list", "");
    if (servers.isEmpty() && zooKeeper.isEmpty()) {
      throw new ClientException(
          "the cluster %s has no address: set %<s.bootstrap.servers or %<s.zk.list"
              .formatted(alias));
    }
    ClientProperties security =
        new ClientProperties(security(alias, "ssl", "SSL"))
            .overriddenBy(security(alias, "sasl", "SASL_PLAINTEXT"));
    return new ClusterAddress(
        alias,
        servers.isEmpty() ? "ZooKeeper " + zooKeeper : servers,
        () -> servers.isEmpty() ? brokersAt.apply(zooKeeper) : servers,
        security);
  }

  /** Behind its prefix Eagle has Kafka's names, but for the protocol and its lists of topics. */
  private Map<String, String> security(String alias, String layer, String defaultProtocol) {
    String prefix = alias + ".efak." + layer + ".";
    Map<String, String> settings = new HashMap<>();
    for (String name : values.keySet()) {
      if (name.startsWith(prefix)
          && !name.substring(prefix.length()).matches("enable|protocol|client.id|cgroup.*")) {
        settings.put(layer + "." + name.substring(prefix.length()), text(name, ""));
      }
    }
    settings
        .entrySet()
        .removeIf(one -> one.getValue().isEmpty() && !one.getKey().endsWith("algorithm"));
    settings.put("security.protocol", text(prefix + "protocol", defaultProtocol));
    return Boolean.parseBoolean(text(prefix + "enable", "false")) ? settings : Map.of();
  }

  /** The names that have a value and that nobody has asked for. */
  List<String> unused() {
    return values.entrySet().stream()
        .filter(one -> !used.contains(one.getKey()) && !one.getValue().matches("|false"))
        .map(Map.Entry::getKey)
        .toList();
  }
}
