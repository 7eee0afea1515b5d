package io.barnabas.config.topic;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A topic's schema validation settings.
 *
 * @param keys null if keys are not validated
 * @param values null if values are not validated
 */
public record ValidationSettings(
    @Nullable Strategy keys, @Nullable Strategy values, boolean onlyReports) {
  public static final String KEYS = "confluent.key.schema.validation";
  public static final String VALUES = "confluent.value.schema.validation";

  /** Confluent's subject name strategies. */
  public enum Strategy {
    TOPIC,
    RECORD,
    TOPIC_RECORD
  }

  /** Parses a topic's config overrides. Returns empty if validation is off. */
  public static Optional<ValidationSettings> of(Map<String, String> configs) {
    return Optional.of(
            new ValidationSettings(
                strategy(configs, KEYS),
                strategy(configs, VALUES),
                configs.getOrDefault("schema.validation.mode", "").strip().equals("report")))
        .filter(it -> it.keys != null || it.values != null);
  }

  private static @Nullable Strategy strategy(Map<String, String> configs, String setting) {
    if (!Boolean.parseBoolean(configs.getOrDefault(setting, "").strip())) {
      return null;
    }
    String name =
        configs.getOrDefault(setting.replace("schema.validation", "subject.name.strategy"), "");
    return name.contains("TopicRecordName")
        ? Strategy.TOPIC_RECORD
        : name.contains("RecordName") ? Strategy.RECORD : Strategy.TOPIC;
  }
}
