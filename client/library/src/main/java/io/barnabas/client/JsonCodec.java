package io.barnabas.client;

import com.fasterxml.jackson.databind.ObjectMapper;

/**
 * Writes and reads the JSON of {@link Barnabas#send} and {@link Barnabas#consume}. Implement it for
 * a library other than Jackson 2. Implementations must be thread-safe.
 *
 * <pre>{@code
 * JsonCodec codec = JsonCodec.of(new com.fasterxml.jackson.databind.ObjectMapper());
 * Barnabas own = Barnabas.connect(ClientProperties.of("bootstrap.servers", "kafka1:9092"), codec);
 * }</pre>
 */
public interface JsonCodec {
  byte[] write(Object value);

  <T> Deserializer<T> reader(Class<T> type);

  /** Returns a codec that uses your own mapper, without modifying it. */
  static JsonCodec of(ObjectMapper mapper) {
    return new JsonCodec() {
      @Override
      public byte[] write(Object value) {
        return Json.writer(mapper).serialize(value);
      }

      @Override
      public <T> Deserializer<T> reader(Class<T> type) {
        return Json.reader(mapper, type);
      }
    };
  }
}
