package io.barnabas.console.schema;

import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;

/** The formats of a topic's keys and values. */
public record Formats(PayloadFormat key, PayloadFormat value) {
  public static final Formats AUTO = new Formats(PayloadFormat.AUTO, PayloadFormat.AUTO);

  public Formats {
    BadRequestException.require(key, "key");
    BadRequestException.require(value, "value");
  }

  /** Applies a request's {@code keyFormat} and {@code valueFormat}. */
  Formats overriddenBy(Request request) {
    return new Formats(
        orElse(request.text("keyFormat"), key), orElse(request.text("valueFormat"), value));
  }

  private static PayloadFormat orElse(String name, PayloadFormat otherwise) {
    return name.isEmpty() ? otherwise : PayloadFormat.named(name);
  }
}
