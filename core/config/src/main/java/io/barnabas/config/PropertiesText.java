package io.barnabas.config;

import io.barnabas.environment.text.UserProperties;
import io.barnabas.environment.text.UserTextException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The text of a properties file, and what the command line sets above it. */
public final class PropertiesText {
  private PropertiesText() {}

  /**
   * Reads the text of a file in Java's properties format, and then each {@code name=value}.
   *
   * @throws InvalidConfigException where the text or an override is not of that form
   */
  public static Map<String, String> parse(String text, List<String> overrides) {
    try {
      return overridden(UserProperties.parse(text, "The properties file"), overrides);
    } catch (UserTextException e) {
      throw new InvalidConfigException(String.valueOf(e.getMessage()), e);
    }
  }

  /** As {@link #parse}, from a file. */
  public static Map<String, String> read(Path file, List<String> overrides) {
    try {
      return overridden(UserProperties.read(file), overrides);
    } catch (UserTextException e) {
      throw new InvalidConfigException(String.valueOf(e.getMessage()), e);
    }
  }

  private static Map<String, String> overridden(
      Map<String, String> inFile, List<String> overrides) {
    Map<String, String> values = new HashMap<>(inFile);
    for (String override : overrides) {
      int equals = override.indexOf('=');
      if (equals <= 0) {
        throw new InvalidConfigException(
            "An override has the form name=value, but not " + override);
      }
      values.put(override.substring(0, equals).trim(), override.substring(equals + 1).trim());
    }
    return Map.copyOf(values);
  }
}
