package io.barnabas.cli.cluster.hosts;

import io.barnabas.client.ClientException;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.Listener.SecurityProtocol;
import io.barnabas.config.OpenListeners;
import io.barnabas.config.PropertiesText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells what was found on a host. The nodes' own files are the only record of a cluster, so it can
 * be looked after from any machine, and may have been installed by hand.
 *
 * @param facts as {@code node.sh} prints them
 * @param settings the text of its server.properties; empty where there is none yet
 */
record Installation(Host host, Map<String, String> facts, String settings) {
  static Installation on(Host host, Ssh ssh) {
    String[] parts = ssh.run(host, "look").split("(?m)^--- settings\n", 2);
    Map<String, String> facts = new HashMap<>();
    parts[0]
        .lines()
        .map(line -> line.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> facts.put(pair[0], pair[1]));
    return new Installation(host, facts, parts.length == 2 ? parts[1] : "");
  }

  boolean isNew() {
    return settings.isEmpty();
  }

  boolean runs(Server server) {
    return facts.containsKey(server.script);
  }

  /** Whether all runs that belongs on this host. */
  boolean isUp() {
    return runs(Server.BARNABAS) && (!host.hasZooKeeper() || runs(Server.ZOOKEEPER));
  }

  String roles() {
    String roles = setting("process.roles");
    return (roles.isEmpty() ? "broker" : roles) + (host.hasZooKeeper() ? ",zookeeper" : "");
  }

  /** The release in use; empty if it was installed by hand. */
  Optional<String> release() {
    return Optional.ofNullable(facts.get("version")).filter(it -> !it.isEmpty());
  }

  /** The release in use, and the one that the next start takes. */
  String version() {
    String next = facts.getOrDefault("next", "");
    return release().orElse("") + (next.isEmpty() ? "" : " (" + next + " after a restart)");
  }

  Installation with(String otherSettings) {
    return new Installation(host, facts, otherSettings);
  }

  /**
   * @throws ClientException if a node would not start with its settings
   */
  BrokerConfig config() {
    if (isNew()) {
      throw new ClientException(
          host.name()
              + ": nothing is installed; run 'barnabas cluster distribute', or name the --folder");
    }
    try {
      return BrokerConfig.parseUnresolved(
          PropertiesText.parse(settings, List.of()), new HostDefaults(1, "data"));
    } catch (InvalidConfigException e) {
      throw new ClientException(host.name() + ": " + e.getMessage(), e);
    }
  }

  /** The value as it is written; empty where it is not. */
  String setting(String name) {
    return PropertiesText.parse(settings, List.of()).getOrDefault(name, "").strip();
  }

  int id() {
    return config().nodeId();
  }

  boolean isBroker() {
    return config().cluster().isBroker();
  }

  boolean isController() {
    return setting("process.roles").contains("controller");
  }

  /** Whether it has settings, and they know of no other nodes. */
  boolean isAlone() {
    return !isNew() && setting("process.roles").isEmpty() && setting("zookeeper.connect").isEmpty();
  }

  /** Whether it refuses a client that has no settings. */
  boolean isSecured() {
    return config().listeners().advertised().stream()
        .limit(1)
        .map(it -> it.protocol())
        .anyMatch(
            it -> it != SecurityProtocol.PLAINTEXT && !OpenListeners.isKeptOpen(config(), it));
  }

  /** Where clients reach it; nowhere if it is only a controller. */
  Optional<String> address() {
    return config().listeners().advertised().stream()
        .findFirst()
        .map(
            it ->
                it.host().isEmpty()
                    ? host.at(it.port())
                    : new BrokerAddress(it.host(), it.port()).toString());
  }
}
