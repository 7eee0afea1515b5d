package io.barnabas.console.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.console.web.Secrets;
import java.util.List;

/** One setting of a connector, as Connect's validation describes it. Its value is left out. */
record ConnectorField(
    String name,
    boolean isImportant,
    boolean isSecret,
    String defaultValue,
    String documentation,
    List<String> recommended,
    List<String> errors) {
  static List<ConnectorField> of(JsonNode validation, ConnectorConfig config) {
    Secrets secrets = config.secrets();
    return validation
        .path("configs")
        .valueStream()
        .map(it -> of(it.path("definition"), it.path("value"), secrets))
        .toList();
  }

  private static ConnectorField of(JsonNode definition, JsonNode value, Secrets secrets) {
    return new ConnectorField(
        definition.path("name").asText(value.path("name").asText()),
        definition.path("required").asBoolean()
            || definition.path("importance").asText().equals("HIGH"),
        definition.path("type").asText().equals("PASSWORD"),
        definition.path("default_value").asText(""),
        definition.path("documentation").asText(""),
        value.path("recommended_values").valueStream().map(JsonNode::asText).toList(),
        value
            .path("errors")
            .valueStream()
            .map(it -> secrets.hiddenIn(it.asText()))
            .distinct()
            .toList());
  }
}
