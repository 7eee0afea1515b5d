package io.barnabas.coordinator.group.regex;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.ExpressionSize;
import io.barnabas.protocol.RefusedException;

/** A regular expression that whole topic names are matched with. Immutable. */
record TopicRegex(String text, Pattern pattern) {
  /** Instructions; enough for a few names written out, and matched in microseconds. */
  static final long MAX_SIZE = 5_000;

  /**
   * Reads an expression.
   *
   * @throws RefusedException INVALID_REGULAR_EXPRESSION when it is none, or too large
   */
  static TopicRegex compile(String text) {
    if (ExpressionSize.estimate(text) > MAX_SIZE) {
      throw invalid(text, "it is too large when its repetitions are written out");
    }
    try {
      return new TopicRegex(text, Pattern.compile(text));
    } catch (PatternSyntaxException e) {
      throw invalid(text, e.getDescription());
    }
  }

  private static RefusedException invalid(String text, String why) {
    String shown = text.length() <= 200 ? text : text.substring(0, 200) + "...";
    return new RefusedException(
        ErrorCode.INVALID_REGULAR_EXPRESSION,
        "SubscribedTopicRegex `" + shown + "` is not a valid regular expression: " + why + ".");
  }

  boolean matches(String topic) {
    return pattern.matches(topic);
  }

  /** What a match costs at most, in steps. */
  long costOf(String topic) {
    return (long) pattern.programSize() * (topic.length() + 1);
  }
}
