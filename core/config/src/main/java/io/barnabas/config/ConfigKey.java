package io.barnabas.config;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One config as its table defines it.
 *
 * @param defaultValue as text; null where no value is a valid state
 */
public record ConfigKey(
    String name,
    ConfigType type,
    @Nullable String defaultValue,
    Allowed allowed,
    UpdateMode updateMode,
    Support support,
    String documentation) {

  /** Whether the value has an effect. */
  public boolean used() {
    return support.state() == Support.State.WORKS;
  }

  /** The state of one value: spelling out the default asks for nothing. */
  public Support.State stateOf(String text) {
    boolean isDefault =
        text.isBlank()
            || (defaultValue != null
                && allows(text)
                && parse(text).equals(type.parse(defaultValue)));
    return isDefault ? Support.State.WORKS : support.state();
  }

  /** A value as Kafka reports it: {@code FALSE} as {@code false}, and a list without blanks. */
  @Nullable String canonical(@Nullable String text) {
    if (text == null || !allows(text)) {
      return text;
    }
    return type == ConfigType.LIST
        ? String.join(",", ConfigType.parseList(text.trim()).stream().distinct().toList())
        : type.parse(text).toString();
  }

  /** The same definition under the prefix of a listener. */
  ConfigKey named(String fullName) {
    return new ConfigKey(fullName, type, defaultValue, allowed, updateMode, support, documentation);
  }

  InvalidConfigException unsupported() {
    return new InvalidConfigException(name + " is not supported: " + support.reason());
  }

  /** Whether the value must never be shown. */
  public boolean isSensitive() {
    return type == ConfigType.PASSWORD;
  }

  /**
   * The value a text stands for, of the type's Java class.
   *
   * @throws InvalidConfigException where it is of another type or not allowed
   */
  public Object parse(String text) {
    try {
      Object value = type.parse(text);
      if (value instanceof List<?> list && !(allowed instanceof Allowed.OneOf)) {
        // A stray comma in log.dirs must not name the working directory.
        value = list.stream().filter(element -> !element.equals("")).toList();
      }
      allowed.check(value);
      return value;
    } catch (IllegalArgumentException e) {
      String shown = isSensitive() ? "[hidden]" : text;
      throw new InvalidConfigException(
          "Invalid value "
              + shown
              + " for configuration "
              + name
              + ": "
              + e.getMessage()
              + ConfigHints.forValue(name, shown),
          e);
    }
  }

  /** Whether a text can be {@linkplain #parse parsed}. */
  boolean allows(String text) {
    try {
      parse(text);
      return true;
    } catch (InvalidConfigException e) {
      return false;
    }
  }

  /** The elements of a list as text, of the default where there is no text. */
  public List<String> elementsOf(@Nullable String text) {
    String counted = text != null ? text : Objects.requireNonNullElse(defaultValue, "");
    return ConfigType.parseList(counted.trim());
  }

  /**
   * Reads one line of a table: name, type, default, allowed, update mode, support and
   * documentation, with bars between them. Default {@code null} means no value, and nothing means
   * the empty text.
   */
  static ConfigKey parseLine(String line) {
    String[] columns = line.split("\\|", 7);
    String defaultValue = columns[2].strip();
    return new ConfigKey(
        columns[0].strip(),
        ConfigType.valueOf(columns[1].strip()),
        defaultValue.equals("null") ? null : defaultValue,
        Allowed.parse(columns[3].strip()),
        UpdateMode.valueOf(columns[4].strip()),
        Support.parse(columns[5].strip()),
        columns[6].strip());
  }
}
