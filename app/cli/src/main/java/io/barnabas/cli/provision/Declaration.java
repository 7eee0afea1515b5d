package io.barnabas.cli.provision;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.barnabas.client.ClientException;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/** The topics and users of a YAML or JSON file. */
record Declaration(SequencedMap<String, Topic> topics, SequencedMap<String, User> users) {
  private static final int MAX_CHARS = 64 << 20;
  private static final int MAX_ALIASES = 100_000;
  private static final ObjectMapper YAML =
      YAMLMapper.builder()
          .enable(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
          .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
          .enable(
              YAMLGenerator.Feature.MINIMIZE_QUOTES,
              YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
          .build();

  /** Null stands for the brokers' default. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Topic(
      @Nullable Integer partitions,
      @Nullable Short replicationFactor,
      @Nullable Map<String, JsonNode> config) {
    Topic {
      if ((partitions != null && partitions < 1)
          || (replicationFactor != null && replicationFactor < 1)) {
        throw new IllegalArgumentException("partitions and replicationFactor are 1 or more");
      }
      if (config != null
          && config.values().stream().anyMatch(it -> it == null || it.isNull() || it.isObject())) {
        throw new IllegalArgumentException(
            "each config needs a value, as in retention.ms: 86400000");
      }
    }

    Map<String, String> settings() {
      Map<String, String> settings = new TreeMap<>();
      Objects.requireNonNullElse(config, Map.<String, JsonNode>of())
          .forEach((name, value) -> settings.put(name, textOf(value)));
      return settings;
    }

    /** Helm writes large numbers with an exponent. */
    private static String textOf(JsonNode value) {
      if (value.isArray()) {
        return value.valueStream().map(Topic::textOf).collect(Collectors.joining(","));
      }
      return value.asText().matches("-?\\d+(\\.\\d+)?[eE][+-]?\\d{1,2}")
          ? new BigDecimal(value.asText()).stripTrailingZeros().toPlainString()
          : value.asText();
    }
  }

  /**
   * @param secret the name of a file with the password
   * @param passwordVariable the variable with the password, which counts over the secret
   */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  record User(
      @Nullable String secret,
      @Nullable String passwordVariable,
      boolean deleted,
      @Nullable List<Acl> acls) {}

  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  record Acl(
      String type,
      @Nullable String name,
      boolean prefixed,
      boolean deny,
      @Nullable String host,
      List<String> operations) {
    Acl {
      if (type == null
          || operations == null
          || operations.isEmpty()
          || operations.stream().anyMatch(Objects::isNull)) {
        throw new IllegalArgumentException("an ACL needs a type and operations");
      }
      operations.forEach(it -> DeclaredAcls.named(Operation.values(), it));
      if (DeclaredAcls.named(ResourceType.values(), type) != ResourceType.CLUSTER && name == null) {
        throw new IllegalArgumentException("an ACL on a " + type + " needs a name");
      }
    }
  }

  /**
   * Reads all of a file before anything is changed.
   *
   * @param ignored hears of the other keys, which a file of the chart's values may have
   */
  static Declaration parse(String text, String source, Consumer<String> ignored) {
    JsonNode root = treeOf(text, source);
    if (!root.has("topics") && !root.has("users")) {
      throw new ClientException(
          source + " has neither topics nor users; see docs/operations/provisioning.md");
    }
    root.propertyStream()
        .map(Map.Entry::getKey)
        .filter(it -> !it.matches("topics|users|x-.*"))
        .forEach(ignored);
    return new Declaration(
        entries(root, "topics", Topic.class, source), entries(root, "users", User.class, source));
  }

  /** Resolves aliases, and keeps each scalar as it was typed: a topic may be named 1.10 or no. */
  private static JsonNode treeOf(String text, String source) {
    LoaderOptions options = new LoaderOptions();
    options.setAllowDuplicateKeys(false);
    options.setCodePointLimit(MAX_CHARS);
    options.setMaxAliasesForCollections(MAX_ALIASES);
    Resolver asText =
        new Resolver() {
          @Override
          protected void addImplicitResolvers() {
            addImplicitResolver(Tag.MERGE, MERGE, "<");
            addImplicitResolver(Tag.NULL, NULL, "~nN\0");
            addImplicitResolver(Tag.NULL, EMPTY, null);
          }
        };
    DumperOptions unused = new DumperOptions();
    try {
      Object document =
          new Yaml(new SafeConstructor(options), new Representer(unused), unused, options, asText)
              .load(text);
      // Writing has a limit on depth, which ends an alias that contains itself.
      ObjectMapper json = new ObjectMapper();
      return json.readTree(json.writeValueAsString(document));
    } catch (YAMLException | JsonProcessingException e) {
      throw new ClientException(
          "%s is not YAML or JSON: %s"
              .formatted(
                  source,
                  e instanceof JsonProcessingException nested
                      ? nested.getOriginalMessage()
                      : e.getMessage())
              .strip(),
          e);
    }
  }

  /** The chart renders its maps as lists, whose entries have a name. */
  private static <T> SequencedMap<String, T> entries(
      JsonNode root, String kind, Class<T> type, String source) {
    JsonNode all = root.path(kind);
    if (all.isValueNode() && !all.isNull()) {
      throw new ClientException("%s: %s must have an entry for each name".formatted(source, kind));
    }
    List<Map.Entry<String, JsonNode>> named = new ArrayList<>(all.properties());
    for (JsonNode entry : all.isArray() ? all : List.<JsonNode>of()) {
      named.add(
          entry instanceof ObjectNode fields
              ? Map.entry(entry.path("name").asText(), fields.deepCopy().without("name"))
              : Map.entry(entry.asText(), YAML.nullNode()));
    }
    SequencedMap<String, T> entries = new LinkedHashMap<>();
    for (var entry : named) {
      String where = "%s: %s.%s".formatted(source, kind, entry.getKey());
      try {
        JsonNode fields = entry.getValue().isNull() ? YAML.createObjectNode() : entry.getValue();
        if (entry.getKey().isBlank()
            || entries.put(entry.getKey(), YAML.treeToValue(fields, type)) != null) {
          throw new ClientException(where + " has no name, or is there twice");
        }
      } catch (JsonProcessingException e) {
        throw new ClientException(where + ": " + reason(e), e);
      }
    }
    return entries;
  }

  private static String reason(JsonProcessingException failure) {
    if (failure instanceof UnrecognizedPropertyException unknown) {
      return "%s is not one of %s"
          .formatted(unknown.getPropertyName(), unknown.getKnownPropertyIds());
    }
    if (failure.getCause() instanceof IllegalArgumentException cause) {
      return String.valueOf(cause.getMessage());
    }
    return failure instanceof JsonMappingException mapping && !mapping.getPath().isEmpty()
        ? Objects.toString(mapping.getPath().getLast().getFieldName(), "an entry")
            + " has the wrong type"
        : "it must be a map, as in {partitions: 3}";
  }

  String toYaml() {
    try {
      return YAML.writeValueAsString(this);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }
}
