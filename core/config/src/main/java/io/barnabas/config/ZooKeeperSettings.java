package io.barnabas.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Says how a ZooKeeper ensemble is reached.
 *
 * @param connect as {@code host:2181,host:2181/chroot}
 * @param protectsZnodes whether only who made a znode may change it ({@code zookeeper.set.acl})
 * @param tls the configs {@code zookeeper.ssl.*} by the rest of their names; empty without TLS
 */
public record ZooKeeperSettings(
    String connect, int sessionTimeoutMs, boolean protectsZnodes, Map<String, String> tls) {
  private static final String TLS_PREFIX = "zookeeper.ssl.";
  private static final int TOOL_SESSION_TIMEOUT_MS = 18_000;
  private static final String SERVER = "(\\[[^\\]]+\\]|[^\\s,:/]+)(:\\d{1,5})?";
  private static final Pattern FORM =
      Pattern.compile(SERVER + "(\\s*,\\s*" + SERVER + ")*,?(/|(/[^/\\s]+)*)");

  /**
   * @throws InvalidConfigException if the address has another form
   */
  public ZooKeeperSettings {
    if (!FORM.matcher(connect).matches()) {
      throw new InvalidConfigException(
          "ZooKeeper's address has the form host:port,host:port/chroot, not '" + connect + "'");
    }
  }

  /** Why anybody who reaches the ensemble can take the cluster over; empty if they can't. */
  public Optional<String> exposure() {
    return protectsZnodes
        ? Optional.empty()
        : Optional.of(
            "whoever reaches ZooKeeper at %s can replace every password and ACL. Give the brokers a login there and set zookeeper.set.acl=true, or move the metadata to KRaft; see docs/security.md#zookeeper"
                .formatted(connect));
  }

  /** For a tool that has an address and nothing else. */
  public static ZooKeeperSettings at(String connect) {
    return new ZooKeeperSettings(connect, TOOL_SESSION_TIMEOUT_MS, false, Map.of());
  }

  static ZooKeeperSettings of(String connect, ConfigValues values) {
    return new ZooKeeperSettings(
        connect,
        values.intOf("zookeeper.session.timeout.ms"),
        values.booleanOf("zookeeper.set.acl"),
        values.booleanOf(TLS_PREFIX + "client.enable") ? tls(values) : Map.of());
  }

  private static Map<String, String> tls(ConfigValues values) {
    Map<String, String> tls = new HashMap<>();
    for (ConfigKey key : ConfigTable.BROKER.keys()) {
      Object value = values.find(key.name());
      if (value != null && key.name().startsWith(TLS_PREFIX)) {
        tls.put(
            key.name().substring(TLS_PREFIX.length()),
            value instanceof List ? String.join(",", values.listOf(key.name())) : value.toString());
      }
    }
    return Map.copyOf(tls);
  }

  /** The addresses without the chroot. */
  public String servers() {
    return connect.replaceFirst("/.*", "");
  }

  /** The path below which the cluster's znodes are; empty for the root. */
  public String chroot() {
    return connect.substring(servers().length()).replaceFirst("/$", "");
  }

  /** Without passwords. */
  @Override
  public String toString() {
    return connect;
  }
}
