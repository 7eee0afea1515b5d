package io.barnabas.metadata.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.metadata.MetadataStoreException;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The text format of one {@link ClusterState} value, with its parser and writer.
 *
 * @param words the number of space-separated words that the value takes as a record field
 * @param fallback the default, which is not stored; null if the value is required
 */
public record StateFormat<T>(
    Function<String, T> reader, Function<T, String> writer, int words, @Nullable T fallback) {

  /** Arbitrary text. It may contain spaces, so it can't be a record field. */
  public static final StateFormat<String> TEXT = of(it -> it);

  public static final StateFormat<String> WORD =
      TEXT.map(it -> URLDecoder.decode(it, UTF_8), it -> URLEncoder.encode(it, UTF_8));
  public static final StateFormat<Integer> INT = of(it -> Integer.valueOf(it.strip()));
  public static final StateFormat<Long> LONG = of(it -> Long.valueOf(it.strip()));
  public static final StateFormat<Boolean> BOOLEAN = flag("true", "false");

  /** Creates a format that writes with {@code toString} and parses with {@code reader}. */
  public static <T> StateFormat<T> of(Function<String, T> reader) {
    return new StateFormat<>(reader, String::valueOf, 1, null);
  }

  public static StateFormat<Boolean> flag(String yes, String no) {
    return TEXT.map(
        it -> require(it.equals(yes) || it.equals(no), it.equals(yes)), it -> it ? yes : no);
  }

  /** Creates a list format whose elements are parsed lazily. */
  public static <T> StateFormat<List<T>> list(
      StateFormat<T> element, String separator, String end) {
    return TEXT.map(
        text -> {
          String[] parts = text.isBlank() ? new String[0] : text.split(separator, 0);
          return new AbstractList<T>() {
            @Override
            public T get(int index) {
              return element.parse(parts[index]);
            }

            @Override
            public int size() {
              return parts.length;
            }
          };
        },
        all -> all.stream().map(element.writer).collect(Collectors.joining(separator, "", end)));
  }

  /**
   * Creates a format that writes a record's components in order, separated by spaces. Trailing
   * defaults are omitted, so a field can be appended without changing existing values.
   */
  public static <T extends Record> StateFormat<T> record(Class<T> type, StateFormat<?>... fields) {
    int words = Stream.of(fields).mapToInt(StateFormat::words).sum();
    var layout = new Layout<>(type, List.of(fields));
    return new StateFormat<>(layout::read, layout::write, words, null);
  }

  public <U> StateFormat<U> map(Function<T, U> read, Function<U, T> write) {
    return new StateFormat<>(reader.andThen(read), write.andThen(writer), words, null);
  }

  public StateFormat<T> orElse(T value) {
    return new StateFormat<>(reader, writer, words, value);
  }

  /** Parses a value. A null text means that no value is stored. */
  T parse(@Nullable String text) {
    if (text == null && fallback != null) {
      return fallback;
    }
    try {
      return reader.apply(require(text != null, String.valueOf(text)));
    } catch (IllegalArgumentException e) {
      throw new MetadataStoreException(
          "The cluster's state has a value that is corrupt or incomplete: " + text, e);
    }
  }

  @Nullable String print(T value) {
    return value.equals(fallback) ? null : writer.apply(value);
  }

  private static <T> T require(boolean holds, T value) {
    if (!holds) {
      throw new IllegalArgumentException();
    }
    return value;
  }

  private static final class Layout<T> {
    private final List<StateFormat<?>> fields;
    private final RecordComponent[] components;
    private final Constructor<T> constructor;

    Layout(Class<T> type, List<StateFormat<?>> fields) {
      components = type.getRecordComponents();
      this.fields = require(fields.size() == components.length, fields);
      Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class[]::new);
      try {
        constructor = type.getDeclaredConstructor(types);
      } catch (NoSuchMethodException e) {
        throw new IllegalStateException(e);
      }
      constructor.setAccessible(true);
      Stream.of(components).forEach(it -> it.getAccessor().setAccessible(true));
    }

    T read(String text) {
      List<String> left = List.of(text.split(" ", -1));
      List<Object> values = new ArrayList<>();
      for (StateFormat<?> field : fields) {
        List<String> own = left.subList(0, Math.min(field.words, left.size()));
        values.add(field.parse(own.isEmpty() ? null : String.join(" ", own)));
        left = left.subList(own.size(), left.size());
      }
      try {
        return constructor.newInstance(require(left.isEmpty(), values).toArray());
      } catch (ReflectiveOperationException e) {
        throw new IllegalArgumentException(e);
      }
    }

    @SuppressWarnings("unchecked") // each field is the format of its component
    String write(T record) {
      List<String> words = new ArrayList<>();
      try {
        for (int i = fields.size() - 1; i >= 0; i--) {
          var field = (StateFormat<Object>) fields.get(i);
          Object value = components[i].getAccessor().invoke(record);
          if (i == 0 || !words.isEmpty() || !value.equals(field.fallback)) {
            words.addFirst(field.writer.apply(value));
          }
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
      return String.join(" ", words);
    }
  }
}
