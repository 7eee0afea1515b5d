package io.barnabas.server;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConfigFile;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.PropertiesText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses the broker's command line: {@code [server.properties] [--override name=value]...}. */
record CommandLine(@Nullable Path file, List<String> overrides) {
  /**
   * @throws InvalidConfigException if it is not understood
   */
  static CommandLine parse(List<String> arguments) {
    Path file = null;
    List<String> overrides = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      if (argument.equals("--override")) {
        i++;
        overrides.add(override(i < arguments.size() ? arguments.get(i) : ""));
      } else if (argument.startsWith("--override=")) {
        overrides.add(override(argument.substring("--override=".length())));
      } else if (file == null && !argument.startsWith("-")) {
        file = Path.of(argument);
      } else {
        throw new InvalidConfigException(
            "What is '" + argument + "'? Expected: [server.properties] [--override name=value]...");
      }
    }
    return new CommandLine(file, overrides);
  }

  private static String override(String argument) {
    if (argument.indexOf('=') <= 0) {
      throw new InvalidConfigException("--override wants name=value");
    }
    return argument;
  }

  /**
   * The names and values, those of the command line over those of the file.
   *
   * @throws InvalidConfigException if the file can't be read
   */
  Map<String, String> properties() {
    if (file == null) {
      return PropertiesText.parse("", overrides);
    }
    if (Files.notExists(file)) {
      throw new InvalidConfigException(
          "There is no file " + file + " to read the configuration from");
    }
    return PropertiesText.read(file, overrides);
  }

  /** The checked configuration; a bad value of the file is told with its line. */
  BrokerConfig config(HostDefaults host) {
    return file != null && Files.exists(file)
        ? new ConfigFile(file, overrides).read(host)
        : BrokerConfig.parse(properties(), host);
  }
}
