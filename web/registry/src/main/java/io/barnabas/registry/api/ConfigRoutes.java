package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.config.acl.Operation;
import io.barnabas.registry.Registry;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.http.Response;
import io.barnabas.registry.store.Registrations;
import io.barnabas.registry.store.RegistryError;
import io.barnabas.registry.store.RegistryState;
import io.barnabas.registry.store.Settings;
import io.barnabas.registry.store.StoredJson;
import io.barnabas.registry.store.SubjectNames;
import io.barnabas.schema.CompatibilityLevel;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The routes under {@code /config}. */
record ConfigRoutes(Registry registry) {
  private static final int MAX_GROUP_CHARS = 255;

  Response get(Request request) {
    String subject = SubjectAuthorization.scopeToRead(request);
    RegistryState state = registry.log().current();
    if (subject != null
        && !subject.equals(SubjectNames.ALL_CONTEXTS)
        && !request.flag("defaultToGlobal")
        && Settings.ownConfig(state, subject).isEmpty()) {
      throw RegistryError.CONFIG_NOT_SET.because(
          "Subject '" + subject + "' does not have subject-level compatibility configured");
    }
    return Response.json(Settings.config(state, subject));
  }

  Response put(Request request) {
    String subject = SubjectAuthorization.scopeToAlter(request);
    ObjectNode fields = StoredJson.object();
    Parameters.body(request).forEachEntry((name, value) -> take(name, value, fields));
    if (fields.isEmpty()) {
      throw invalidLevel();
    }
    if (!fields.path(Settings.ALIAS).asText("").isEmpty()) {
      requireAliasAllowed(request, subject, fields.path(Settings.ALIAS).asText());
    }
    Audited.write(
        request,
        "alter the config of " + SubjectAuthorization.describe(subject),
        () -> registry.settings().updateConfig(subject, fields));
    ObjectNode own =
        registry.log().known().flatMap(it -> Settings.ownConfig(it, subject)).orElse(fields);
    if (own.has(Settings.LEVEL)) {
      own.set("compatibility", own.remove(Settings.LEVEL));
    }
    return Response.json(own);
  }

  /**
   * Creating an alias needs ALTER_CONFIGS on the target, because the alias also redirects other
   * users' deletions there.
   */
  private static void requireAliasAllowed(Request request, @Nullable String subject, String alias) {
    if (subject == null || SubjectNames.isContext(subject)) {
      throw RegistryError.UNSUPPORTED.because("Only a subject can be an alias");
    }
    SubjectAuthorization.require(
        request,
        Operation.ALTER_CONFIGS,
        Parameters.relative(subject, alias, RegistryError.INVALID_SUBJECT));
  }

  /**
   * Validates one config field and copies it into {@code fields}. A null value clears the field.
   */
  private static void take(String name, JsonNode value, ObjectNode fields) {
    switch (name) {
      case "compatibility", Settings.LEVEL -> takeLevel(name, value, fields);
      case "normalize" -> {
        require(value.asText("false").matches("true|false"), "normalize must be true or false");
        fields.put(name, value.isNull() ? null : value.asBoolean());
      }
      case Settings.ALIAS -> {
        require(value.isTextual() || value.isNull(), "alias must be a string");
        fields.set(name, value);
      }
      case "compatibilityGroup" -> {
        require(
            value.isNull() || (value.isTextual() && value.textValue().length() <= MAX_GROUP_CHARS),
            "compatibilityGroup must be a string of at most " + MAX_GROUP_CHARS + " characters");
        fields.set(name, value);
      }
      case "validateFields", "validateRules", "validateNewSchemas" -> {
        requireUnset(name, value);
        fields.put(name, value.isNull() ? null : false);
      }
      case "defaultMetadata", "overrideMetadata", "defaultRuleSet", "overrideRuleSet" -> {
        requireUnset(name, value);
        fields.putNull(name);
      }
      default -> requireUnset(name, value);
    }
  }

  /**
   * Clients that use one class for requests and responses send both {@code compatibility} and
   * {@code compatibilityLevel}, one of them null.
   */
  private static void takeLevel(String name, JsonNode value, ObjectNode fields) {
    if (!value.isNull()) {
      fields.put(
          Settings.LEVEL,
          Settings.named(CompatibilityLevel.values(), value.asText())
              .orElseThrow(ConfigRoutes::invalidLevel)
              .name());
    } else if (!name.equals(Settings.LEVEL) && !fields.has(Settings.LEVEL)) {
      fields.putNull(Settings.LEVEL);
    }
  }

  private static void requireUnset(String name, JsonNode value) {
    require(
        !Registrations.isSet(value), "The config field '%.100s' is not supported".formatted(name));
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw RegistryError.UNSUPPORTED.because(otherwise);
    }
  }

  private static RuntimeException invalidLevel() {
    return RegistryError.INVALID_LEVEL.because(
        "compatibility must be one of " + Arrays.toString(CompatibilityLevel.values()));
  }

  Response delete(Request request) {
    String subject = SubjectAuthorization.scopeToAlter(request);
    return Response.json(
        Audited.write(
            request,
            "delete the config of " + SubjectAuthorization.describe(subject),
            () -> registry.settings().deleteConfig(subject)));
  }
}
