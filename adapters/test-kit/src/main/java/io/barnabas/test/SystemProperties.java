package io.barnabas.test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sets system properties until it is closed. Of several that are open, the latest counts. */
final class SystemProperties implements AutoCloseable {
  private static final List<SystemProperties> OPEN = new ArrayList<>();
  private static final Map<String, @Nullable String> ORIGINALS = new HashMap<>();

  private final Map<String, String> values;

  /** Set while they only await a test. */
  private @Nullable Thread loadingThread;

  SystemProperties(Map<String, String> values) {
    this.values = values;
    synchronized (OPEN) {
      for (String name : values.keySet()) {
        if (!ORIGINALS.containsKey(name)) {
          ORIGINALS.put(name, System.getProperty(name));
        }
      }
      OPEN.removeIf(it -> it.loadingThread != null && it.values.equals(values));
      OPEN.add(this);
      values.forEach(System::setProperty);
    }
  }

  /** For a context that is being loaded. Its first test takes them over, and restores them. */
  static SystemProperties untilFirstTest(Map<String, String> values) {
    synchronized (OPEN) {
      SystemProperties properties = new SystemProperties(values);
      properties.loadingThread = Thread.currentThread();
      return properties;
    }
  }

  /** For a class whose context was loaded, but whose tests were all skipped. */
  static void closeProvisional() {
    synchronized (OPEN) {
      OPEN.stream()
          .filter(it -> Thread.currentThread().equals(it.loadingThread))
          .toList()
          .forEach(SystemProperties::close);
    }
  }

  static boolean isSet(String name) {
    synchronized (OPEN) {
      return ORIGINALS.containsKey(name);
    }
  }

  /** Tests that run in parallel end in any order. */
  @Override
  public void close() {
    synchronized (OPEN) {
      if (OPEN.remove(this)) {
        values.keySet().forEach(SystemProperties::restore);
      }
    }
  }

  private static void restore(String name) {
    String value =
        OPEN.stream()
            .filter(it -> it.values.containsKey(name))
            .map(it -> it.values.get(name))
            .reduce((earlier, later) -> later)
            .orElseGet(() -> ORIGINALS.remove(name));
    if (value == null) {
      System.clearProperty(name);
    } else {
      System.setProperty(name, value);
    }
  }
}
