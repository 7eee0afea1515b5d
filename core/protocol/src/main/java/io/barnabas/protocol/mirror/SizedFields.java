package io.barnabas.protocol.mirror;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The buffer that the generated {@code MirrorCodec} writes to, or reads from. */
final class SizedFields {
  private ByteBuffer bytes;
  private long freeElements;

  SizedFields() {
    this(ByteBuffer.allocate(256), 0);
  }

  private SizedFields(ByteBuffer bytes, long maxElements) {
    this.bytes = bytes;
    this.freeElements = maxElements;
  }

  static byte[] encode(Consumer<SizedFields> writer) {
    SizedFields out = new SizedFields();
    writer.accept(out);
    return out.written();
  }

  byte[] written() {
    return Arrays.copyOf(bytes.array(), bytes.position());
  }

  /**
   * @throws RefusedException INVALID_REQUEST, which never quotes the input
   */
  static <T> T decode(ByteBuffer bytes, long maxElements, Function<SizedFields, T> reader) {
    try {
      return reader.apply(new SizedFields(bytes.slice(), maxElements));
    } catch (BufferUnderflowException e) {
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

  int beginWriting() {
    return room(4).putInt(0).position();
  }

  void endWriting(int start) {
    bytes.putInt(start - 4, bytes.position() - start);
  }

  void writeBoolean(boolean value) {
    room(1).put((byte) (value ? 1 : 0));
  }

  void writeInt(int value) {
    room(4).putInt(value);
  }

  void writeLong(long value) {
    room(8).putLong(value);
  }

  void writeUuid(Uuid value) {
    room(20).putInt(16).putLong(value.mostSignificantBits()).putLong(value.leastSignificantBits());
  }

  void writeString(String value) {
    byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
    room(4 + utf8.length).putInt(utf8.length).put(utf8);
  }

  <T> void writeList(List<T> list, Consumer<T> element) {
    writeInt(list.size());
    list.forEach(element);
  }

  <K, V> void writeMap(Map<K, V> map, Consumer<K> key, Consumer<V> value) {
    writeInt(map.size());
    for (Map.Entry<K, V> entry : new TreeMap<>(map).entrySet()) {
      key.accept(entry.getKey());
      value.accept(entry.getValue());
    }
  }

  private int size() {
    int size = bytes.getInt();
    if (size < 0 || size > bytes.remaining()) {
      throw malformed();
    }
    return size;
  }

  private int count() {
    int count = size();
    freeElements -= count;
    if (freeElements < 0) {
      throw malformed();
    }
    return count;
  }

  /** Returns the limit of the enclosing structure. */
  int beginReading() {
    int outer = bytes.limit();
    bytes.limit(size() + bytes.position());
    return outer;
  }

  boolean hasMore() {
    return bytes.hasRemaining();
  }

  <T> T endReading(int outer, T value) {
    bytes.position(bytes.limit()).limit(outer);
    return value;
  }

  boolean readBoolean() {
    return bytes.get() != 0;
  }

  int readInt() {
    return bytes.getInt();
  }

  long readLong() {
    return bytes.getLong();
  }

  Uuid readUuid() {
    return endReading(beginReading(), new Uuid(readLong(), readLong()));
  }

  String readString() {
    byte[] utf8 = new byte[size()];
    bytes.get(utf8);
    return new String(utf8, StandardCharsets.UTF_8);
  }

  <E extends Enum<E>> E readEnum(E[] constants) {
    String name = readString();
    return Stream.of(constants)
        .filter(it -> it.name().equals(name))
        .findAny()
        .orElseThrow(SizedFields::malformed);
  }

  <T> List<T> readList(Supplier<T> element) {
    List<T> list = new ArrayList<>();
    for (int left = count(); left > 0; left--) {
      list.add(element.get());
    }
    return Collections.unmodifiableList(list);
  }

  <K, V> Map<K, V> readMap(Supplier<K> key, Supplier<V> value) {
    Map<K, V> map = new TreeMap<>();
    for (int left = count(); left > 0; left--) {
      map.put(key.get(), value.get());
    }
    return Collections.unmodifiableMap(map);
  }
}
