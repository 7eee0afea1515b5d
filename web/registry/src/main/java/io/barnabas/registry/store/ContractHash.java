package io.barnabas.registry.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;

/**
 * Hashes metadata and rules the way Confluent does for GUIDs: only the values, in a fixed order.
 */
record ContractHash(MessageDigest digest) {
  /** Distinguishes an empty object from a missing one. */
  private static final byte PRESENT = 1;

  void addMetadata(JsonNode metadata) {
    digest.update(PRESENT);
    addMap(metadata.path("tags"));
    addMap(metadata.path("properties"));
    add(metadata.path("sensitive"));
  }

  void addRuleSet(JsonNode ruleSet) {
    digest.update(PRESENT);
    for (String phase : List.of("migrationRules", "domainRules", "encodingRules")) {
      ruleSet.path(phase).forEach(this::addRule);
    }
    add(ruleSet.path("enableAt"));
  }

  private void addRule(JsonNode rule) {
    add(rule.path("name"));
    add(rule.path("doc"));
    add(rule.path("kind").asText("TRANSFORM"));
    add(rule.path("mode").asText("WRITEREAD"));
    add(rule.path("type"));
    add(rule.path("tags"));
    addMap(rule.path("params"));
    add(rule.path("expr"));
    add(rule.path("onSuccess"));
    add(rule.path("onFailure"));
    if (rule.path("disabled").asBoolean()) {
      digest.update((byte) 1);
    }
  }

  /** The map's keys must already be sorted. */
  private void addMap(JsonNode map) {
    for (Map.Entry<String, JsonNode> entry : map.properties()) {
      add(entry.getKey());
      add(entry.getValue());
    }
  }

  /** Arrays are hashed as sets: sorted, and without duplicates. */
  private void add(JsonNode value) {
    if (value.isArray()) {
      value.valueStream().map(JsonNode::asText).distinct().sorted().forEach(this::add);
    } else {
      add(value.asText(""));
    }
  }

  private void add(String text) {
    digest.update(text.getBytes(UTF_8));
  }
}
