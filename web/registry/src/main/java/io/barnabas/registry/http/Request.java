package io.barnabas.registry.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.http.RequestHead;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * An authenticated request.
 *
 * @param names the decoded values of the route's path placeholders
 * @param query the decoded query parameters
 * @param json the body; a missing node if there is none
 */
public record Request(
    Caller caller,
    Map<String, String> names,
    Map<String, List<String>> query,
    RequestHead head,
    JsonNode json,
    int bodyBytes) {
  /** The value of the path placeholder {@code {name}}. */
  public String path(String name) {
    return Objects.requireNonNull(names.get(name), name);
  }

  /** All values of a parameter that may be repeated. */
  public List<String> parameters(String name) {
    return query.getOrDefault(name, List.of());
  }

  /** The parameter's first value; empty if the parameter is absent or has no value. */
  public Optional<String> parameter(String name) {
    return parameters(name).stream().findFirst().filter(it -> !it.isEmpty());
  }

  /**
   * Parses {@code true} or {@code false}, ignoring case; false if the parameter is absent.
   *
   * @throws HttpError 400 for any other value
   */
  public boolean flag(String name) {
    return switch (parameter(name).orElse("false").toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new HttpError(400, "The parameter " + name + " must be true or false");
    };
  }

  /**
   * Parses an integer parameter.
   *
   * @throws HttpError 400 if the value is not an integer
   */
  public long number(String name, long otherwise) {
    try {
      return parameter(name).map(Long::parseLong).orElse(otherwise);
    } catch (NumberFormatException e) {
      throw new HttpError(400, "The parameter " + name + " must be a whole number");
    }
  }

  public Optional<String> header(String name) {
    return Optional.of(head.header(name)).filter(it -> !it.isEmpty());
  }

  /** The content type in lower case and without parameters; empty if there is none. */
  public String contentType() {
    return mediaType(header("Content-Type").orElse(""));
  }

  static String mediaType(String contentType) {
    return contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
  }
}
