package io.barnabas.protocol.mirror;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Encodes this package's records: a size, then the components in order. Readers skip components
 * that a later release appends. Enums go by name.
 */
final class RecordCodec {
  private final Map<Class<?>, RecordComponent[]> components = new HashMap<>();
  private ByteBuffer bytes;
  private long freeElements;

  private RecordCodec(ByteBuffer bytes, long maxElements) {
    this.bytes = bytes;
    this.freeElements = maxElements;
  }

  static byte[] encode(Object value) {
    var codec = new RecordCodec(ByteBuffer.allocate(256), 0);
    codec.write(value);
    return Arrays.copyOf(codec.bytes.array(), codec.bytes.position());
  }

  /**
   * @throws RefusedException INVALID_REQUEST, which never quotes the input
   */
  static <T> T decode(ByteBuffer bytes, Class<T> type, long maxElements) {
    try {
      return type.cast(new RecordCodec(bytes.slice(), maxElements).read(type));
    } catch (ReflectiveOperationException | BufferUnderflowException | IllegalArgumentException e) {
      throw malformed();
    }
  }

  static RefusedException malformed() {
    return new RefusedException(
        ErrorCode.INVALID_REQUEST,
        "The mirroring message is malformed, too large, or of a later release.");
  }

  private ByteBuffer room(int count) {
    if (bytes.remaining() < count) {
      bytes = ByteBuffer.allocate(2 * bytes.capacity() + count).put(bytes.flip());
    }
    return bytes;
  }

  private void write(Object value) {
    switch (value) {
      case Boolean flag -> room(1).put((byte) (flag ? 1 : 0));
      case Integer number -> room(4).putInt(number);
      case Long number -> room(8).putLong(number);
      case Enum<?> constant -> write(constant.name());
      case String text -> {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        room(4 + utf8.length).putInt(utf8.length).put(utf8);
      }
      case List<?> list -> {
        write(list.size());
        list.forEach(this::write);
      }
      case Map<?, ?> map -> {
        write(map.size());
        new TreeMap<>(map)
            .forEach(
                (key, element) -> {
                  write(key);
                  write(element);
                });
      }
      default -> writeRecord(value);
    }
  }

  private void writeRecord(Object value) {
    int start = room(4).putInt(0).position();
    try {
      for (RecordComponent component :
          components.computeIfAbsent(value.getClass(), Class::getRecordComponents)) {
        write(component.getAccessor().invoke(value));
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
    bytes.putInt(start - 4, bytes.position() - start);
  }

  private int size() {
    int size = bytes.getInt();
    if (size < 0 || size > bytes.remaining()) {
      throw malformed();
    }
    return size;
  }

  private Object read(Type type) throws ReflectiveOperationException {
    if (--freeElements < 0) {
      throw malformed();
    }
    if (type instanceof ParameterizedType generic) {
      return readCollection(generic.getActualTypeArguments());
    }
    Class<?> plain = (Class<?>) type;
    if (plain == boolean.class) {
      return bytes.get() != 0;
    } else if (plain == int.class || plain == Integer.class) {
      return bytes.getInt();
    } else if (plain == long.class || plain == Long.class) {
      return bytes.getLong();
    } else if (plain.isRecord()) {
      return readRecord(plain);
    }
    byte[] utf8 = new byte[size()];
    bytes.get(utf8);
    String text = new String(utf8, StandardCharsets.UTF_8);
    return !plain.isEnum()
        ? text
        : Stream.of(plain.getEnumConstants())
            .filter(it -> ((Enum<?>) it).name().equals(text))
            .findAny()
            .orElseThrow(RecordCodec::malformed);
  }

  private Object readCollection(Type[] of) throws ReflectiveOperationException {
    List<Object> list = new ArrayList<>();
    Map<Object, Object> map = new TreeMap<>();
    for (int left = size(); left > 0; left--) {
      if (of.length == 1) {
        list.add(read(of[0]));
      } else {
        map.put(read(of[0]), read(of[1]));
      }
    }
    return of.length == 1 ? Collections.unmodifiableList(list) : Collections.unmodifiableMap(map);
  }

  private Object readRecord(Class<?> type) throws ReflectiveOperationException {
    int outer = bytes.limit();
    int end = size() + bytes.position();
    bytes.limit(end);
    RecordComponent[] parts = components.computeIfAbsent(type, Class::getRecordComponents);
    Class<?>[] types = new Class<?>[parts.length];
    Object[] values = new Object[parts.length];
    for (int i = 0; i < parts.length; i++) {
      types[i] = parts[i].getType();
      values[i] = read(parts[i].getGenericType());
    }
    bytes.limit(outer).position(end);
    return type.getConstructor(types).newInstance(values);
  }
}
