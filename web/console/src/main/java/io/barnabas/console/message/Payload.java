package io.barnabas.console.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.console.schema.Decoded;
import io.barnabas.console.schema.PayloadFormat;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import io.barnabas.schema.limit.ValueTooLargeException;
import io.barnabas.schema.value.ValueDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A key, a value or a header's value as a person can read it.
 *
 * @param kind none, json, text or binary
 * @param text binary as hexadecimal digits
 * @param bytes how long it is
 * @param isCut whether the text is only its beginning
 * @param note what else is to be said of it, empty for nothing
 * @param undecoded why the schema that it seems to name was not applied, or empty
 */
public record Payload(
    String kind,
    String text,
    int bytes,
    boolean isCut,
    String note,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String undecoded) {
  /** What Confluent's serializers begin with; the schema's id follows. */
  private static final byte SCHEMA_MARK = 0;

  private static final int SCHEMA_HEADER_BYTES = 5;

  /** Control characters of texts: white space, colour codes, and separators as Hive's and FIX's. */
  private static final String TEXT_CONTROLS = "\t\n\r\f\013\033\001\034\035\036\037";

  private static final char LAST_CONTROL = 0x1f;

  /** What a String has in place of malformed bytes. */
  private static final char REPLACEMENT = '\uFFFD';

  private static final Payload NONE = new Payload("none", "", 0, false, "");

  public Payload(String kind, String text, int bytes, boolean isCut, String note) {
    this(kind, text, bytes, isCut, note, "");
  }

  /** Finds out what the bytes are. */
  public static Payload of(@Nullable ByteBuffer payload, int maxBytes) {
    if (payload == null) {
      return NONE;
    }
    int size = payload.remaining();
    boolean isCut = size > maxBytes;
    byte[] shown = new byte[Math.min(size, maxBytes)];
    payload.duplicate().get(shown);
    String text = textOf(shown, isCut);
    if (text == null) {
      return new Payload("binary", HexFormat.of().formatHex(shown), size, isCut, noteOf(payload));
    }
    boolean looksLikeJson = text.startsWith("{") || text.startsWith("[");
    boolean isJson = looksLikeJson && (isCut || Json.document(shown) != null);
    return new Payload(isJson ? "json" : "text", text, size, isCut, "");
  }

  /** As {@link #of(ByteBuffer, int)}; what could not be decoded says so, and is shown as it is. */
  static Payload of(
      @Nullable ByteBuffer payload, int maxBytes, Decoded decoded, PayloadFormat format) {
    if (payload == null) {
      return NONE;
    }
    String text = format.usesSchemas() ? null : format.textOf(decoded);
    if (text != null) {
      return new Payload(
          format == PayloadFormat.HEX ? "binary" : "text",
          text.substring(0, Math.min(text.length(), maxBytes)),
          payload.remaining(),
          text.length() > maxBytes,
          "");
    }
    Payload shown = of(decoded instanceof Decoded.AsJson it ? it.json() : payload, maxBytes);
    String misfit = "the topic's schema does not fit: ";
    String note =
        switch (decoded) {
          case Decoded.AsJson it ->
              "read by "
                  + it.schema()
                  + (it.isById() && mayBeNumber(payload) ? "; " + noteOf(payload) : "");
          case Decoded.Misfit(String reason) -> misfit + reason;
          case Decoded.TooLarge(String reason) -> misfit + reason;
          case Decoded.Plain _, Decoded.Unresolved _ -> shown.note();
        };
    String undecoded =
        decoded instanceof Decoded.Unresolved(String reason)
                && !(format == PayloadFormat.AUTO && mayBeNumber(payload))
            ? reason
            : "";
    return new Payload(
        shown.kind(), shown.text(), payload.remaining(), shown.isCut(), note, undecoded);
  }

  /** Large numbers, which are common as keys, begin with a zero and what looks like an id. */
  public static boolean mayBeNumber(ByteBuffer payload) {
    return payload.remaining() == Long.BYTES && payload.get(payload.position()) == SCHEMA_MARK;
  }

  /** As {@link #documentOf}, of a payload that has been through its schema. */
  public static @Nullable JsonNode document(Decoded decoded, @Nullable ByteBuffer payload) {
    byte[] json = decoded.bytesOrNull();
    if (json != null) {
      return Json.boundedDocument(json);
    }
    return decoded instanceof Decoded.Misfit ? null : documentOf(payload, null);
  }

  /** The JSON document that a payload is or, with a decoder, stands for; null if it is none. */
  public static @Nullable JsonNode documentOf(
      @Nullable ByteBuffer payload, @Nullable ValueDecoder decoder) {
    if (payload == null) {
      return null;
    }
    if (decoder != null) {
      byte[] json = decoded(payload, decoder);
      return json == null ? null : Json.boundedDocument(json);
    }
    return Json.boundedDocument(bytesOf(payload));
  }

  /**
   * The value as JSON, null if the schema does not fit it.
   *
   * @throws BadRequestException if it is too large to tell
   */
  private static byte @Nullable [] decoded(ByteBuffer payload, ValueDecoder decoder) {
    try {
      return decoder.jsonOf(payload);
    } catch (ValueTooLargeException e) {
      throw new BadRequestException(String.valueOf(e.getMessage()));
    } catch (IOException _) {
      return null;
    }
  }

  /** All of it as a text, null if it is binary. */
  public static @Nullable String textOf(ByteBuffer payload) {
    return textOf(bytesOf(payload), false);
  }

  static byte[] bytesOf(ByteBuffer payload) {
    return ByteBuffer.allocate(payload.remaining()).put(payload.duplicate()).array();
  }

  /** All of it, binary as hexadecimal digits. */
  public static String textOrHex(ByteBuffer payload) {
    byte[] bytes = bytesOf(payload);
    String text = textOf(bytes, false);
    return text == null ? HexFormat.of().formatHex(bytes) : text;
  }

  /** The text, null if it is none. A cut may go through the last character. */
  static @Nullable String textOf(byte[] bytes, boolean isCut) {
    int end = bytes.length;
    if (isCut) {
      while (end > 0 && end > bytes.length - 4 && (bytes[end - 1] & 0xc0) == 0x80) {
        end--;
      }
      if (end > 0 && bytes[end - 1] < 0) {
        end--;
      }
    }
    // A separator does not come first; a binary flag or a length does.
    if (end > 0 && bytes[0] == 1) {
      return null;
    }
    for (int at = 0; at < end; at++) {
      if ((bytes[at] & ~LAST_CONTROL) == 0 && TEXT_CONTROLS.indexOf(bytes[at]) < 0) {
        return null;
      }
    }
    String text = new String(bytes, 0, end, UTF_8);
    boolean isWellFormed =
        text.indexOf(REPLACEMENT) < 0 || UTF_8.encode(text).equals(ByteBuffer.wrap(bytes, 0, end));
    return isWellFormed ? text : null;
  }

  /** The number that a message's details give for four or eight bytes of binary data, or null. */
  public static @Nullable Long numberOf(@Nullable ByteBuffer payload) {
    if (payload == null
        || (payload.remaining() != Long.BYTES && payload.remaining() != Integer.BYTES)
        || textOf(payload) != null) {
      return null;
    }
    return payload.remaining() == Long.BYTES ? payload.slice().getLong() : payload.slice().getInt();
  }

  private static String noteOf(ByteBuffer payload) {
    ByteBuffer bytes = payload.slice();
    int size = bytes.remaining();
    Long number = numberOf(payload);
    if (number != null) {
      return "as a number: " + number;
    }
    return size > SCHEMA_HEADER_BYTES && bytes.get(0) == SCHEMA_MARK
        ? "written with the schema " + bytes.getInt(1) + " of a registry"
        : "";
  }
}
