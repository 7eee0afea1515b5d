package io.barnabas.adapter.kafka;

import io.barnabas.client.ClientProperties;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;

/** Reads settings in all the forms that Kafka's clients take. */
final class Settings {
  private static final AtomicInteger CLIENTS = new AtomicInteger();

  private Settings() {}

  static Map<String, Object> of(Properties properties) {
    Map<String, Object> configs = new HashMap<>();
    properties
        .stringPropertyNames()
        .forEach(name -> configs.put(name, properties.getProperty(name)));
    properties.forEach(
        (name, value) -> {
          if (!(name instanceof String text)) {
            throw new ConfigException(
                name.toString(), value, "a setting's name has to be a string");
          }
          configs.put(text, value);
        });
    return configs;
  }

  /**
   * Resolves config providers, and adds a unique client id if none is set, to keep each client's
   * metrics separate.
   */
  static Map<String, Object> completed(Map<String, ?> given, String role) {
    Map<String, Object> configs =
        new HashMap<>(
            given.containsKey("config.providers")
                ? new AbstractConfig(new ConfigDef(), given, false).originals()
                : given);
    if (Objects.toString(configs.get("client.id"), "").isEmpty()) {
      configs.put("client.id", "barnabas-" + role + "-" + CLIENTS.incrementAndGet());
    }
    return configs;
  }

  /**
   * Returns the settings for the client library, as strings. Unknown names are allowed because they
   * may belong to a plugin.
   */
  static ClientProperties forLibrary(Map<String, ?> configs) {
    Map<String, String> values = new HashMap<>();
    configs.forEach(
        (name, value) -> {
          if (value != null && !Plugins.SETTINGS.contains(name)) {
            values.put(name, text(value));
          }
        });
    return new ClientProperties(values);
  }

  static String text(Object value) {
    return switch (value) {
      case Collection<?> several ->
          several.stream().map(Settings::text).collect(Collectors.joining(","));
      case Class<?> type -> type.getName();
      case Password secret -> secret.value();
      default -> value.toString().trim();
    };
  }
}
