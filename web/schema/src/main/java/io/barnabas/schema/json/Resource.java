package io.barnabas.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.Map;

/**
 * The base against which a {@code $ref} is resolved: a document, or a subschema with its own id.
 *
 * @param document the root of the enclosing document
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

  /**
   * Resolves a URI without loading anything. A name that is not a valid URI, such as some subject
   * names, is returned unchanged.
   */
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
