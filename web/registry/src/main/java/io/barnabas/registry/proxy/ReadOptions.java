package io.barnabas.registry.proxy;

import io.barnabas.registry.http.HttpError;
import io.barnabas.registry.http.Request;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The parameters that reads and streams share. */
record ReadOptions(Format keys, Format values, boolean readCommitted) {
  private static final List<String> NAMES = List.of("format", "key_format", "isolation");

  /** How bytes are shown in JSON. */
  enum Format {
    BINARY,
    TEXT,
    JSON,
    SCHEMA
  }

  /**
   * @param others the route's own parameters; unknown parameters are rejected
   */
  static ReadOptions of(Request request, ProxySchemas schemas, String... others) {
    List<String> known = Stream.concat(Stream.of(others), NAMES.stream()).toList();
    for (String name : request.query().keySet()) {
      if (!known.contains(name)) {
        throw new HttpError(
            400,
            "Unknown parameter '%.100s'; known are %s".formatted(name, String.join(", ", known)));
      }
    }
    Format values = format(request, "format", Format.BINARY);
    Format keys = format(request, "key_format", values);
    if (keys == Format.SCHEMA || values == Format.SCHEMA) {
      schemas.requireRegistry();
    }
    return switch (request.parameter("isolation").orElse("read_committed")) {
      case "read_committed" -> new ReadOptions(keys, values, true);
      case "read_uncommitted" -> new ReadOptions(keys, values, false);
      default ->
          throw new HttpError(
              400, "The parameter isolation must be read_committed or read_uncommitted");
    };
  }

  private static Format format(Request request, String name, Format otherwise) {
    try {
      return request
          .parameter(name)
          .map(it -> Format.valueOf(it.toUpperCase(Locale.ROOT)))
          .orElse(otherwise);
    } catch (IllegalArgumentException e) {
      throw new HttpError(400, "The parameter " + name + " must be binary, text, json or schema");
    }
  }
}
