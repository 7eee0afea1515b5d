package io.barnabas.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Locates the keystore and truststore written by {@code barnabas secure}. They are kept and copied
 * with the settings file, but the configured paths may be relative, or point into an earlier
 * installation.
 */
public final class SecurityFiles {
  /**
   * The file that marks a container's security folder, and the log directories that it protects. A
   * broker that finds it refuses to start with a listener that is open to everybody, or without
   * TLS.
   */
  public static final String MARK = "secured";

  /** Where the image expects the volume for certificates and passwords. */
  public static final String CONTAINER_FOLDER = "/opt/barnabas/config/security";

  private static final Map<String, String> STORES =
      Map.of(
          "ssl.keystore.location", "security/broker.pem",
          "ssl.truststore.location", "security/ca.pem");

  private SecurityFiles() {}

  /**
   * Returns the settings with stale store paths replaced by the stores next to the settings file.
   */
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

  /**
   * An existing store outside any installation is not stale, because the operator chose that
   * location.
   */
  private static boolean isLeftBehind(Path named, Path beside) {
    return !named.isAbsolute()
        || !Files.exists(named)
        || (isInstalled(named) && isInstalled(beside));
  }

  private static boolean isInstalled(Path store) {
    return Files.exists(store.resolveSibling("../../bin/barnabas").normalize());
  }
}
