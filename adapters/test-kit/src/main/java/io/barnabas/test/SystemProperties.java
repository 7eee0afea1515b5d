package io.barnabas.test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sets system properties until closed. If several instances are open, the newest wins. */
final class SystemProperties implements AutoCloseable {
  private static final List<SystemProperties> OPEN = new ArrayList<>();
  private static final Map<String, @Nullable String> ORIGINALS = new HashMap<>();

  private final Map<String, String> values;

  /**
   * Non-null while the properties are provisional: set for a context whose first test has not
   * started.
   */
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

  /**
   * Sets provisional properties for a context that is loading. The context's first test takes them
   * over and later restores the old values.
   */
  static SystemProperties untilFirstTest(Map<String, String> values) {
    synchronized (OPEN) {
      SystemProperties properties = new SystemProperties(values);
      properties.loadingThread = Thread.currentThread();
      return properties;
    }
  }

  /**
   * Closes this thread's provisional properties, which remain if a context was loaded but all its
   * tests were skipped.
   */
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

  /** Instances may close in any order, because tests can run in parallel. */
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
