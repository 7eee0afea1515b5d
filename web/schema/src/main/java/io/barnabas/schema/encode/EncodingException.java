package io.barnabas.schema.encode;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;

/** Thrown when a value does not match its schema or exceeds a limit. */
public final class EncodingException extends Exception {
  private static final long serialVersionUID = 1;
  private static final int MAX_NAME = 100;

  private final String path;

  public EncodingException(String problem) {
    this("", problem);
  }

  private EncodingException(String path, String problem) {
    super(problem, null, false, false);
    this.path = path;
  }

  static EncodingException expected(String wanted, JsonNode found) {
    return new EncodingException(
        "expected %s, found %s"
            .formatted(
                wanted,
                found.isContainerNode()
                    ? "an " + found.getNodeType().name().toLowerCase(Locale.ROOT)
                    : shortened(found.toString())));
  }

  private static String shortened(String text) {
    return text.length() > MAX_NAME ? text.substring(0, MAX_NAME) + "..." : text;
  }

  /** The location of the error, such as {@code .items[2].price}; empty for the top-level value. */
  public String path() {
    return path;
  }

  EncodingException in(String field) {
    return new EncodingException("." + shortened(field) + path, String.valueOf(getMessage()));
  }

  EncodingException at(int index) {
    return new EncodingException("[" + index + "]" + path, String.valueOf(getMessage()));
  }
}
