package io.barnabas.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.record.TimestampType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class JsonTest {
  record Order(Optional<String> giftNote, Instant placedAt) {}

  record Customer(String firstName) {}

  static Stream<Object> times() {
    OffsetDateTime time = OffsetDateTime.parse("2026-12-17T10:15:30.123456789Z");
    return Stream.of(
        time,
        time.toInstant(),
        time.toLocalDate(),
        time.toLocalTime(),
        time.toLocalDateTime(),
        time.toOffsetTime(),
        Year.of(2026),
        YearMonth.of(2026, 1),
        MonthDay.of(2, 29),
        Period.ofDays(3),
        Duration.ofMillis(1500),
        ZoneOffset.ofHours(2),
        Month.MAY);
  }

  private static Object read(byte[] json, Class<?> type) {
    return Json.reader(type).deserialize(ByteBuffer.wrap(json));
  }

  @ParameterizedTest
  @MethodSource("times")
  void times_are_read_from_text_and_from_jacksons_numbers(Object time) throws IOException {
    assertThat(read(Json.writer().serialize(time), time.getClass())).isEqualTo(time);
    assertThat(
            read(
                new ObjectMapper().registerModule(new JavaTimeModule()).writeValueAsBytes(time),
                time.getClass()))
        .isEqualTo(time);
  }

  @Test
  void a_time_keeps_its_zone() {
    ZonedDateTime paris = ZonedDateTime.parse("2026-12-17T10:15+01:00[Europe/Paris]");
    for (Object time : List.of(paris, paris.toOffsetDateTime())) {
      assertThat(read(Json.writer().serialize(time), time.getClass())).isEqualTo(time);
    }
  }

  @Test
  void an_optional_is_its_content() {
    assertThat(Json.writer().serialize(new Order(Optional.of("hi"), Instant.EPOCH)))
        .asString(UTF_8)
        .isEqualTo("{\"giftNote\":\"hi\",\"placedAt\":\"1970-01-01T00:00:00Z\"}");
    assertThat(read("{}".getBytes(UTF_8), Order.class))
        .isEqualTo(new Order(Optional.empty(), null));
  }

  @Test
  void the_users_mapper_writes_messages_and_reads_their_ids() {
    Formats own =
        new Formats(
            JsonCodec.of(
                new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)));
    byte[] json = own.write(new Customer("Ada"));
    assertThat(json).asString(UTF_8).contains("first_name");
    var message =
        new ConsumerRecord<ByteBuffer, ByteBuffer>(
            new TopicPartition("t", 0),
            0,
            0,
            TimestampType.CREATE_TIME,
            null,
            ByteBuffer.wrap(json),
            List.of(),
            0);
    assertThat(
            MessageId.in(
                    own, Handling.inKeyOrder().once(Customer.class, Customer::firstName).once())
                .idOf()
                .apply(message)
                .orElseThrow())
        .asString(UTF_8)
        .isEqualTo("Ada");
  }
}
