package io.barnabas.cli.container;

import io.barnabas.config.ConfigTable;
import io.barnabas.environment.text.UserProperties;
import io.barnabas.environment.text.UserTextException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Maps {@code KAFKA_*} and {@code KAFKA_CFG_*} to the names of settings. */
final class VariableNames {
  /**
   * Variables that are not broker settings: JVM options, inputs to the images' scripts, and the
   * variables that Kubernetes adds for a service named kafka.
   */
  private static final Pattern NO_SETTING =
      Pattern.compile(
          """
      KAFKA_((.*_)?OPTS | VERSION | HOME | JMX_(PORT|HOSTNAME) | LOG4J_ROOT_LOGLEVEL
        | (NODE_ID|BROKER_ID|CONTROLLER_QUORUM_VOTERS)_COMMAND | SSL_.*_(FILENAME|CREDENTIALS)
        | (KRAFT_)?CLUSTER_ID | INITIAL_CONTROLLERS | ENABLE_KRAFT | SKIP_KRAFT_STORAGE_INIT
        | CLIENT_(USERS|PASSWORDS) | (INTER_BROKER|CONTROLLER)_(USER|PASSWORD) | ZOOKEEPER_PROTOCOL
        | CERTIFICATE_PASSWORD | TLS_(TYPE|TRUSTSTORE_FILE|.*CLIENT_AUTH) | MOUNTED_CONF_DIR
        | (.*_)?SERVICE_(HOST|PORT.*) | (.*_)?PORT_\\d+_TCP.*)(_FILE)?
      """,
          Pattern.COMMENTS);

  private static final String LISTENER = "listener.name.";

  private VariableNames() {}

  /**
   * {@code KAFKA_CFG_} takes precedence over {@code KAFKA_}. Unknown names are passed through, and
   * the broker warns about them.
   */
  static Map<String, String> settings(Map<String, String> variables) throws UserTextException {
    Map<String, String> settings = new TreeMap<>();
    for (String prefix : List.of("KAFKA_(?!CFG_)", "KAFKA_CFG_")) {
      for (Map.Entry<String, String> variable : new TreeMap<>(variables).entrySet()) {
        String name = variable.getKey();
        boolean isServiceLink = name.endsWith("_PORT") && variable.getValue().startsWith("tcp://");
        if (name.matches(prefix + ".+") && !NO_SETTING.matcher(name).matches() && !isServiceLink) {
          settings.put(
              settingOf(name.replaceFirst(prefix, "")), unescaped(name, variable.getValue()));
        }
      }
    }
    return settings;
  }

  private static String settingOf(String name) {
    return name.toLowerCase(Locale.ROOT)
        .replace('_', '.')
        .replace("...", "-")
        .replace("..", "_")
        .replaceFirst("\\.scram[._]sha[._]", ".scram-sha-")
        .replace("clientcnxnsocket", "clientCnxnSocket");
  }

  /**
   * Decodes properties-file escapes. Users write them because the Kafka images paste values into a
   * properties file.
   */
  private static String unescaped(String name, String value) throws UserTextException {
    String line = value.replace("\r", "").replaceAll("(?<!\\\\)\n", "\\\\n");
    return UserProperties.parse("value=" + line, name).getOrDefault("value", "");
  }

  /**
   * Restores the underscore in a listener name such as SASL_SSL, which the name mapping turned into
   * a dot.
   */
  static String withListenerName(String setting, Collection<String> listeners) {
    return listeners.stream()
        .map(name -> LISTENER + name.toLowerCase(Locale.ROOT) + ".")
        .filter(prefix -> setting.startsWith(prefix.replaceAll("[_-]", ".")))
        .sorted(Comparator.comparingInt(String::length).reversed())
        .map(prefix -> prefix + setting.substring(prefix.length()))
        .filter(name -> ConfigTable.BROKER.findPrefixed(name) != null)
        .findFirst()
        .orElse(setting);
  }
}
