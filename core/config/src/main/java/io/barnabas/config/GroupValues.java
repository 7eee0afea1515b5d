package io.barnabas.config;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The effective settings of one group: its overrides, clamped to the broker's bounds, or else the
 * broker's defaults. For {@code share.x}, the default is {@code group.share.x} and the bounds are
 * {@code group.share.min.x} and {@code group.share.max.x}.
 */
public final class GroupValues {
  /** The group types whose membership protocol consists only of heartbeats. */
  static final List<String> TYPES = List.of("consumer", "share", "streams");

  private final ConfigValues broker;
  private final Map<String, String> own;

  GroupValues(ConfigValues broker, Map<String, String> own) {
    this.broker = broker;
    this.own = own;
  }

  public int intOf(String name) {
    return Math.clamp((Integer) valueOf(name), min(name), max(name));
  }

  public long longOf(String name) {
    return (Long) valueOf(name);
  }

  public List<String> listOf(String name) {
    return ((List<?>) valueOf(name)).stream().map(String::valueOf).toList();
  }

  /**
   * Falls back to the broker's default if a stored override is invalid here, so that the group
   * keeps working.
   */
  private Object valueOf(String name) {
    String text = own.get(name);
    ConfigKey key = ConfigTable.GROUP.find(name);
    return text != null && key != null && key.allows(text)
        ? key.parse(text)
        : Objects.requireNonNull(broker.find(GroupOverrides.brokerName(name)), name);
  }

  int min(String name) {
    return bound(name, ".min.", Integer.MIN_VALUE);
  }

  int max(String name) {
    return bound(name, ".max.", Integer.MAX_VALUE);
  }

  private int bound(String name, String side, int none) {
    int dot = name.indexOf('.');
    String rest =
        name.substring(name.startsWith("num.", dot + 1) ? dot + ".num.".length() : dot + 1);
    return broker.find("group." + name.substring(0, dot) + side + rest) instanceof Integer bound
        ? bound
        : none;
  }
}
