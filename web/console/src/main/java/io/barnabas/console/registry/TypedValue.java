package io.barnabas.console.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import io.barnabas.observability.status.ConsoleMemory;
import io.barnabas.schema.encode.EncodingBudget;
import io.barnabas.schema.encode.EncodingException;
import java.io.IOException;

/** Encodes a key or value that a person has typed for a schema. */
public final class TypedValue {
  private TypedValue() {}

  /** Encodes JSON with one schema. */
  public interface Encoder {
    byte[] encode(JsonNode value, EncodingBudget budget) throws EncodingException, IOException;
  }

  /** Accepts a string without quotes, even if it looks like a number. */
  public static byte[] encode(String text, Encoder encoder) throws EncodingException, IOException {
    JsonNode json;
    try {
      json = text.isBlank() ? TextNode.valueOf(text) : Json.exact(text.getBytes(UTF_8));
    } catch (BadRequestException e) {
      if (text.strip().startsWith("{") || text.strip().startsWith("[")) {
        throw new BadRequestException("nothing was sent: " + e.getMessage());
      }
      json = TextNode.valueOf(text);
    }
    try {
      return encoder.encode(json, new EncodingBudget(ConsoleMemory.MESSAGE_BYTES));
    } catch (EncodingException e) {
      if (!json.isNumber() && !json.isBoolean()) {
        throw e;
      }
      try {
        return encoder.encode(
            TextNode.valueOf(text), new EncodingBudget(ConsoleMemory.MESSAGE_BYTES));
      } catch (EncodingException _) {
        throw e;
      }
    }
  }

  public static BadRequestException misfit(String schema, EncodingException cause) {
    String field = cause.path().isEmpty() ? "" : cause.path().replaceFirst("^\\.", "") + ": ";
    return new BadRequestException(
        "nothing was sent: the text does not fit %s: %s%s"
            .formatted(schema, field, cause.getMessage()));
  }
}
