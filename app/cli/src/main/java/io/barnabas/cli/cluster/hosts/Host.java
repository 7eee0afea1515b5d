package io.barnabas.cli.cluster.hosts;

import io.barnabas.client.ClientException;
import io.barnabas.client.network.BrokerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Names a machine, as a line of the file of hosts does: {@code [user@]name [zookeeper]
 * [setting=value]...}.
 *
 * @param login what ssh is told
 * @param settings of this node alone
 */
record Host(String login, boolean hasZooKeeper, Map<String, String> settings) {
  /** Nothing that ssh would take for an option, and no port. */
  private static final Pattern LOGIN =
      Pattern.compile("(\\w[\\w.-]*@)?(\\w[\\w.-]*|(\\p{XDigit}*:){2,7}\\p{XDigit}+)");

  private static final Pattern ADDRESS = Pattern.compile("[\\d.]+|.*:.*|localhost");

  /**
   * @throws ClientException if the line has another form
   */
  static Host parse(String line) {
    List<String> words = List.of(line.strip().split("\\s+", -1));
    if (!LOGIN.matcher(words.getFirst()).matches()) {
      throw new ClientException("'" + words.getFirst() + "' is not of the form host or user@host");
    }
    List<String> rest = new ArrayList<>(words.subList(1, words.size()));
    boolean hasZooKeeper = rest.remove("zookeeper");
    Map<String, String> settings = new TreeMap<>();
    for (String word : rest) {
      int equals = word.indexOf('=');
      if (equals <= 0) {
        throw new ClientException(
            "'" + word + "' is neither zookeeper nor setting=value; write one host a line");
      }
      settings.put(word.substring(0, equals), word.substring(equals + 1));
    }
    return new Host(words.getFirst(), hasZooKeeper, settings);
  }

  /** What clients and other nodes call it. */
  String name() {
    return login.substring(login.indexOf('@') + 1);
  }

  /**
   * What its servers listen at: its address, or all addresses where it goes by a name. Many systems
   * resolve their own name to the loopback address, which nobody else reaches.
   */
  String boundName() {
    return ADDRESS.matcher(name()).matches() ? name() : "";
  }

  String at(int port) {
    return new BrokerAddress(name(), port).toString();
  }

  /** The id that its line gives it. */
  Optional<Integer> id() {
    String id = settings.getOrDefault("node.id", settings.get("broker.id"));
    if (id != null && !id.matches("\\d{1,9}")) {
      throw new ClientException(name() + ": the id '" + id + "' is not a number");
    }
    return Optional.ofNullable(id).map(Integer::valueOf);
  }
}
