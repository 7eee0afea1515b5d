package io.barnabas.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Generates the reference page from the tables. With -Ddocs.record it rewrites the page. */
class SettingsReferenceTest {
  private static final Path PAGE = Path.of("../../docs/reference/settings.md");
  private static final String INTRODUCTION =
"""
# Settings

Every setting of Apache Kafka 4.4, those of earlier releases, and Barnabas's own.
[Configuration](../configuration.md) explains the states and how to set values.
This page is generated from the tables that the broker reads.
""";

  @Test
  void thePageSaysWhatTheTablesSay() throws IOException {
    String page =
        INTRODUCTION
            + section("Broker", ConfigTable.BROKER)
            + section("Topic", ConfigTable.TOPIC)
            + section("Group", ConfigTable.GROUP);
    if (System.getProperty("docs.record") != null) {
      Files.writeString(PAGE, page);
    }
    assertThat(PAGE)
        .as("run this test with -Dtest.jvm.arguments=-Ddocs.record to update the page")
        .usingCharset(UTF_8)
        .hasContent(page);
  }

  private static String section(String title, ConfigTable table) {
    StringBuilder text = new StringBuilder("\n## " + title + "\n");
    for (Support.State state : Support.State.values()) {
      List<ConfigKey> keys =
          table.keys().stream()
              .filter(key -> key.support().state() == state)
              .sorted(Comparator.comparing(ConfigKey::name))
              .toList();
      if (!keys.isEmpty()) {
        text.append("\n### %s: %s\n\n".formatted(title, state.label()));
        text.append(
            state == Support.State.WORKS
                ? "| name | type | default | changes | meaning |\n| --- | --- | --- | --- | --- |\n"
                : "| name | reason |\n| --- | --- |\n");
        keys.forEach(key -> text.append(row(key)));
      }
    }
    return text.toString();
  }

  private static String row(ConfigKey key) {
    String reason = key.support().reason();
    if (!key.used()) {
      return "| `%s` | %s |\n".formatted(key.name(), reason);
    }
    String changes =
        switch (key.updateMode()) {
          case READ_ONLY -> "at a restart";
          case PER_BROKER -> "at run time, per broker";
          case CLUSTER_WIDE -> "at run time";
        };
    return "| `%s` | %s | %s | %s | %s |\n"
        .formatted(
            key.name(),
            key.type().name().toLowerCase(Locale.ROOT),
            Objects.requireNonNullElse(key.defaultValue(), ""),
            changes,
            key.documentation() + (reason.isEmpty() ? "" : " Works " + reason + "."));
  }
}
