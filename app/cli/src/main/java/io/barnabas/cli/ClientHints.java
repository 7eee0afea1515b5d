package io.barnabas.cli;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ParseResult;

/**
 * Derives warnings from the client settings on a tool's command line, whichever options the tool
 * has for them.
 */
public final class ClientHints {
  private static final Pattern USER = Pattern.compile("\\busername\\s*=\\s*[\"']?([^\"'\\s;]+)");

  private ClientHints() {}

  /** Only a warning, because Kafka's tools accept unknown settings too. */
  static void warnOfMisspellings(Console console, ParseResult parsed) {
    settingsIn(parsed)
        .misspellings()
        .forEach(
            (name, meant) ->
                console
                    .err()
                    .printf(
                        "Warning: the client setting %s is unknown and ignored; did you mean %s?%n",
                        name, meant));
  }

  /**
   * The failure's message. Many responses can't carry the name of a user who was denied, so it is
   * added here.
   */
  public static String messageOf(ClientException failure, ParseResult parsed) {
    String message = String.valueOf(failure.getMessage());
    if (!message.contains("The user lacks the permission")) {
      return message;
    }
    Matcher user = USER.matcher(settingsIn(parsed).values().getOrDefault("sasl.jaas.config", ""));
    return user.find()
        ? message.replace("The user lacks", "The user " + user.group(1) + " lacks")
        : message;
  }

  private static ClientProperties settingsIn(ParseResult parsed) {
    Map<String, String> settings = new HashMap<>();
    for (ParseResult level = parsed; level != null; level = level.subcommand()) {
      for (var option : level.matchedOptions()) {
        String names = String.join(" ", option.names());
        try {
          // A pipe, as from process substitution, can be read only once.
          if (names.matches(".*--(command-|producer\\.|consumer\\.)config.*")
              && option.getValue() instanceof Path file
              && Files.isRegularFile(file)) {
            ClientProperties.load(file).values().forEach(settings::putIfAbsent);
          } else if (names.contains("--command-property")) {
            settings.putAll(ClientSettings.parse(option.originalStringValues()));
          }
        } catch (ClientException | UsageException _) {
          // The tool reports this in its own format when it reads the settings.
        }
      }
    }
    return new ClientProperties(settings);
  }
}
