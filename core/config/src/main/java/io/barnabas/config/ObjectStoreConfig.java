package io.barnabas.config;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The {@code remote.storage.*} settings. A prefix is empty or ends with a slash.
 *
 * @param versions {@code remote.storage.delete.versions}, if it is set
 */
public record ObjectStoreConfig(
    String url,
    Location location,
    Network network,
    Optional<Boolean> versions,
    int timeoutMs,
    int threads) {
  /** Where the objects are. */
  public sealed interface Location {}

  /** A folder, by its absolute path. */
  public record Folder(Path root) implements Location {}

  /** An S3-compatible bucket. */
  public record S3(
      String bucket,
      String prefix,
      Optional<URI> endpoint,
      Optional<String> region,
      boolean pathStyle,
      Optional<Keys> keys,
      boolean isAlibaba)
      implements Location {}

  /** An Azure container. Without an account key or a SAS token, the process's identity is used. */
  public record Azure(
      String container, String prefix, URI endpoint, Optional<Keys> key, Optional<Secret> sas)
      implements Location {}

  /**
   * A Google Cloud Storage bucket. Without a JSON key or key file, the process's identity is used.
   */
  public record Google(
      String bucket, String prefix, URI endpoint, Optional<Secret> key, Optional<String> keyFile)
      implements Location {}

  /** How the store and its token service are reached. */
  public record Network(
      Optional<URI> proxy, Optional<Keys> proxyLogin, Optional<Truststore> truststore) {}

  /** The CAs that are trusted in place of the JDK's. */
  public record Truststore(String location, String type, Optional<Secret> password) {}

  /** Text that must never be logged. */
  public record Secret(String text) {
    @Override
    public String toString() {
      return "[hidden]";
    }
  }

  /** Fixed credentials. */
  public record Keys(String id, String secret) {
    @Override
    public String toString() {
      return "[hidden]";
    }
  }

  public boolean deletesVersions() {
    return versions.orElse(true);
  }

  static Optional<ObjectStoreConfig> read(ConfigValues values) {
    return new ObjectStoreSettings(values).read();
  }
}
