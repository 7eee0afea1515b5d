package io.barnabas.cli.mirrors;

import static io.barnabas.cli.ClientSettings.putIfGiven;
import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.UsageException;
import io.barnabas.client.ClientException;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.security.tls.InvalidTlsException;
import io.barnabas.security.tls.PemStores;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Parses a link's settings and the choice of topics. */
final class LinkOptions {
  @Option(
      names = "--topics",
      paramLabel = "LIST",
      description =
          "Names or regular expressions, separated by commas. With --create and --alter, the link's whole list. Elsewhere the default is all its topics.")
  private @Nullable String topics;

  @Option(
      names = "--exclude",
      paramLabel = "LIST",
      description = "Topics to leave out, in the same form.")
  private @Nullable String exclude;

  @Option(
      names = "--mirror-config",
      paramLabel = "FILE",
      description = "A client's properties for the source, with bootstrap.servers.")
  private @Nullable Path file;

  @Option(
      names = "--config",
      paramLabel = "NAME=VALUE",
      description = "A setting of the link; overrides the file. May be repeated.")
  private List<String> configs = new ArrayList<>();

  @Option(
      names = "--delete-config",
      paramLabel = "NAME",
      split = ",",
      description = "With --alter: a setting to remove.")
  private List<String> deleted = new ArrayList<>();

  @Option(
      names = "--throttle",
      paramLabel = "BYTES",
      description = "What each broker may copy in a second; -1 for no limit.")
  private @Nullable Long throttle;

  /**
   * Resolves placeholders and reads keystores locally, from the operator's files and environment.
   */
  Map<String, String> settings() {
    refuse(configs.stream().anyMatch(it -> it.indexOf('=') < 1), "--config takes NAME=VALUE");
    Map<String, String> settings =
        new TreeMap<>(ClientSettings.merged(file, configs).resolvedValues());
    settings.keySet().removeIf(it -> it.startsWith("config.providers"));
    putIfGiven(settings, LinkSettings.TOPICS_INCLUDE, topics);
    putIfGiven(settings, LinkSettings.TOPICS_EXCLUDE, exclude);
    putIfGiven(settings, LinkSettings.THROTTLE, throttle);
    settings.forEach(LinkOptions::checkList);
    try {
      return PemStores.inline(settings);
    } catch (InvalidTlsException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Rejects quotes and wrong separators, which would form a valid pattern that silently matches
   * nothing.
   */
  private static void checkList(String name, String value) {
    boolean isWrong =
        switch (name) {
          case "--topics", "--exclude", LinkSettings.TOPICS_INCLUDE, LinkSettings.TOPICS_EXCLUDE ->
              LinkSettings.split(value).stream()
                  .anyMatch(it -> it.matches("(?s).*([\"';#]|[^!-~]).*"));
          case LinkSettings.GROUPS_INCLUDE, LinkSettings.GROUPS_EXCLUDE ->
              value.matches("\".*\"|'.*'|.*\\s#.*");
          default -> false;
        };
    refuse(isWrong, name + "=" + value + ": separate names by commas, without quotes or a comment");
  }

  List<String> deleted() {
    return deleted;
  }

  TopicChoice choice() {
    return new TopicChoice(entries("--topics", topics), entries("--exclude", exclude));
  }

  private static List<String> entries(String option, @Nullable String list) {
    if (list == null) {
      return List.of();
    }
    List<String> entries = LinkSettings.split(list);
    if (entries.isEmpty()) {
      // An unset variable in a script must not promote everything.
      throw new UsageException(option + " is empty");
    }
    checkList(option, list);
    return entries;
  }
}
