package io.barnabas.console.web;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.barnabas.http.JsonCodec;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns records into JSON and back. */
public final class Json {
  private static final ObjectMapper MAPPER = JsonCodec.reader(boundedFactory()).build();

  private Json() {}

  /** Refuses a document whose tree would not fit the console's memory. */
  public static JsonFactory boundedFactory() {
    return JsonFactory.builder()
        .streamReadConstraints(
            StreamReadConstraints.builder().maxTokenCount(ConsoleBudget.JSON_TOKENS).build())
        .build();
  }

  public static byte[] bytes(Object data) {
    return JsonCodec.bytes(data);
  }

  /**
   * Reads a body.
   *
   * @throws BadRequestException if it is no such thing
   */
  public static <T> T read(byte[] json, Class<T> type) {
    try {
      return MAPPER.readValue(json, type);
    } catch (JsonProcessingException e) {
      if (e.getCause() instanceof BadRequestException known) {
        throw known;
      }
      throw new BadRequestException("the request's body is not as expected: " + explain(e));
    } catch (IOException e) {
      throw new BadRequestException(String.valueOf(e));
    }
  }

  /** Reads a value that is to be stored or exported, with its numbers as they were written. */
  public static JsonNode exact(byte[] json) {
    try {
      return JsonCodec.exactTree(MAPPER, MAPPER.createParser(json));
    } catch (JsonProcessingException e) {
      throw new BadRequestException("the text is not valid JSON: " + e.getOriginalMessage());
    } catch (IOException | NumberFormatException e) {
      throw new BadRequestException("the text is not valid JSON: " + e.getMessage());
    }
  }

  /** Describes a mismatch in JSON's terms, because Jackson's message names Java classes. */
  private static String explain(JsonProcessingException failure) {
    return switch (failure) {
      case UnrecognizedPropertyException e ->
          "unknown field %s; the fields are %s"
              .formatted(e.getPropertyName(), e.getKnownPropertyIds());
      case MismatchedInputException e when e.getTargetType() != null -> {
        String field =
            e.getPath().stream()
                .map(
                    it ->
                        it.getFieldName() == null
                            ? Integer.toString(it.getIndex())
                            : it.getFieldName())
                .collect(Collectors.joining("."));
        yield (field.isEmpty() ? "the body" : field) + " must be " + jsonType(e.getTargetType());
      }
      default -> failure.getOriginalMessage();
    };
  }

  private static String jsonType(Class<?> type) {
    if (type.isEnum()) {
      return "one of " + Arrays.toString(type.getEnumConstants());
    }
    if (type.isArray() || Collection.class.isAssignableFrom(type)) {
      return "an array";
    }
    return switch (type.getSimpleName().toLowerCase(Locale.ROOT)) {
      case "string" -> "a string";
      case "boolean" -> "true or false";
      case "short", "int", "integer", "long" -> "a whole number";
      case "float", "double" -> "a number";
      default -> "an object";
    };
  }

  /** The document, null if the bytes are none; an object or an array, no bare word or number. */
  public static @Nullable JsonNode document(byte[] bytes) {
    try {
      return boundedDocument(bytes);
    } catch (BadRequestException tooLarge) {
      return null;
    }
  }

  /**
   * As {@link #document}, for those who must not take a large document for none.
   *
   * @throws BadRequestException if it is too large to be read
   */
  public static @Nullable JsonNode boundedDocument(byte[] bytes) {
    boolean hasBom =
        bytes.length > 2
            && bytes[0] == (byte) 0xef
            && bytes[1] == (byte) 0xbb
            && bytes[2] == (byte) 0xbf;
    int first = hasBom ? 3 : 0;
    while (first < bytes.length && Character.isWhitespace(bytes[first])) {
      first++;
    }
    if (first == bytes.length || (bytes[first] != '{' && bytes[first] != '[')) {
      return null;
    }
    try {
      return MAPPER.readTree(bytes);
    } catch (StreamConstraintsException e) {
      throw new BadRequestException(
          "a JSON document is too large for the console: " + e.getOriginalMessage());
    } catch (NumberFormatException e) {
      throw new BadRequestException("a JSON number is too large for the console");
    } catch (IOException | StackOverflowError e) {
      return null;
    }
  }
}
