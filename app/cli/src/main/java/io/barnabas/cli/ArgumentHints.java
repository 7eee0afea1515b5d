package io.barnabas.cli;

import io.barnabas.protocol.NearestName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Explains an argument that a command does not know, and names the word that was probably meant.
 */
final class ArgumentHints {
  private ArgumentHints() {}

  /**
   * A misspelt option comes first, because it is often the reason why a required option is missing.
   */
  static String explain(CommandLine.ParameterException error) {
    CommandLine command = error.getCommandLine();
    List<String> unmatched =
        error instanceof CommandLine.UnmatchedArgumentException known
            ? known.getUnmatched()
            : command.getUnmatchedArguments();
    if (unmatched.isEmpty()) {
      return String.valueOf(error.getMessage());
    }
    String word = unmatched.getFirst();
    String bare = word.replaceFirst("^[\\p{Pd}−]+", "").replaceFirst("=.*", "");
    if (word.matches("-*[[\\p{Pd}−]&&[^-]].*")) {
      return "'%s' begins with a typographic dash, as pasted text often does. Type --%s with two hyphens"
          .formatted(word, bare);
    }
    List<String> options = command.getCommandSpec().optionsMap().keySet().stream().toList();
    Set<String> commands = command.getSubcommands().keySet();
    if (word.startsWith("-")) {
      return "Unknown option: '%s'".formatted(word)
          + suggestion(
              commands.contains(bare)
                  ? Optional.of(bare)
                  : NearestName.among(options, "--" + bare));
    }
    if (!commands.isEmpty()) {
      return "Unknown command: '%s'".formatted(word)
          + suggestion(NearestName.among(commands, word).or(() -> kafkaTool(word)));
    }
    return "Unexpected argument: '%s'".formatted(word)
        + (options.contains("--" + word)
            ? suggestion(Optional.of("--" + word))
            : ". A value must follow its option, and needs quotes if it has spaces");
  }

  private static Optional<String> kafkaTool(String word) {
    return Stream.of(
            "topics",
            "configs",
            "acls",
            "console-producer",
            "console-consumer",
            "consumer-groups",
            "server-start",
            "server-stop")
        .filter(it -> word.length() > 2 && it.contains(word))
        .findFirst()
        .map(it -> "kafka-" + it + ".sh");
  }

  private static String suggestion(Optional<String> word) {
    return word.map(it -> ". Did you mean " + it + "?").orElse("");
  }
}
