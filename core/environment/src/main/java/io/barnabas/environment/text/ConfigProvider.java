package io.barnabas.environment.text;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/** A config provider: one of Kafka's built-in three (KIP-421, 632, 887, 993), or a plugin. */
sealed interface ConfigProvider {
  String PACKAGE = "org.apache.kafka.common.config.provider.";

  /** The provider classes of the customary aliases, used when no class is configured. */
  Map<String, String> CLASS_BY_ALIAS =
      Map.of(
          "env", PACKAGE + "EnvVarConfigProvider",
          "file", PACKAGE + "FileConfigProvider",
          "dir", PACKAGE + "DirectoryConfigProvider",
          "directory", PACKAGE + "DirectoryConfigProvider");

  String get(String path, String key) throws UserTextException;

  static ConfigProvider of(
      String alias, Map<String, String> settings, Map<String, String> environment)
      throws UserTextException {
    String prefix = "config.providers." + alias;
    String type = settings.getOrDefault(prefix + ".class", CLASS_BY_ALIAS.getOrDefault(alias, ""));
    List<String> roots = list(settings.getOrDefault(prefix + ".param.allowed.paths", ""));
    return switch (type.strip()) {
      case PACKAGE + "EnvVarConfigProvider" ->
          new Variables(environment, pattern(prefix + ".param.allowlist.pattern", settings));
      case PACKAGE + "FileConfigProvider" -> new PropertiesFile(roots);
      case PACKAGE + "DirectoryConfigProvider" -> new Directory(roots);
      default -> plugin(alias, type.strip(), settings);
    };
  }

  private static ConfigProvider plugin(String alias, String type, Map<String, String> settings)
      throws UserTextException {
    String setting = "config.providers." + alias + ".class";
    Optional<ProviderPlugins> plugins =
        ServiceLoader.load(ProviderPlugins.class, ProviderPlugins.class.getClassLoader())
            .findFirst();
    if (type.isEmpty() || plugins.isEmpty()) {
      throw new UserTextException(
          setting,
          (type.isEmpty() ? "not set" : type + " is not supported")
              + "; use "
              + PACKAGE
              + "EnvVarConfigProvider, FileConfigProvider or DirectoryConfigProvider");
    }
    String prefix = "config.providers." + alias + ".param.";
    Map<String, String> parameters =
        settings.entrySet().stream()
            .filter(it -> it.getKey().startsWith(prefix))
            .collect(
                Collectors.toMap(
                    it -> it.getKey().substring(prefix.length()), Map.Entry::getValue));
    try {
      return new Fetched(
          plugins
              .get()
              .read(type, parameters, ConfigProviders.keysByPath(alias, settings), settings));
    } catch (IOException e) {
      throw new UserTextException(setting, String.valueOf(e.getMessage()));
    }
  }

  static List<String> list(String text) {
    return Arrays.stream(text.split(",")).map(String::strip).filter(s -> !s.isEmpty()).toList();
  }

  private static Pattern pattern(String name, Map<String, String> settings)
      throws UserTextException {
    try {
      return Pattern.compile(settings.getOrDefault(name, ".*"));
    } catch (PatternSyntaxException e) {
      throw new UserTextException(name, "not a regular expression: " + e.getDescription());
    }
  }

  /** Checks the allowed paths after resolving symlinks, so that a link cannot escape them. */
  private static Path allowed(Path file, List<String> roots) throws UserTextException {
    if (roots.isEmpty() || roots.stream().anyMatch(r -> real(file).startsWith(real(Path.of(r))))) {
      return file;
    }
    throw new UserTextException(file.toString(), "outside the provider's allowed.paths");
  }

  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException e) {
      return path.toAbsolutePath().normalize();
    }
  }

  record Variables(Map<String, String> environment, Pattern allowlist) implements ConfigProvider {
    @Override
    public String get(String path, String key) throws UserTextException {
      if (!path.isEmpty()) {
        throw new UserTextException(path, "an environment variable takes no path or default");
      }
      if (!allowlist.matcher(key).matches()) {
        throw new UserTextException(key, "does not match the provider's allowlist.pattern");
      }
      String value = environment.get(key);
      if (value == null) {
        throw new UserTextException(key, "no such environment variable");
      }
      return value;
    }
  }

  record PropertiesFile(List<String> roots) implements ConfigProvider {
    @Override
    public String get(String path, String key) throws UserTextException {
      if (path.isEmpty()) {
        throw new UserTextException(key, "expected ${provider:file:key}");
      }
      String value = UserProperties.read(allowed(Path.of(path), roots)).get(key);
      if (value == null) {
        throw new UserTextException(path, "has no key " + key);
      }
      return value;
    }
  }

  record Directory(List<String> roots) implements ConfigProvider {
    /**
     * Strips trailing newlines, which editors and echo add but which are not part of the secret.
     */
    @Override
    public String get(String path, String key) throws UserTextException {
      if (path.isEmpty() || Path.of(key).getParent() != null) {
        throw new UserTextException(key, "expected ${provider:directory:file name}");
      }
      return UserText.read(allowed(Path.of(path, key), roots)).replaceFirst("\n+\\z", "");
    }
  }

  /** The values that a plugin returned, by path and key. */
  record Fetched(Map<String, Map<String, String>> values) implements ConfigProvider {
    @Override
    public String get(String path, String key) throws UserTextException {
      String value = values.getOrDefault(path, Map.of()).get(key);
      if (value == null) {
        throw new UserTextException(key, "the provider has no such key");
      }
      return value;
    }
  }
}
