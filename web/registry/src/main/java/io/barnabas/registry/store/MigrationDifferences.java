package io.barnabas.registry.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.store.SchemaRecord.Kind;
import io.barnabas.schema.CompatibilityLevel;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.ProtobufSchema;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds where this registry would behave differently from the registry that wrote the state. */
record MigrationDifferences(RegistryState state, ParsedSchemas schemas) {
  /** Adds the differences of each subject, and of each context that has settings. */
  void addTo(Map<String, List<String>> all) {
    Stream.of(
            Stream.of(""),
            state.subjects(""),
            state.scopesWith(Kind.CONFIG).stream(),
            state.scopesWith(Kind.MODE).stream())
        .flatMap(names -> names)
        .distinct()
        .forEach(
            name ->
                of(name).forEach(it -> all.computeIfAbsent(name, _ -> new ArrayList<>()).add(it)));
  }

  private List<String> of(String name) {
    List<String> found = new ArrayList<>();
    String scope = name.isEmpty() ? null : name;
    checkConfig(scope, found);
    checkMode(scope, found);
    List<StoredVersion> versions = state.versions(name);
    if (!versions.isEmpty()) {
      checkName(name, found);
      versions.forEach(it -> checkVersion(it, found));
      checkHistory(
          versions.stream().filter(it -> it.isLive() && parsed(it).isPresent()).toList(), found);
    }
    return found;
  }

  private static void checkName(String name, List<String> found) {
    try {
      SubjectNames.checked(name);
    } catch (RegistryException e) {
      found.add("requests with this name are refused: " + e.getMessage());
    }
  }

  private void checkConfig(@Nullable String scope, List<String> found) {
    ObjectNode config = Settings.config(state, scope);
    for (String field : Registrations.UNSUPPORTED_CONFIG) {
      if (Registrations.isSet(config.path(field))) {
        found.add("its config has " + field + ", which is not supported: new versions are refused");
      }
    }
    for (String field : List.of("compatibilityPolicy", "validateNewSchemas", "aliasForDeks")) {
      if (config.has(field)) {
        found.add("its config has " + field + ", which has no effect");
      }
    }
    if (level(config).isEmpty()) {
      found.add(
          "its compatibility level "
              + config.path(Settings.LEVEL)
              + " is unknown: new versions are refused");
    }
    // Confluent 8.2 uses only the most specific config, whereas we inherit field by field.
    ObjectNode whole = StoredJson.object().put(Settings.LEVEL, CompatibilityLevel.BACKWARD.name());
    Settings.scopes(scope).reversed().stream()
        .flatMap(it -> Settings.ownConfig(state, it).stream())
        .findFirst()
        .ifPresent(whole::setAll);
    for (String field : List.of(Settings.LEVEL, "normalize", "compatibilityGroup")) {
      if (!whole.has(Settings.ALIAS)
          && Registrations.isSet(config.path(field))
          && !config.path(field).equals(whole.path(field))) {
        found.add(
            "it inherits %s=%s, which its own config leaves out"
                .formatted(field, config.path(field).asText()));
      }
    }
  }

  private static Optional<CompatibilityLevel> level(JsonNode config) {
    return Settings.named(CompatibilityLevel.values(), config.path(Settings.LEVEL).asText());
  }

  private void checkMode(@Nullable String scope, List<String> found) {
    String here = Settings.mode(state, scope).name();
    Settings.scopes(scope).reversed().stream()
        .flatMap(it -> state.setting(Kind.MODE, it).stream())
        .findFirst()
        .map(json -> StoredJson.object(json).path("mode").asText())
        .filter(stored -> !stored.equalsIgnoreCase(here))
        .ifPresent(stored -> found.add("its mode is %s, not %s".formatted(here, stored)));
  }

  private void checkVersion(StoredVersion version, List<String> found) {
    String name = "version %d (id %d)".formatted(version.version(), version.id());
    SchemaContent content = version.content();
    StoredVersion served = state.lastWithId(version.context(), version.id()).orElseThrow();
    if (!served.content().text().equals(content.text())) {
      found.add(
          "%s shares its id with a different schema in '%s', which a lookup by id returns instead"
              .formatted(name, served.subject()));
    }
    if (content.ruleSet().contains("\"type\":\"ENCRYPT")) {
      found.add(
          name + " has an encryption rule: its clients need the key registry, which is missing");
    }
    if (content.property("__enc__").isPresent()) {
      found.add(name + " has sensitive metadata, which is served encrypted");
    }
    try {
      ParsedSchema parsed = schemas.parse(state, version.parsable());
      if (version.isLive()) {
        checkParsed(name, version, parsed, found);
      }
    } catch (InvalidSchemaException e) {
      found.add(
          "%s is served and found by its exact text, but not compared, converted or decoded: %s"
              .formatted(name, e.getMessage()));
    }
  }

  private void checkParsed(
      String name, StoredVersion version, ParsedSchema parsed, List<String> found) {
    if (parsed instanceof ProtobufSchema proto && proto.file().isShifted()) {
      found.add(
          name
              + " has a nested message after a map: a producer that got this id through normalization needs a new version if its message indexes count the map's entry type");
    }
    try {
      ParsedSchemas.validate(state, version.parsable());
    } catch (InvalidSchemaException e) {
      found.add(
          "%s works, but a new version like it is refused: %s".formatted(name, e.getMessage()));
    }
  }

  /**
   * Rechecks each of the subject's past version changes against its current compatibility level.
   */
  private void checkHistory(List<StoredVersion> versions, List<String> found) {
    Map<Integer, List<StoredVersion>> byNormalForm = new HashMap<>();
    Map<Optional<String>, StoredVersion> lastOfGroup = new HashMap<>();
    for (StoredVersion version : versions) {
      ObjectNode config = Settings.config(state, version.subject());
      ParsedSchema parsed = schemas.parse(state, version);
      List<StoredVersion> similar =
          byNormalForm.computeIfAbsent(parsed.normalized().hashCode(), _ -> new ArrayList<>());
      similar.stream()
          .filter(it -> isSpeltOtherwise(it, version, parsed))
          .findFirst()
          .ifPresent(
              it ->
                  found.add(
                      "versions %d and %d differ only in formatting: a lookup that matches neither text exactly finds the later version"
                          .formatted(it.version(), version.version())));
      similar.add(version);
      StoredVersion before =
          lastOfGroup.put(
              version.content().property(config.path("compatibilityGroup").asText()), version);
      if (before != null) {
        level(config).stream()
            .flatMap(it -> it.violations(parsed, List.of(schemas.parse(state, before))).stream())
            .findFirst()
            .ifPresent(
                why ->
                    found.add(
                        "a change like that from version %d to %d is refused: %s"
                            .formatted(before.version(), version.version(), why)));
      }
    }
  }

  private boolean isSpeltOtherwise(
      StoredVersion earlier, StoredVersion later, ParsedSchema parsed) {
    return earlier.id() != later.id()
        && earlier.content().metadata().equals(later.content().metadata())
        && earlier.content().ruleSet().equals(later.content().ruleSet())
        && schemas.parse(state, earlier).mayBeStoredAs(parsed);
  }

  private Optional<ParsedSchema> parsed(StoredVersion version) {
    try {
      return Optional.of(schemas.parse(state, version.parsable()));
    } catch (InvalidSchemaException _) {
      return Optional.empty();
    }
  }
}
