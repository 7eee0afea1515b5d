package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.AbstractKeyword;
import com.networknt.schema.keyword.AbstractKeywordValidator;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.path.PathType;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/**
 * Passes rules to the validator library one at a time. Each subschema is replaced by this keyword,
 * which charges the budget and then applies the rule. The library therefore never sees a {@code
 * $ref}, {@code $id} or {@code $schema}, and loads nothing.
 */
final class RuleKeyword extends AbstractKeyword {
  private static final String NAME = "rule";
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final SchemaRegistry LIBRARY =
      SchemaRegistry.withDialect(
          Dialect.builder(Dialects.getDraft202012()).keyword(new RuleKeyword()).build(),
          registry ->
              registry
                  .schemaLoader(loader -> loader.allow(_ -> false))
                  .schemaRegistryConfig(
                      SchemaRegistryConfig.builder()
                          .pathType(PathType.JSON_PATH)
                          .locale(Locale.ENGLISH)
                          .regularExpressionFactory(
                              pattern -> text -> JsonValidation.matches(pattern, text))
                          .build()));

  private RuleKeyword() {
    super(NAME);
  }

  /** A schema that only applies the rule. */
  static Schema entry(Rule rule) {
    return LIBRARY.getSchema(link(rule));
  }

  @Override
  public KeywordValidator newValidator(
      SchemaLocation location, JsonNode node, Schema parent, SchemaContext context) {
    Rule rule = (Rule) ((POJONode) node).getPojo();
    return new AbstractKeywordValidator(this, node, location) {
      @Override
      public void validate(ExecutionContext run, JsonNode value, JsonNode root, NodePath at) {
        JsonValidation validation = (JsonValidation) run;
        validation.enter(rule, value, at);
        try {
          validator(rule).validate(run, value, root, at);
        } finally {
          validation.leave();
        }
      }
    };
  }

  /**
   * Creates the validator lazily. A race is harmless, because both threads create equal validators.
   */
  private static Schema validator(Rule rule) {
    Schema validator = rule.validator;
    if (validator == null) {
      validator = LIBRARY.getSchema(render(rule));
      rule.validator = validator;
    }
    return validator;
  }

  private static JsonNode render(Rule rule) {
    ObjectNode schema = JSON.objectNode().setAll(rule.assertions);
    if (rule.kinds.size() < Kind.values().length) {
      List<String> types =
          rule.kinds.stream()
              .filter(kind -> kind != Kind.INTEGER || !rule.kinds.contains(Kind.FRACTION))
              .map(Kind::typeName)
              .toList();
      schema.set(
          "type",
          types.size() == 1
              ? JSON.textNode(types.getFirst())
              : JSON.arrayNode().addAll(types.stream().map(JSON::textNode).toList()));
    }
    for (String keyword : rule.children.keySet()) {
      switch (keyword) {
        case "$ref", "allOf" -> schema.set("allOf", links(rule.conjuncts()));
        case "anyOf", "oneOf", "prefixItems" -> schema.set(keyword, links(rule.all(keyword)));
        case "properties", "patternProperties", "dependentSchemas" -> {
          ObjectNode members = schema.putObject(keyword);
          rule.named(keyword).forEach((name, child) -> members.set(name, link(child)));
        }
        default -> schema.set(keyword, link(rule.one(keyword)));
      }
    }
    confineToArrays(schema);
    return schema;
  }

  /**
   * Makes the array keywords conditional on the type, because the library would also apply them to
   * non-arrays.
   */
  private static void confineToArrays(ObjectNode schema) {
    ObjectNode forArrays = JSON.objectNode();
    for (String keyword : List.of("uniqueItems", "contains", "minContains", "maxContains")) {
      if (schema.has(keyword)) {
        forArrays.set(keyword, schema.remove(keyword));
      }
    }
    if (!forArrays.isEmpty()) {
      ObjectNode guarded = schema.withArrayProperty("allOf").addObject();
      guarded.putObject("if").put("type", "array");
      guarded.set("then", forArrays);
    }
  }

  private static JsonNode links(Collection<Rule> rules) {
    return JSON.arrayNode().addAll(rules.stream().map(RuleKeyword::link).toList());
  }

  /**
   * Uses a plain {@code false} for a rule that allows nothing, because the library then gives a
   * clearer error.
   */
  private static JsonNode link(Rule rule) {
    return rule.kinds.isEmpty() ? BooleanNode.FALSE : JSON.objectNode().putPOJO(NAME, rule);
  }
}
