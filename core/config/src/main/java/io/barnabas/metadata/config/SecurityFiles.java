package io.barnabas.metadata.config;

import io.barnabas.environment.Internal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Finds the stores of {@code barnabas secure}. They lie beside the settings and are copied with
 * them, while the settings may name them relative to the installation, or in an earlier one.
 */
@Internal
public final class SecurityFiles {
  private static final Map<String, String> STORES =
      Map.of(
          "ssl.keystore.location", "security/broker.pem",
          "ssl.truststore.location", "security/ca.pem");

  private SecurityFiles() {}

  /** A file's settings, with the stores beside it in place of those that were left behind. */
  public static Map<String, String> follow(Path file, Map<String, String> settings) {
    Map<String, String> followed = new LinkedHashMap<>(settings);
    STORES.forEach(
        (name, store) -> {
          String named = settings.getOrDefault(name, "").strip();
          Path beside = file.toAbsolutePath().resolveSibling(store);
          if (named.endsWith("/" + store)
              && Files.exists(beside)
              && isLeftBehind(Path.of(named), beside)) {
            followed.put(name, beside.toString());
          }
        });
    return followed;
  }

  /** A store outside every installation is the operator's choice, as long as it is there. */
  private static boolean isLeftBehind(Path named, Path beside) {
    return !named.isAbsolute()
        || !Files.exists(named)
        || (isInstalled(named) && isInstalled(beside));
  }

  private static boolean isInstalled(Path store) {
    return Files.exists(store.resolveSibling("../../bin/barnabas").normalize());
  }
}
