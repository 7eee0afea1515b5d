package io.barnabas.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.stream.Stream;

/**
 * JSON for keys and values. Times are written as text, as {@code "2026-12-17T10:15:30Z"}, and read
 * from that or from the numbers and arrays that Spring's serializer writes; fields that a class
 * does not have are passed over, so that messages may grow.
 *
 * <pre>{@code
 * Producer<String, Order> producer = barnabas.producer(Serializer.string(), Json.writer());
 * Consumer<String, Order> consumer =
 *     barnabas.consumer("billing", Deserializer.string(), Json.reader(Order.class));
 * }</pre>
 */
public final class Json {

  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .addModules(new Jdk8Module(), new JavaTimeModule(), timesAsText())
          .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  private Json() {}

  private static SimpleModule timesAsText() {
    SimpleModule times = new SimpleModule("times-as-text");
    Stream.of(
            Instant.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetDateTime.class,
            OffsetTime.class,
            ZonedDateTime.class,
            YearMonth.class,
            Duration.class)
        .forEach(type -> times.addSerializer(type, ToStringSerializer.instance));
    return times;
  }

  /** Writes any object. */
  public static <T> Serializer<T> writer() {
    return writer(MAPPER);
  }

  /** Writes any object with your own mapper. */
  public static <T> Serializer<T> writer(ObjectMapper mapper) {
    return value -> {
      try {
        return mapper.writeValueAsBytes(value);
      } catch (JsonProcessingException e) {
        throw new ClientException(
            "%s can't be written as JSON: %s"
                .formatted(value.getClass().getName(), e.getOriginalMessage()),
            e);
      }
    };
  }

  /** Reads objects of a class. */
  public static <T> Deserializer<T> reader(Class<T> type) {
    return reader(MAPPER, type);
  }

  /** Reads objects of a class with your own mapper. */
  public static <T> Deserializer<T> reader(ObjectMapper mapper, Class<T> type) {
    ObjectReader reader = mapper.readerFor(type);
    return bytes -> {
      try {
        return bytes.hasArray()
            ? reader.readValue(
                bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining())
            : reader.readValue(Serializer.buffers().serialize(bytes));
      } catch (IOException e) {
        throw new ClientException(
            "this is not valid JSON for a %s: %s".formatted(type.getSimpleName(), reasonOf(e)), e);
      }
    };
  }

  private static String reasonOf(IOException failure) {
    return failure instanceof JsonProcessingException json
        ? json.getOriginalMessage()
        : String.valueOf(failure.getMessage());
  }
}
