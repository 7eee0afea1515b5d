package io.barnabas.cli;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks which options go together. A failed check throws {@link UsageException}. */
public final class OptionChecks {
  private OptionChecks() {}

  public static void require(boolean isRight, String message) {
    refuse(!isRight, message);
  }

  public static void refuse(boolean isWrong, String message) {
    if (isWrong) {
      throw new UsageException(message);
    }
  }

  /** Rejects an option that the chosen action does not accept. */
  public static <A> void allow(boolean isGiven, String option, A action, Set<A> allowed) {
    refuse(isGiven && !allowed.contains(action), option + " does not go with " + action);
  }

  /** Counts the options that are present. */
  public static long count(Boolean... areGiven) {
    return Stream.of(areGiven).filter(it -> it).count();
  }

  /** Returns the chosen action, and throws unless exactly one was given. */
  public static <A> A oneOf(Map<A, Boolean> areGiven, String message) {
    List<A> given = areGiven.keySet().stream().filter(areGiven::get).toList();
    require(given.size() == 1, message);
    return given.getFirst();
  }
}
