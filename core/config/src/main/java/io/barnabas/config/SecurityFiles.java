package io.barnabas.config;

import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Locates the stores and passwords written by {@code barnabas secure}. They are kept and copied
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

  /** The user as whom nodes log in at each other. */
  public static final String NODE_USER = "barnabas-node";

  /** The setting that names the file with that user's passwords. */
  public static final String NODE_PASSWORDS = "sasl.node.passwords.location";

  private static final Map<String, String> STORES =
      Map.of(
          "ssl.keystore.location",
          "security/broker.pem",
          "ssl.truststore.location",
          "security/ca.pem",
          NODE_PASSWORDS,
          "security/node-passwords");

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

  /** The passwords in a file of {@link #NODE_PASSWORDS}, the newest first. Blocks. */
  public static List<String> nodePasswordsIn(Path file) throws UserTextException {
    return UserText.read(file).lines().map(UserText::strip).filter(it -> !it.isEmpty()).toList();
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
