package io.barnabas.config;

import io.barnabas.environment.text.UserProperties;
import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A broker's properties file, plus command-line overrides. */
public record ConfigFile(Path path, List<String> overrides) {
  /**
   * Reads and validates the file.
   *
   * @throws InvalidConfigException naming the file and, if a single setting is at fault, its line
   */
  public BrokerConfig read(HostDefaults host) {
    return read(host, _ -> {});
  }

  /** Reads the file with an additional check, whose errors also get a line number. */
  public BrokerConfig read(HostDefaults host, Consumer<BrokerConfig> check) {
    Map<String, String> properties =
        SecurityFiles.follow(path, PropertiesText.read(path, overrides));
    properties.putAll(PropertiesText.parse("", overrides));
    try {
      BrokerConfig config = BrokerConfig.parse(properties, host);
      check.accept(config);
      return config;
    } catch (InvalidConfigException e) {
      String message = String.valueOf(e.getMessage());
      throw new InvalidConfigException(message + placeOf(message, properties), e);
    }
  }

  /**
   * Finds the line that an error message refers to. Messages start with the setting's name, or
   * contain Kafka's "for configuration NAME:".
   */
  private String placeOf(String message, Map<String, String> properties) {
    Set<String> overridden = PropertiesText.parse("", overrides).keySet();
    List<String> lines = lines();
    for (int number = lines.size(); number > 0; number--) {
      String name = UserText.strip(lines.get(number - 1)).split("[\\h=:]", 2)[0];
      if (properties.containsKey(name)
          && !overridden.contains(name)
          && (message.startsWith(name + " ")
              || message.startsWith(name + ":")
              || message.contains(" for configuration " + name + ":"))) {
        return " (%s, line %d%s)".formatted(path, number, hint(properties.get(name)));
      }
    }
    return "";
  }

  private static String hint(String value) {
    if (value.contains(" #")) {
      return "; a comment needs a line of its own";
    }
    return value.startsWith("\"") || value.startsWith("'") ? "; quotes are part of the value" : "";
  }

  private List<String> lines() {
    try {
      // A pipe can't be read twice.
      return Files.isRegularFile(path) ? UserProperties.textOf(path).lines().toList() : List.of();
    } catch (UserTextException e) {
      return List.of();
    }
  }
}
