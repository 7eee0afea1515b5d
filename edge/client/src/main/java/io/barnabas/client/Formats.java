package io.barnabas.client;

/** Chooses the format of messages: text and bytes go as they are, everything else as JSON. */
final class Formats {

  private Formats() {}

  static byte[] write(Object value) {
    return switch (value) {
      case byte[] bytes -> bytes;
      case CharSequence text -> Serializer.string().serialize(text.toString());
      default -> Json.writer().serialize(value);
    };
  }

  /** For keys: numbers, ids and the like as text, so that other tools can read them. */
  static byte[] writeKey(Object key) {
    return switch (key) {
      case Number number -> Serializer.string().serialize(number.toString());
      case java.util.UUID id -> Serializer.string().serialize(id.toString());
      default -> write(key);
    };
  }

  static <T> Deserializer<T> reader(Class<T> type) {
    if (type == String.class) {
      return bytes -> type.cast(Deserializer.string().deserialize(bytes));
    }
    if (type == byte[].class) {
      return bytes -> type.cast(Deserializer.bytes().deserialize(bytes));
    }
    return Json.reader(type);
  }
}
