package io.barnabas.cli;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.environment.text.UserProperties;
import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import io.barnabas.protocol.NearestName;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Settings from a file and from {@code name=value} options. */
public final class ClientSettings {
  private ClientSettings() {}

  /**
   * The file's settings, with the options' where both have one.
   *
   * @throws UsageException if an option is not {@code name=value}
   */
  public static ClientProperties merged(@Nullable Path file, List<String> options) {
    ClientProperties fromFile =
        file == null ? new ClientProperties(Map.of()) : ClientProperties.load(file);
    return fromFile.overriddenBy(parse(options));
  }

  /** A client for administration, with the file's settings; connects when it is asked something. */
  public static Cluster cluster(String bootstrapServers, @Nullable Path file) {
    ClientProperties settings = merged(file, List.of("bootstrap.servers=" + bootstrapServers));
    return Cluster.of(settings, "barnabas-cli");
  }

  /** Sets what an option stands for, if it is given. */
  public static void putIfGiven(Map<String, String> settings, String name, @Nullable Object value) {
    if (value != null) {
      settings.put(name, value.toString());
    }
  }

  /** As {@link #merged}, for readers and formatters: blanks in their separators count. */
  public static Map<String, String> untrimmed(@Nullable Path file, List<String> options) {
    Map<String, String> settings = new LinkedHashMap<>();
    try {
      String text = file == null ? "" : UserProperties.textOf(file);
      settings.putAll(UserProperties.parseUntrimmed(text, String.valueOf(file)));
      settings.replaceAll(
          (name, value) ->
              name.endsWith(".separator") || name.endsWith(".delimiter")
                  ? value
                  : UserText.strip(value));
    } catch (UserTextException e) {
      throw new ClientException("can't read the properties file " + e.getMessage(), e);
    }
    settings.putAll(parse(options));
    return settings;
  }

  /** Warns of each name that resembles a known one. Other names may be meant for a plugin. */
  public static void warnOfMisspelt(Set<String> names, List<String> known, PrintStream err) {
    for (String name : names) {
      if (known.stream().noneMatch(it -> name.equals(it) || name.startsWith(it + "."))) {
        NearestName.among(known, name)
            .ifPresent(
                it ->
                    err.println(
                        "WARNING: the property " + name + " is ignored; did you mean " + it + "?"));
      }
    }
  }

  /**
   * The options' settings; a name without a value has an empty one.
   *
   * @throws UsageException if an option has no name
   */
  public static Map<String, String> parse(List<String> options) {
    Map<String, String> settings = new LinkedHashMap<>();
    for (String option : options) {
      int equals = option.indexOf('=');
      if (equals == 0 || option.isEmpty()) {
        throw new UsageException("'" + option + "' is not a setting; write name=value");
      }
      settings.put(
          equals < 0 ? option : option.substring(0, equals),
          equals < 0 ? "" : option.substring(equals + 1));
    }
    return settings;
  }
}
