package io.barnabas.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.property.Draw;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Generates JSON schemas, and data from a domain so small that much of it is valid. */
final class JsonSamples {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private JsonSamples() {}

  static String schema(Evolution choices) {
    boolean modern = choices.chance("draft", 0.5);
    String draft = modern ? "'$schema':'https://json-schema.org/draft/2020-12/schema'," : "";
    return "{" + draft + "'allOf':[" + schema(choices, "r", 0, modern) + "]}";
  }

  private static String schema(Evolution choices, String place, int depth, boolean modern) {
    if (depth > 0 && choices.chance(place + "trivial", 0.15)) {
      // Only below a property or item may a schema refer to the root.
      return choices.oneOf(
          place + "which", "true", "false", place.contains("/") ? "{'$ref':'#'}" : "{}");
    }
    List<String> keywords = new ArrayList<>();
    Function<String, String> child = name -> schema(choices, place + name, depth + 1, modern);
    BiConsumer<String, Supplier<String>> maybe =
        (keyword, value) -> {
          if (choices.chance(place + keyword, 0.3)) {
            keywords.add("'" + keyword + "':" + value.get());
          }
        };
    BiConsumer<String, String> choose =
        (keyword, values) ->
            maybe.accept(keyword, () -> choices.oneOf(place + keyword + "=", values.split(" ")));
    int family = choices.at(place + "family").index(depth < 2 ? 9 : 3);
    switch (family) {
      case 0 -> numbers(choose);
      case 1 -> strings(choose);
      case 2 -> choose.accept("enum", "[1] [1,'a'] ['a','b',null] [1.5,2,true] [{},[]] [{'a':1}]");
      case 3 -> arrays(choose, maybe, child, modern);
      case 4, 5, 6 -> objects(choose, maybe, child, modern);
      default -> combinations(maybe, child);
    }
    String[] types = {
      "'integer' 'number'",
      "'string' ['string','null']",
      "'boolean' 'null' ['integer','string']",
      "'array'",
      "'object' ['object','null']"
    };
    if (family < 7 && choices.chance(place + "typed", 0.7)) {
      keywords.add(
          "'type':" + choices.oneOf(place + "type", types[Math.min(family, 4)].split(" ")));
    } else if (family >= 7) {
      maybe.accept(
          choices.oneOf(place + "last", "unevaluatedProperties", "unevaluatedItems"),
          () -> child.apply("/u"));
    }
    return "{" + String.join(",", keywords) + "}";
  }

  private static void numbers(BiConsumer<String, String> choose) {
    for (String bound : List.of("minimum", "exclusiveMinimum")) {
      choose.accept(bound, "-1 0 0.5 1 2");
    }
    for (String bound : List.of("maximum", "exclusiveMaximum")) {
      choose.accept(bound, "1 1.5 2 4");
    }
    choose.accept("multipleOf", "0.5 1 2 4");
  }

  private static void strings(BiConsumer<String, String> choose) {
    choose.accept("minLength", "0 1 2");
    choose.accept("maxLength", "0 1 2");
    choose.accept("pattern", "'^a' 'b$'");
  }

  private static void arrays(
      BiConsumer<String, String> choose,
      BiConsumer<String, Supplier<String>> maybe,
      Function<String, String> child,
      boolean modern) {
    maybe.accept(modern ? "prefixItems" : "items", () -> "[" + child.apply("/0") + "]");
    maybe.accept(modern ? "items" : "additionalItems", () -> child.apply("/i"));
    maybe.accept("contains", () -> child.apply("/c"));
    choose.accept("minItems", "0 1 2");
    choose.accept("maxItems", "0 1 2");
    choose.accept("uniqueItems", "true false");
  }

  private static void objects(
      BiConsumer<String, String> choose,
      BiConsumer<String, Supplier<String>> maybe,
      Function<String, String> child,
      boolean modern) {
    choose.accept("required", "['a'] ['b'] ['a','b']");
    choose.accept("minProperties", "0 1 2");
    choose.accept("maxProperties", "1 2 3");
    maybe.accept(
        "properties",
        () ->
            "{'a':"
                + child.apply("/a")
                + (child.apply("?").length() % 2 == 0 ? ",'b':" + child.apply("/b") : "")
                + "}");
    maybe.accept(
        "patternProperties",
        () ->
            "{'"
                + (child.apply("??").length() % 2 == 0 ? "^a" : "b$")
                + "':"
                + child.apply("/p")
                + "}");
    maybe.accept(
        "additionalProperties",
        () -> child.apply("???").length() % 2 == 0 ? "false" : child.apply("/x"));
    choose.accept("propertyNames", "{'maxLength':1} {'pattern':'^a'} {'enum':['a','b']}");
    choose.accept(
        modern ? "dependentRequired" : "dependencies", "{'a':['b']} {'b':['a']} {'a':['b','c']}");
    maybe.accept("dependentSchemas", () -> "{'a':" + child.apply("d") + "}");
  }

  private static void combinations(
      BiConsumer<String, Supplier<String>> maybe, Function<String, String> child) {
    for (String keyword : List.of("anyOf", "oneOf", "allOf")) {
      maybe.accept(
          keyword, () -> "[" + child.apply(keyword + 0) + "," + child.apply(keyword + 1) + "]");
    }
    for (String keyword : List.of("not", "if", "then", "else")) {
      maybe.accept(keyword, () -> child.apply(keyword));
    }
  }

  static JsonNode value(Draw draw, int depth) {
    return switch (draw.index(depth < 2 ? 9 : 5)) {
      case 0 -> draw.oneOf(JSON.nullNode(), JSON.booleanNode(true), JSON.booleanNode(false));
      case 1, 2 -> JSON.numberNode(draw.index(7) - 2);
      case 3 -> JSON.textNode(draw.oneOf("", "a", "b", "ab", "ba", "abc"));
      case 4 -> JSON.numberNode(draw.oneOf(-0.5, 0.5, 1.25, 1.5, 2.5));
      case 5 -> JSON.arrayNode().addAll(draw.list(0, 3, () -> value(draw, depth + 1)));
      default -> {
        ObjectNode object = JSON.objectNode();
        for (String name : List.of("a", "b", "ab", "c")) {
          if (draw.chance(name.equals("a") || name.equals("b") ? 0.55 : 0.2)) {
            object.set(name, value(draw, depth + 1));
          }
        }
        yield object;
      }
    };
  }
}
