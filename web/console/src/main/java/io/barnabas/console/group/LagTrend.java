package io.barnabas.console.group;

/** The recent trend of a group's lag, ordered from harmless to urgent. */
public enum LagTrend {
  /** There is no lag, or the group keeps up with it. */
  STEADY,
  /** A partition has unread messages, no consumer, and no commits. */
  STOPPED,
  /** The group commits, but more slowly than producers write. */
  GROWING,
  /** The group has read everything before an open transaction. */
  WAITING,
  /** A partition has unread messages and a consumer, but no commits. */
  STALLED
}
