package io.barnabas.environment.text;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** One of Kafka's three built-in sources of values (KIP-421, KIP-632, KIP-887, KIP-993). */
sealed interface ConfigProvider {
  String PACKAGE = "org.apache.kafka.common.config.provider.";

  /** What the customary aliases stand for where no class is named. */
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
      default ->
          throw new UserTextException(
              prefix + ".class",
              (type.isEmpty() ? "not set" : type + " is not supported")
                  + "; use "
                  + PACKAGE
                  + "EnvVarConfigProvider, FileConfigProvider or DirectoryConfigProvider");
    };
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

  /** Links are followed first, so that none leads out of the allowed paths. */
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
    /** The line end that editors and echo add is no part of a secret. */
    @Override
    public String get(String path, String key) throws UserTextException {
      if (path.isEmpty() || Path.of(key).getParent() != null) {
        throw new UserTextException(key, "expected ${provider:directory:file name}");
      }
      return UserText.read(allowed(Path.of(path, key), roots)).replaceFirst("\n+\\z", "");
    }
  }
}
