package io.barnabas.environment.text;

import io.barnabas.environment.Internal;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/** Runs config providers that were written for Kafka. A service, which the client library lacks. */
@Internal
public interface ProviderPlugins {
  /**
   * Opens a provider, reads, and closes it. Blocks.
   *
   * @param settings the whole file, which may say where the class is
   * @return the values that it has, by path and key
   */
  Map<String, Map<String, String>> read(
      String className,
      Map<String, String> parameters,
      Map<String, Set<String>> keysByPath,
      Map<String, String> settings)
      throws IOException;
}
