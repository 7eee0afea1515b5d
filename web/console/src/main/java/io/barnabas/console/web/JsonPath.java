package io.barnabas.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Names one part of a JSON document: {@code items.0.name}, {@code $.items[0].name} or {@code
 * $['a.b']}.
 *
 * @param steps names of fields, and indexes of arrays
 */
public record JsonPath(List<String> steps) {
  private static final Pattern STEP =
      Pattern.compile(
          "\\.\"([^\"]*)\"|\\['([^']*)']|\\[\"([^\"]*)\"]|\\[(\\d+)]|\\.(?!\\*(?:$|[.\\[]))([^.\\[]+)");

  /**
   * Parses a path.
   *
   * @throws BadRequestException if the path is malformed, or could match several fields
   */
  public static JsonPath parse(String text) {
    boolean hasRoot = text.equals("$") || text.startsWith("$.") || text.startsWith("$[");
    String path = hasRoot ? text.substring(1) : text.startsWith("[") ? text : "." + text;
    List<String> steps = new ArrayList<>();
    Matcher step = STEP.matcher(path);
    for (int at = 0; at < path.length(); at = step.end()) {
      if (!step.region(at, path.length()).lookingAt()) {
        throw new BadRequestException(
            "'" + text + "' is not a path to one field, such as customer.name or $.items[0].id");
      }
      IntStream.rangeClosed(1, step.groupCount())
          .mapToObj(step::group)
          .filter(Objects::nonNull)
          .forEach(steps::add);
    }
    return new JsonPath(List.copyOf(steps));
  }

  public JsonPath then(JsonPath rest) {
    return new JsonPath(Stream.concat(steps.stream(), rest.steps.stream()).toList());
  }

  /**
   * Returns the node at this path, or null. Falls back to a field with a dotted name, such as
   * {@code "a.b"}, that matches the rest of the path.
   */
  public @Nullable JsonNode in(JsonNode document) {
    JsonNode node = document;
    JsonNode dotted = null;
    for (int i = 0; i < steps.size() && node != null; i++) {
      if (node.isTextual()) {
        // Log shippers embed JSON in strings, so try to parse the string.
        JsonNode inner = Json.boundedDocument(node.textValue().getBytes(UTF_8));
        node = Objects.requireNonNullElse(inner, node);
      }
      if (dotted == null && i + 1 < steps.size()) {
        dotted = node.get(String.join(".", steps.subList(i, steps.size())));
      }
      node = node.isArray() ? elementOf(node, steps.get(i)) : node.get(steps.get(i));
    }
    return node == null ? dotted : node;
  }

  private static @Nullable JsonNode elementOf(JsonNode array, String index) {
    return index.matches("\\d{1,9}") ? array.get(Integer.parseInt(index)) : null;
  }
}
