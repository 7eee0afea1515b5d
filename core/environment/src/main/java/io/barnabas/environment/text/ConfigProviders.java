package io.barnabas.environment.text;

import java.nio.file.InvalidPathException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Replaces {@code ${provider:[path:]key}} in settings, using the providers in {@code
 * config.providers}.
 *
 * <p>An unresolvable placeholder is an error. Kafka leaves it in place, so that its text becomes
 * the password. Providers read this process's files and environment: never resolve settings that
 * came over the network.
 */
public final class ConfigProviders {
  private static final String PROVIDERS = "config.providers";
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\$\\{([^}:]*):(?:([^}:]*):)?([^}]*)}");
  private static final Pattern SHELL_VARIABLE = Pattern.compile("\\$\\{([\\w.-]+)}");
  private static final Pattern SECRET_NAME = Pattern.compile("password|secret|jaas|master[.]key");

  private final Map<String, ConfigProvider> providers = new HashMap<>();

  private ConfigProviders(Map<String, String> settings, Map<String, String> environment)
      throws UserTextException {
    for (String alias : ConfigProvider.list(settings.getOrDefault(PROVIDERS, ""))) {
      providers.put(alias, ConfigProvider.of(alias, settings, environment));
    }
  }

  /** The settings with every placeholder replaced, and without {@code config.providers*}. */
  public static Map<String, String> resolve(Map<String, String> settings) throws UserTextException {
    return resolve(settings, System.getenv());
  }

  /** As {@link #resolve(Map)}, with the given environment variables. */
  public static Map<String, String> resolve(
      Map<String, String> settings, Map<String, String> environment) throws UserTextException {
    ConfigProviders providers = new ConfigProviders(settings, environment);
    Map<String, String> resolved = new LinkedHashMap<>();
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      String name = setting.getKey();
      if (!name.equals(PROVIDERS) && !name.startsWith(PROVIDERS + ".")) {
        resolved.put(name, providers.expand(name, setting.getValue()));
      }
    }
    return Collections.unmodifiableMap(resolved);
  }

  /** Groups the keys requested from a provider by path. Kafka reads a path's keys in one call. */
  static Map<String, Set<String>> keysByPath(String alias, Map<String, String> settings) {
    return settings.values().stream()
        .flatMap(value -> PLACEHOLDER.matcher(value).results())
        .filter(found -> found.group(1).equals(alias))
        .collect(
            Collectors.groupingBy(
                found -> Objects.requireNonNullElse(found.group(2), ""),
                Collectors.mapping(found -> found.group(3), Collectors.toSet())));
  }

  /** Whether the value has an unresolved placeholder, and so must not be used literally. */
  public static boolean hasPlaceholder(String name, String value) {
    return shellVariable(name, value).isPresent()
        || PLACEHOLDER
            .matcher(value)
            .results()
            .anyMatch(
                found ->
                    ConfigProvider.CLASS_BY_ALIAS.containsKey(found.group(1))
                        || (SECRET_NAME.matcher(name).find() && standsAlone(found.group(), value)));
  }

  /** Finds an unexpanded template variable, such as {@code ${PASSWORD}}, in a secret setting. */
  private static Optional<String> shellVariable(String name, String value) {
    return SHELL_VARIABLE
        .matcher(value)
        .results()
        .filter(found -> SECRET_NAME.matcher(name).find() && standsAlone(found.group(), value))
        .map(found -> found.group(1))
        .findFirst();
  }

  /**
   * Whether the placeholder is the whole value or a whole quoted string. A mere substring could be
   * part of a random password.
   */
  private static boolean standsAlone(String placeholder, String value) {
    return value.strip().equals(placeholder)
        || value.contains('"' + placeholder + '"')
        || value.contains("'" + placeholder + "'");
  }

  private String expand(String name, String value) throws UserTextException {
    Optional<String> variable = shellVariable(name, value);
    if (variable.isPresent()) {
      throw new UserTextException(
          name,
          "nothing replaces ${%1$s}; write ${env:%1$s} and set config.providers=env"
              .formatted(variable.get()));
    }
    if (providers.isEmpty() && !hasPlaceholder(name, value)) {
      return value;
    }
    StringBuilder expanded = new StringBuilder();
    Matcher placeholder = PLACEHOLDER.matcher(value);
    while (placeholder.find()) {
      try {
        placeholder.appendReplacement(expanded, Matcher.quoteReplacement(lookUp(placeholder)));
      } catch (UserTextException | InvalidPathException e) {
        throw new UserTextException(
            name, "can't resolve " + placeholder.group() + ": " + e.getMessage());
      }
    }
    return placeholder.appendTail(expanded).toString();
  }

  private String lookUp(Matcher placeholder) throws UserTextException {
    ConfigProvider provider = providers.get(placeholder.group(1));
    if (provider == null) {
      throw new UserTextException(PROVIDERS, "does not list '" + placeholder.group(1) + "'");
    }
    return provider.get(Objects.requireNonNullElse(placeholder.group(2), ""), placeholder.group(3));
  }
}
