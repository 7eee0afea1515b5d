package io.barnabas.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** The versions of JSON Schema. */
enum Draft {
  V4("draft-04"),
  V6("draft-06"),
  V7("draft-07"),
  V2019("draft/2019-09"),
  V2020("draft/2020-12");

  private static final Pattern METASCHEMA =
      Pattern.compile(
          "https?://json-schema\\.org/(draft-0[467]/schema|draft/(2019-09|2020-12)/(schema|meta/[a-z-]+))");

  private final String folder;

  Draft(String folder) {
    this.folder = folder;
  }

  /** Detects the draft from {@code $schema}. An unknown URI is ignored, and never fetched. */
  static Draft of(JsonNode schema, Draft otherwise) {
    String uri = schema.path("$schema").asText();
    return Arrays.stream(values())
        .filter(draft -> uri.contains("json-schema.org/" + draft.folder + "/"))
        .findFirst()
        .orElse(otherwise);
  }

  boolean knows(String keyword) {
    Draft since =
        switch (keyword) {
          case "const", "contains", "propertyNames" -> V6;
          case "if", "then", "else" -> V7;
          case "dependentRequired",
              "dependentSchemas",
              "minContains",
              "maxContains",
              "unevaluatedItems",
              "unevaluatedProperties",
              "$anchor",
              "$recursiveAnchor",
              "$recursiveRef" ->
              V2019;
          case "prefixItems", "$dynamicAnchor", "$dynamicRef" -> V2020;
          default -> V4;
        };
    return compareTo(since) >= 0;
  }

  boolean ignoresSiblingsOfRef() {
    return compareTo(V7) <= 0;
  }

  /** The text of a metaschema, from the validator's jar. */
  static Optional<String> metaschema(String uri) {
    var known = METASCHEMA.matcher(uri);
    if (!known.matches()) {
      return Optional.empty();
    }
    try (InputStream in =
        com.networknt.schema.Schema.class.getResourceAsStream("/" + known.group(1))) {
      return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
