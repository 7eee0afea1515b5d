package io.barnabas.zookeeper.layout;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;

/** Spells the names of users, clients and brokers as parts of paths below {@code /config}. */
final class EntityName {
  private static final String DEFAULT = "<default>";

  private EntityName() {}

  /** The empty name stands for all who have no configs of their own. */
  static String encode(String name) {
    return name.isEmpty()
        ? DEFAULT
        : URLEncoder.encode(name, UTF_8).replace("*", "%2A").replace("+", "%20");
  }

  static String decode(String part) {
    try {
      return part.equals(DEFAULT) ? "" : URLDecoder.decode(part, UTF_8);
    } catch (IllegalArgumentException e) {
      return part; // Kafka before 1.0 did not encode client ids.
    }
  }
}
