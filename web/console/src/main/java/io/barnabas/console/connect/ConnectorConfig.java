package io.barnabas.console.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Secrets;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A connector's config, with its secrets. Only {@link #shown} may reach a visitor. */
record ConnectorConfig(SortedMap<String, @Nullable String> values) {
  private static final String HIDDEN = "[hidden]";

  /**
   * @param values null removes a setting; one that is not named keeps its value
   */
  record Changes(Map<String, @Nullable String> values) {
    Changes {
      if (values == null || values.isEmpty()) {
        throw new BadRequestException("values names the settings to change");
      }
    }
  }

  static ConnectorConfig of(JsonNode config) {
    SortedMap<String, @Nullable String> values = new TreeMap<>();
    // Connect tells a null from a missing setting, which has its default.
    config.forEachEntry((name, value) -> values.put(name, value.isNull() ? null : value.asText()));
    return new ConnectorConfig(values);
  }

  Secrets secrets() {
    return Secrets.among(texts());
  }

  private Map<String, String> texts() {
    Map<String, String> texts = new TreeMap<>();
    values.forEach((name, value) -> texts.put(name, Objects.requireNonNullElse(value, "")));
    return texts;
  }

  /** A value with a secret in it is hidden whole, so that no edit can keep a part of it. */
  Map<String, String> shown() {
    Map<String, String> shown = texts();
    shown.replaceAll(
        (name, value) -> Secrets.among(Map.of(name, value)).known().isEmpty() ? value : HIDDEN);
    return shown;
  }

  ConnectorConfig with(Changes changes) {
    SortedMap<String, @Nullable String> changed = new TreeMap<>(values);
    changes
        .values()
        .forEach(
            (name, value) -> {
              if (value == null) {
                changed.remove(name);
              } else if (value.contains(HIDDEN)) {
                throw new BadRequestException(
                    name + " needs its whole value in place of " + HIDDEN);
              } else {
                changed.put(name, value);
              }
            });
    return new ConnectorConfig(changed);
  }

  String required(String name) {
    String value = Objects.requireNonNullElse(values.get(name), "").strip();
    if (value.isEmpty()) {
      throw new BadRequestException("a connector's config needs the setting " + name);
    }
    return value;
  }
}
