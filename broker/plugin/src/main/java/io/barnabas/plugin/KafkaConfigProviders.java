package io.barnabas.plugin;

import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.text.ProviderPlugins;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.provider.ConfigProvider;

/** Runs the plugin named by {@code config.providers.ALIAS.class}. */
public final class KafkaConfigProviders implements ProviderPlugins {
  @Override
  public Map<String, Map<String, String>> read(
      String className,
      Map<String, String> parameters,
      Map<String, Set<String>> keysByPath,
      Map<String, String> settings)
      throws IOException {
    try (Plugin plugin = new Plugin(className, settings)) {
      return plugin.start(
          () -> {
            ConfigProvider provider = plugin.create(ConfigProvider.class);
            provider.configure(parameters);
            Map<String, Map<String, String>> values = new HashMap<>();
            keysByPath.forEach(
                (path, keys) -> values.put(path, new HashMap<>(provider.get(path, keys).data())));
            return values;
          });
    } catch (InvalidConfigException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
