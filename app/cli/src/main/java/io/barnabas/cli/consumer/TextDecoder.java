package io.barnabas.cli.consumer;

import io.barnabas.cli.UsageException;
import io.barnabas.client.Serializer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/** Turns bytes into what is printed, by the name of one of Kafka's deserializers. */
interface TextDecoder {
  TextDecoder BYTES = Serializer.buffers()::serialize;

  /**
   * The decoder that does what the class does.
   *
   * @throws UsageException if it is not built in
   */
  static TextDecoder ofDeserializer(String className) {
    return switch (className.substring(className.lastIndexOf('.') + 1)) {
      case "StringDeserializer", "ByteArrayDeserializer", "BytesDeserializer", "UUIDDeserializer" ->
          BYTES;
      case "ShortDeserializer" -> number("SHORT", Short.BYTES, ByteBuffer::getShort);
      case "IntegerDeserializer" -> number("INTEGER", Integer.BYTES, ByteBuffer::getInt);
      case "LongDeserializer" -> number("LONG", Long.BYTES, ByteBuffer::getLong);
      case "FloatDeserializer" -> number("FLOAT", Float.BYTES, ByteBuffer::getFloat);
      case "DoubleDeserializer" -> number("DOUBLE", Double.BYTES, ByteBuffer::getDouble);
      default ->
          throw mayExist(className)
              ? ConsoleConsumerCommand.notBuiltIn(className)
              : new UsageException(
                  className + " can't be loaded: correct its name, or put its jar into CLASSPATH");
    };
  }

  /** Without the class, Kafka's program would print the raw bytes and end with success. */
  private static boolean mayExist(String className) {
    return className.startsWith("org.apache.kafka.common.")
        ? className.matches(".*\\.serialization\\.(Boolean|ByteBuffer|List|Void)Deserializer")
        : className.startsWith("org.apache.kafka.")
            || ClassLoader.getSystemResource(className.replace('.', '/') + ".class") != null;
  }

  /**
   * What to print.
   *
   * @throws IllegalArgumentException if there are not as many bytes as the type has
   */
  byte[] decode(ByteBuffer bytes);

  private static TextDecoder number(String type, int size, Function<ByteBuffer, Number> reader) {
    return bytes -> {
      if (bytes.remaining() != size) {
        throw new IllegalArgumentException(
            bytes.remaining() + " bytes are not a value of type " + type);
      }
      return reader.apply(bytes.duplicate()).toString().getBytes(StandardCharsets.US_ASCII);
    };
  }
}
