package io.barnabas.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the sentences of the pages against their translations. */
class TranslationTest {
  private static final Path PAGES = Path.of("src/main/resources/io/barnabas/console/pages");
  private static final Pattern SENTENCE = Pattern.compile("\\bt\\('([^']+)'");
  private static final Pattern TRANSLATED = Pattern.compile("(?m)^  '([^']+)': '([^']+)',$");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\w+}");

  /** States and types that pages get from brokers and workers. */
  private static final String FROM_SERVERS =
      """
      Stable Empty Dead PreparingRebalance CompletingRebalance Assigning Reconciling NotReady Unknown
      classic consumer streams share Ongoing PrepareCommit PrepareAbort PrepareEpochFence
      RUNNING FAILED PAUSED STOPPED UNASSIGNED RESTARTING UNKNOWN source sink
      ALLOW DENY LITERAL PREFIXED""";

  @Test
  void everySentenceAndStateIsTranslatedAndNothingElse() throws IOException {
    Set<String> wanted = new TreeSet<>();
    try (Stream<Path> files = Files.walk(PAGES)) {
      for (Path page : files.filter(TranslationTest::isOurs).toList()) {
        SENTENCE.matcher(Files.readString(page)).results().forEach(m -> wanted.add(m.group(1)));
      }
    }
    assertThat(wanted).hasSizeGreaterThan(100);
    FROM_SERVERS.lines().forEach(line -> wanted.addAll(List.of(line.split(" ", -1))));
    Stream.of(Operation.values()).forEach(it -> wanted.add(it.name()));
    Stream.of(ResourceType.values()).forEach(it -> wanted.add(it.name()));
    assertThat(translations().stream().map(m -> m.group(1)).toList())
        .containsExactlyInAnyOrderElementsOf(wanted);
  }

  @Test
  void translationsKeepTheNamesInBraces() throws IOException {
    assertThat(translations())
        .allSatisfy(m -> assertThat(placeholders(m.group(2))).isEqualTo(placeholders(m.group(1))));
  }

  private static Set<MatchResult> translations() throws IOException {
    return TRANSLATED
        .matcher(Files.readString(PAGES.resolve("text-zh.js")))
        .results()
        .collect(Collectors.toSet());
  }

  private static Set<String> placeholders(String sentence) {
    return PLACEHOLDER
        .matcher(sentence)
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toSet());
  }

  private static boolean isOurs(Path file) {
    return file.toString().endsWith(".js") && !file.toString().contains("/lib/");
  }
}
