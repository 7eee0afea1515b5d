package io.barnabas.config;

import java.util.Locale;

/**
 * How Barnabas supports a setting.
 *
 * @param reason why the setting has no effect, or an optional note if it works
 */
public record Support(State state, String reason) {
  /** A setting at its default value is accepted silently in every state. */
  public enum State {
    /** The setting behaves as in Kafka. */
    WORKS,
    /**
     * The setting tunes a mechanism that Barnabas implements differently. It is accepted, with a
     * note in the log.
     */
    NOT_NEEDED,
    /** The setting causes a warning at startup, and an error if it is set dynamically. */
    UNSUPPORTED,
    /** The setting is unsupported and unsafe to ignore, so it also fails startup. */
    REFUSED;

    /** Returns the state's name as written in the config tables. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  static Support parse(String column) {
    String[] parts = column.split(":", 2);
    State state = State.valueOf(parts[0].toUpperCase(Locale.ROOT).replace(' ', '_'));
    return new Support(state, parts.length == 2 ? parts[1].stripLeading() : "");
  }

  @Override
  public String toString() {
    return reason.isEmpty() ? state.label() : state.label() + ": " + reason;
  }
}
