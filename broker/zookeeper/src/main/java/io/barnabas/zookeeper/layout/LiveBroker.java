package io.barnabas.zookeeper.layout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.zookeeper.session.Znode;
import io.barnabas.zookeeper.session.Znodes;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes a running broker by its ephemeral znode below {@code /brokers/ids}.
 *
 * @param json what the znode holds
 */
public record LiveBroker(int id, Znode znode, Json json) {
  /**
   * The field by which our ephemeral znodes name their machine and log directory. Kafka's lack it.
   */
  public static final String MARK = "barnabas";

  private static final String IDS = "/brokers/ids";
  private static final String PROTOCOLS = "listener_security_protocol_map";
  private static final Pattern ENDPOINT = Pattern.compile("(.+)://\\[?(.*?)\\]?:(\\d{1,5})");

  /** In the order of Kafka's numbers. */
  private static final List<String> PROTOCOL_NAMES =
      List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");

  public static String path(int id) {
    return IDS + "/" + id;
  }

  /** Reads all, by their ids, and watches who comes and goes. */
  public static Map<Integer, LiveBroker> all(Znodes znodes) {
    List<String> names = znodes.children(List.of(IDS), _ -> true).getOrDefault(IDS, List.of());
    Map<Integer, LiveBroker> all = new TreeMap<>();
    znodes
        .read(
            names.stream().filter(it -> it.matches("\\d+")).map(it -> IDS + "/" + it).toList(),
            _ -> false)
        .forEach(
            (path, znode) -> {
              int id = Integer.parseInt(path.substring(IDS.length() + 1));
              all.put(id, new LiveBroker(id, znode, Json.parse(path, znode.text())));
            });
    return all;
  }

  /**
   * The znode's data. Version 4 is what tools since Kafka 0.10.2 know.
   *
   * @param jmxPort -1 for none
   */
  public static String text(BrokerRegistration broker, String mark, int jmxPort, long nowMs) {
    Optional<BrokerRegistration.Endpoint> plain =
        broker.endpoints().stream().filter(it -> it.securityProtocol() == 0).findFirst();
    ObjectNode json =
        Json.ofVersion(4)
            .put("host", plain.map(it -> it.host()).orElse(null))
            .put("port", plain.map(it -> it.port()).orElse(-1));
    for (BrokerRegistration.Endpoint it : broker.endpoints()) {
      json.withArrayProperty("endpoints")
          .add(it.listener() + "://" + spelled(it.host(), it.port()));
      json.withObjectProperty(PROTOCOLS)
          .put(it.listener(), PROTOCOL_NAMES.get(it.securityProtocol()));
    }
    if (broker.rack() != null) {
      json.put("rack", broker.rack());
    }
    return json.put("jmx_port", jmxPort)
        .put("timestamp", Long.toString(nowMs))
        .put(MARK, mark)
        .toString();
  }

  private static String spelled(String host, int port) {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  /** Whether it is a broker of Apache Kafka. */
  public boolean isKafka() {
    return !json.has(MARK);
  }

  public boolean hasMark(String mark) {
    return !isKafka() && json.text(MARK).equals(mark);
  }

  /** Where one of its listeners is, not looked up yet. */
  public Optional<InetSocketAddress> address(String listener) {
    return endpoints()
        .filter(it -> it.group(1).equalsIgnoreCase(listener))
        .findFirst()
        .map(it -> InetSocketAddress.createUnresolved(it.group(2), Integer.parseInt(it.group(3))));
  }

  /**
   * Where a tool is to connect, as {@code host:port}: in plaintext if it can, else at the first
   * listener.
   */
  public Optional<String> bootstrapServer() {
    return json.has("host")
        ? Optional.of(spelled(json.text("host"), json.number("port")))
        : endpoints().findFirst().map(it -> spelled(it.group(2), Integer.parseInt(it.group(3))));
  }

  private Stream<Matcher> endpoints() {
    return json.at("endpoints").elements().stream()
        .map(it -> ENDPOINT.matcher(it.node().asText()))
        .filter(Matcher::matches);
  }
}
