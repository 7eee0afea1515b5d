package io.barnabas.console.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.schema.Decoded;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.schema.PayloadFormat;
import io.barnabas.console.schema.Undecoded;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import io.barnabas.console.web.JsonPath;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.RecordHeader;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says whether a record has what is searched for; see {@link TextMatcher}. */
public final class SearchText {
  private static final Pattern NUMBER =
      Pattern.compile("-?\\d{1,50}(\\.\\d{1,50})?([eE][+-]?\\d{1,4})?");

  static final String EXACT_KEY = "exactKey";
  static final String KEY_OR_SCHEDULE_ID = "keyOrScheduleId";

  /** Bytes as the pages and CSV files show them. A short run of digits is more likely a number. */
  private static final Pattern HEX = Pattern.compile("0[xX].+|\\p{XDigit}{2} .+|\\p{XDigit}{8,}");

  private final String text;
  private final boolean isNumber;

  /** The search as hexadecimal digits, or empty. */
  private final String hex;

  private final Decoding decoding;
  private final Predicate<ConsumerRecord<ByteBuffer, ByteBuffer>> test;
  private Undecoded undecoded = Undecoded.NONE;

  /**
   * @param place anywhere, key, exactKey, value, header or field
   * @param text with a field its path and value, such as {@code customer.id = 42}
   */
  SearchText(Decoding decoding, String place, String text) {
    if (text.isBlank()) {
      throw new BadRequestException("there is nothing to search for");
    }
    TextMatcher wanted = new TextMatcher(text);
    this.decoding = decoding;
    this.text = text;
    this.isNumber = NUMBER.matcher(text).matches();
    this.hex =
        PayloadFormat.HEX
            .encode(text)
            .filter(_ -> HEX.matcher(text).matches())
            .map(_ -> text.replaceAll("^0[xX]|\\s", "").toLowerCase(Locale.ROOT))
            .orElse("");
    this.test =
        switch (place) {
          case "", "anywhere" ->
              it ->
                  isInHeaders(wanted, it.headers()) || isInKey(wanted, it) || isInValue(wanted, it);
          case "key" -> it -> isInKey(wanted, it);
          case EXACT_KEY -> ofExactKey();
          case KEY_OR_SCHEDULE_ID ->
              it ->
                  isInKey(wanted, it)
                      || it.headers().stream()
                          .anyMatch(
                              id -> id.key().equals(ScheduleHeaders.ID) && wanted.isIn(id.value()));
          case "value" -> it -> isInValue(wanted, it);
          case "header" -> it -> isInHeaders(wanted, it.headers());
          case "field" -> ofField(text);
          default -> throw new BadRequestException("there is no place called " + place);
        };
  }

  /** What could be searched as bytes only, so far. */
  Undecoded undecoded() {
    return undecoded;
  }

  boolean isIn(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    return test.test(record);
  }

  private boolean isInHeaders(TextMatcher wanted, List<RecordHeader> headers) {
    return headers.stream()
        .anyMatch(
            it ->
                isInBytes(wanted, it.value())
                    || wanted.isIn(UTF_8.encode(it.key()))
                    || isNameAndValueOf(it));
  }

  /**
   * Whether the search is {@code name: value}, as headers are typed and exported, or {@code
   * name=value}.
   */
  private boolean isNameAndValueOf(RecordHeader header) {
    if (!text.regionMatches(true, 0, header.key(), 0, header.key().length())) {
      return false;
    }
    String rest = text.substring(header.key().length()).strip();
    String value = rest.startsWith(":") || rest.startsWith("=") ? rest.substring(1).strip() : "";
    return !value.isEmpty()
        && (new TextMatcher(value).isIn(header.value())
            || value.equals(Objects.toString(Payload.numberOf(header.value()), "")));
  }

  private boolean isInKey(TextMatcher wanted, ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    return isInPayload(wanted, record.key(), decoding.formats().key(), () -> decoding.key(record));
  }

  private boolean isInValue(TextMatcher wanted, ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    return isInPayload(
        wanted, record.value(), decoding.formats().value(), () -> decoding.value(record));
  }

  private boolean isInPayload(
      TextMatcher wanted,
      @Nullable ByteBuffer payload,
      PayloadFormat format,
      Supplier<Decoded> decode) {
    if (format.usesSchemas() && isInBytes(wanted, payload)) {
      return true;
    }
    String shown = textOf(format, decode.get());
    return shown == null
        ? !format.usesSchemas() && isInBytes(wanted, payload)
        : wanted.isIn(ByteBuffer.wrap(shown.getBytes(UTF_8)))
            || (format == PayloadFormat.HEX && !hex.isEmpty() && shown.contains(hex));
  }

  /**
   * Binary data is also searched as the number and as the hexadecimal digits that the page shows.
   */
  private boolean isInBytes(TextMatcher wanted, @Nullable ByteBuffer payload) {
    Long number = isNumber ? Payload.numberOf(payload) : null;
    if (number != null) {
      return number.toString().contains(text) || isInHex(payload);
    }
    return wanted.isIn(payload) || isInHex(payload);
  }

  private boolean isInHex(@Nullable ByteBuffer payload) {
    return payload != null
        && !hex.isEmpty()
        && Payload.textOf(payload) == null
        && HexFormat.of().formatHex(Payload.bytesOf(payload)).contains(hex);
  }

  private @Nullable String textOf(PayloadFormat format, Decoded decoded) {
    undecoded = undecoded.and(decoded);
    return format.textOf(decoded);
  }

  private Predicate<ConsumerRecord<ByteBuffer, ByteBuffer>> ofExactKey() {
    PayloadFormat format = decoding.formats().key();
    Set<ByteBuffer> forms = new HashSet<>();
    forms.add(
        format
            .encode(text)
            .orElseThrow(
                () ->
                    new BadRequestException(
                        "the key must be %s, because its format is %s"
                            .formatted(format.expected(), format))));
    if (format == PayloadFormat.UUID) {
      Stream.of(text, text.toLowerCase(Locale.ROOT))
          .forEach(it -> forms.add(UTF_8.encode(it.strip())));
    }
    if (!format.usesSchemas()) {
      return it -> forms.contains(it.key());
    }
    Stream.of(
            PayloadFormat.LONG.encode(text),
            PayloadFormat.INTEGER.encode(text),
            PayloadFormat.HEX.encode(hex))
        .flatMap(Optional::stream)
        .filter(it -> Payload.textOf(it) == null)
        .forEach(forms::add);
    JsonNode document = Json.document(text.getBytes(UTF_8));
    String quoted = new String(Json.bytes(text), UTF_8);
    return it -> {
      if (forms.contains(it.key())) {
        return true;
      }
      String json = textOf(format, decoding.key(it));
      return json != null
          && (json.equals(text)
              || json.equals(quoted)
              || (document != null && document.equals(Json.document(json.getBytes(UTF_8)))));
    };
  }

  private Predicate<ConsumerRecord<ByteBuffer, ByteBuffer>> ofField(String text) {
    String[] sides = text.split("==?", 2);
    if (sides.length < 2 || sides[0].isBlank() || sides[1].isBlank()) {
      throw new BadRequestException("a field is searched for like this: customer.id = 42");
    }
    JsonPath path = JsonPath.parse(sides[0].strip());
    String value = sides[1].strip().replaceFirst("^([\"'])(.*)\\1$", "$2");
    TextMatcher wanted = new TextMatcher(value);
    BigDecimal number = NUMBER.matcher(value).matches() ? new BigDecimal(value) : null;
    return record -> {
      Decoded decoded = decoding.value(record);
      undecoded = undecoded.and(decoded);
      // Parsing is spared where the bytes can't have the value.
      boolean isAlwaysParsed =
          !(decoded instanceof Decoded.Plain) || number != null || value.isEmpty();
      JsonNode document =
          isAlwaysParsed || wanted.isIn(record.value())
              ? Payload.document(decoded, record.value())
              : null;
      JsonNode node = document == null ? null : path.in(document);
      if (node == null || !node.isValueNode()) {
        return false;
      }
      return (number != null && node.isNumber())
          ? node.decimalValue().compareTo(number) == 0
          : wanted.isAllOf(node.asText());
    };
  }
}
