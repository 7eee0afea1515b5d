package io.barnabas.metadata.config;

import java.util.Locale;

/**
 * What a setting does here.
 *
 * @param reason why it has no effect; of one that works, a note or nothing
 */
public record Support(State state, String reason) {
  /** A setting at its default value is accepted silently in every state. */
  public enum State {
    /** It means what it means in Kafka. */
    WORKS,
    /** It tunes something that is built differently here. Accepted, and noted in the log. */
    NOT_NEEDED,
    /** A warning at the start, an error at run time. */
    UNSUPPORTED,
    /** Unsupported, and unsafe to ignore: it stops the start too. */
    REFUSED;

    /** As the tables spell it. */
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
