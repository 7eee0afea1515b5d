package io.barnabas.client;

import org.jspecify.annotations.Nullable;

/** Chooses the format of messages: text and bytes go as they are, everything else as JSON. */
final class Formats {

  /** Loads Jackson only when a message needs it. */
  static final Formats DEFAULT = new Formats(null);

  private final @Nullable JsonCodec json;

  Formats(@Nullable JsonCodec json) {
    this.json = json;
  }

  byte[] write(Object value) {
    return switch (value) {
      case byte[] bytes -> bytes;
      case CharSequence text -> Serializer.string().serialize(text.toString());
      default -> json == null ? Json.writer().serialize(value) : json.write(value);
    };
  }

  /** For keys: numbers, ids and the like as text, so that other tools can read them. */
  byte[] writeKey(Object key) {
    return switch (key) {
      case Number number -> Serializer.string().serialize(number.toString());
      case java.util.UUID id -> Serializer.string().serialize(id.toString());
      default -> write(key);
    };
  }

  /** Reads what {@link #writeKey} wrote. A number's text is JSON, and an id's is not. */
  <K> Deserializer<K> keyReader(Class<K> type) {
    return type == java.util.UUID.class
        ? bytes -> type.cast(java.util.UUID.fromString(Deserializer.string().deserialize(bytes)))
        : reader(type);
  }

  <T> Deserializer<T> reader(Class<T> type) {
    if (type == String.class) {
      return bytes -> type.cast(Deserializer.string().deserialize(bytes));
    }
    if (type == byte[].class) {
      return bytes -> type.cast(Deserializer.bytes().deserialize(bytes));
    }
    return json == null ? Json.reader(type) : json.reader(type);
  }
}
