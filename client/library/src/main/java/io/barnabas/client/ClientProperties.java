package io.barnabas.client;

import io.barnabas.environment.text.ConfigProviders;
import io.barnabas.environment.text.UserProperties;
import io.barnabas.environment.text.UserTextException;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names and values with Kafka's names, read with a check of each value. Immutable.
 *
 * <pre>{@code
 * var settings = ClientProperties.load(Path.of("client.properties"));
 * Barnabas secured = Barnabas.connect(settings.overriddenBy(Map.of("client.id", "shop")));
 * }</pre>
 */
public record ClientProperties(Map<String, String> values) {
  private static final Pattern SECRET =
      Pattern.compile(
          "(?i)passw|passphrase|secret|jaas|credential|user\\.info|\\.(key|pem|token)$");

  public ClientProperties {
    values = Map.copyOf(values);
  }

  public static ClientProperties of(String name, String value) {
    return new ClientProperties(Map.of(name, value));
  }

  /**
   * Reads a properties file.
   *
   * @throws ClientException if it can't be read
   */
  public static ClientProperties load(Path file) {

    try {
      return new ClientProperties(UserProperties.read(file));
    } catch (UserTextException e) {
      throw new ClientException("can't read the properties file " + e.getMessage(), e);
    }
  }

  /** Reads the text of a properties file. */
  public static ClientProperties read(Reader text) throws IOException {
    StringWriter whole = new StringWriter();
    text.transferTo(whole);
    return new ClientProperties(UserProperties.parse(whole.toString(), "the properties"));
  }

  /**
   * These properties with placeholders such as {@code ${env:PASSWORD}} replaced, as {@code
   * config.providers} says. {@link #text}, {@link #number} and {@link #flag} do so by themselves.
   *
   * @throws ClientException if a placeholder can't be resolved
   */
  public Map<String, String> resolvedValues() {
    try {
      return ConfigProviders.resolve(values);
    } catch (UserTextException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    }
  }

  private @Nullable String value(String name) {
    String value = values.get(name);
    return value != null && value.contains("${") ? resolvedValues().get(name) : value;
  }

  /** Names and values, without passwords, keys and JAAS lines. */
  @Override
  public String toString() {
    Map<String, String> shown = new TreeMap<>(values);
    shown.replaceAll((name, value) -> SECRET.matcher(name).find() ? "[hidden]" : value);
    return "ClientProperties[values=" + shown + "]";
  }

  /** These properties, with the others' values where both have one. */
  public ClientProperties overriddenBy(Map<String, String> others) {
    Map<String, String> merged = new HashMap<>(values);
    merged.putAll(others);
    return new ClientProperties(merged);
  }

  /** Maps each unknown name that resembles a client setting to that setting. */
  @Internal
  public Map<String, String> misspellings() {
    Map<String, String> found = KnownSettings.misspellings(this);
    found.keySet().removeIf(it -> it.startsWith("config.providers."));
    return found;
  }

  public String text(String name, String defaultValue) {
    String value = value(name);
    return value == null ? defaultValue : value;
  }

  /**
   * A number of 0 or more. One beyond the range of an int, as people write "for ever", counts as
   * the largest.
   *
   * @throws ClientException if the value is something else
   */
  public int number(String name, int defaultValue) {
    String value = value(name);
    if (value == null) {
      return defaultValue;
    }
    try {
      long number = Long.parseUnsignedLong(value.strip());
      return number < 0 || number > Integer.MAX_VALUE ? Integer.MAX_VALUE : (int) number;
    } catch (NumberFormatException e) {
      throw invalid(name, value, "a whole number of 0 or more", e);
    }
  }

  /**
   * A value of true or false.
   *
   * @throws ClientException if the value is something else
   */
  public boolean flag(String name, boolean defaultValue) {
    String value = text(name, Boolean.toString(defaultValue));
    return switch (value.strip().toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw invalid(name, value, "true or false", null);
    };
  }

  /** The complaint about a bad value, for readers of values with rules of their own. */
  public static ClientException invalid(
      String name, String value, String allowed, @Nullable Throwable cause) {
    String message = "Invalid value " + value + " for configuration " + name + ": use " + allowed;
    return cause == null ? new ClientException(message) : new ClientException(message, cause);
  }
}
