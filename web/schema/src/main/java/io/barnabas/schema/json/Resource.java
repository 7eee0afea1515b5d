package io.barnabas.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.Map;

/**
 * A document, or a subschema with an id of its own: what a {@code $ref} is relative to.
 *
 * @param document the root of the text that contains it
 */
record Resource(
    String uri,
    JsonNode node,
    JsonNode document,
    Draft draft,
    String location,
    Map<String, Rule> anchors,
    Map<String, Rule> dynamicAnchors) {
  Resource(String uri, JsonNode node, JsonNode document, Draft draft, String location) {
    this(uri, node, document, draft, location, new HashMap<>(), new HashMap<>());
  }

  /** Only computes a name. What is no URI, as a subject's name may be, stands for itself. */
  static String resolve(String base, String relative) {
    try {
      return relative.isEmpty() ? base : URI.create(base).resolve(relative).normalize().toString();
    } catch (IllegalArgumentException e) {
      return relative;
    }
  }

  static String withoutFragment(String uri) {
    return uri.contains("#") ? uri.substring(0, uri.indexOf('#')) : uri;
  }

  static String fragment(String uri) {
    String fragment = uri.contains("#") ? uri.substring(uri.indexOf('#') + 1) : "";
    try {
      return URLDecoder.decode(fragment.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException e) {
      return fragment;
    }
  }
}
