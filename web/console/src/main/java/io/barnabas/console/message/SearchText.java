package io.barnabas.console.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.schema.Decoded;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.schema.Undecoded;
import io.barnabas.console.schema.ValueDecoder;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.JsonPath;
import io.barnabas.record.RecordHeader;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Says whether a record has what is searched for; see {@link TextMatcher}. */
public final class SearchText {
  private static final Pattern NUMBER =
      Pattern.compile("-?\\d{1,50}(\\.\\d{1,50})?([eE][+-]?\\d{1,4})?");

  private final Decoding decoding;
  private final Predicate<ConsumerRecord<ByteBuffer, ByteBuffer>> test;
  private Undecoded undecoded = Undecoded.NONE;

  SearchText(Decoding decoding, String place, String text) {
    if (text.isBlank()) {
      throw new BadRequestException("there is nothing to search for");
    }
    TextMatcher wanted = new TextMatcher(text);
    this.decoding = decoding;
    this.test =
        switch (place) {
          case "", "anywhere" ->
              it ->
                  isInHeaders(wanted, it.headers()) || isInKey(wanted, it) || isInValue(wanted, it);
          case "key" -> it -> isInKey(wanted, it);
          case "value" -> it -> isInValue(wanted, it);
          case "header" -> it -> isInHeaders(wanted, it.headers());
          case "field" -> ofField(text);
          default -> throw new BadRequestException("there is no place called " + place);
        };
  }

  /**
   * What to look for.
   *
   * @param place anywhere, key, value, header or field
   * @param decoder of the topic's values, null if they need none
   * @param text with a field its path and value, such as {@code customer.id = 42}
   * @throws BadRequestException if that makes no sense
   */
  public static SearchText of(String place, String text, @Nullable ValueDecoder decoder) {
    return new SearchText(Decoding.by(decoder), place, text);
  }

  /** What could be searched as bytes only, so far. */
  Undecoded undecoded() {
    return undecoded;
  }

  boolean isIn(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    return test.test(record);
  }

  private static boolean isInHeaders(TextMatcher wanted, List<RecordHeader> headers) {
    return headers.stream()
        .anyMatch(it -> wanted.isIn(it.value()) || wanted.isIn(UTF_8.encode(it.key())));
  }

  private boolean isInKey(TextMatcher wanted, ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    return wanted.isIn(record.key()) || isInDecoded(wanted, decoding.key(record));
  }

  private boolean isInValue(TextMatcher wanted, ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    return wanted.isIn(record.value()) || isInDecoded(wanted, decoding.value(record));
  }

  private boolean isInDecoded(TextMatcher wanted, Decoded decoded) {
    undecoded = undecoded.and(decoded);
    byte[] json = decoded.bytesOrNull();
    return json != null && wanted.isIn(ByteBuffer.wrap(json));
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
