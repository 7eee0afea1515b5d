package io.barnabas.environment.text;

import java.io.IOException;
import java.util.Map;
import java.util.Set;

/** A service that runs config providers written for Kafka. Not available in the client library. */
public interface ProviderPlugins {
  /**
   * Opens a provider, reads the values, and closes the provider. Blocking.
   *
   * @param settings all settings of the file, which may give the location of the class
   * @return the values that were found, by path and key
   */
  Map<String, Map<String, String>> read(
      String className,
      Map<String, String> parameters,
      Map<String, Set<String>> keysByPath,
      Map<String, String> settings)
      throws IOException;
}
