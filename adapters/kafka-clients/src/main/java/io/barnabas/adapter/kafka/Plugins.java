package io.barnabas.adapter.kafka;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the classes that an application names in its settings, as Kafka's clients do, and closes
 * them.
 */
final class Plugins implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Plugins.class);
  static final String INTERCEPTORS = "interceptor.classes";
  static final String PARTITIONER = "partitioner.class";

  static final String ASSIGNORS = "partition.assignment.strategy";

  /** These are served here, and kept from the library. */
  static final Set<String> SETTINGS =
      Set.of(INTERCEPTORS, PARTITIONER, ASSIGNORS, "config.providers");

  private final Map<String, ?> configs;
  private final Queue<AutoCloseable> open = new ConcurrentLinkedQueue<>();

  Plugins(Map<String, ?> configs) {
    this.configs = configs;
  }

  /** Closes something else along with the plugins. */
  <T extends AutoCloseable> T own(T resource) {
    open.add(resource);
    return resource;
  }

  /** The one that is given, else the one that a setting names. */
  <T extends AutoCloseable> T one(@Nullable T given, String setting, Class<? super T> type) {
    if (given != null) {
      open.add(given);
      return given;
    }
    return this.<T>all(setting, type).stream()
        .findFirst()
        .orElseThrow(() -> new ConfigException(setting + " is missing"));
  }

  /** All that a setting names, by their names or as classes. */
  @SuppressWarnings("unchecked") // the settings say what keys and values are
  <T extends AutoCloseable> List<T> all(String setting, Class<? super T> type) {
    Stream<?> named =
        switch (configs.get(setting)) {
          case null -> Stream.empty();
          case String names -> Arrays.stream(names.split(",")).filter(name -> !name.isBlank());
          case Collection<?> several -> several.stream();
          case Object one -> Stream.of(one);
        };
    return named
        .map(one -> own((T) (type.isInstance(one) ? one : make(setting, one, type))))
        .toList();
  }

  Object make(String setting, Object name, Class<?> type) {
    Object made =
        Utils.newInstance((Class<?>) ConfigDef.parseType(setting, name, ConfigDef.Type.CLASS));
    if (!type.isInstance(made)) {
      throw new ConfigException(setting, name, "it has to implement " + type.getName());
    }
    try {
      configure(made, setting);
    } catch (RuntimeException e) {
      Utils.maybeCloseQuietly(made, made.getClass().getName());
      throw e;
    }
    return made;
  }

  private void configure(Object made, String setting) {
    switch (made) {
      case Serializer<?> one -> one.configure(configs, setting.startsWith("key"));
      case Deserializer<?> one -> one.configure(configs, setting.startsWith("key"));
      case Configurable one -> one.configure(configs);
      default -> {}
    }
  }

  /** Passes a value through interceptors. One that throws is passed over, as Kafka promises. */
  static <I, V> V through(List<I> interceptors, V value, BiFunction<I, V, V> call) {
    V seen = value;
    for (I interceptor : interceptors) {
      try {
        seen = call.apply(interceptor, seen);
      } catch (RuntimeException e) {
        log.warn("The interceptor {} has failed", interceptor.getClass().getName(), e);
      }
    }
    return seen;
  }

  /** Tells all interceptors something. */
  static <I> void tell(List<I> interceptors, Consumer<I> call) {
    through(
        interceptors,
        call,
        (one, ignored) -> {
          call.accept(one);
          return call;
        });
  }

  @Override
  public void close() {
    for (AutoCloseable one = open.poll(); one != null; one = open.poll()) {
      Utils.closeQuietly(one, one.getClass().getName());
    }
  }
}
