package io.barnabas.cli.storage;

import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConfigFile;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.InvalidConfigException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Reads a server.properties as the broker does. */
public final class ServerConfigFile {
  private ServerConfigFile() {}

  /**
   * The configuration in a file.
   *
   * @throws ClientException if it can't be read, or a broker would not start with it
   */
  public static BrokerConfig read(Path file) {
    return read(file, _ -> {});
  }

  /** Reads it with one more check. */
  public static BrokerConfig read(Path file, Consumer<BrokerConfig> check) {
    return read(file, List.of(), check);
  }

  /** Reads it with overrides of the form NAME=VALUE. */
  public static BrokerConfig read(Path file, List<String> overrides, Consumer<BrokerConfig> check) {
    Path home = Path.of(System.getProperty("barnabas.home", "."));
    HostDefaults defaults =
        HostDefaults.of(
            Runtime.getRuntime().availableProcessors(),
            home.resolve("data").normalize().toString());
    try {
      return new ConfigFile(file, overrides).read(defaults, check);
    } catch (InvalidConfigException e) {
      throw new ClientException("can't use the configuration " + file + ": " + e.getMessage(), e);
    }
  }
}
