package io.barnabas.client.group;

import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/**
 * Says what a member wants to read.
 *
 * <pre>{@code
 * consumer.subscribe(new Subscription.Matching("orders-.*"));
 * }</pre>
 */
public sealed interface Subscription {
  /** These topics. */
  record Topics(Set<String> names) implements Subscription {
    public Topics {
      names = Set.copyOf(names);
    }
  }

  /**
   * All topics whose names match, those created later too. In the consumer protocol brokers match
   * (RE2, KIP-848), in the classic one the client does; the brokers' own topics are left out.
   */
  record Matching(String regex) implements Subscription {
    /** Keeps those of the pattern's flags that matter for a topic's name. */
    public static Matching of(Pattern pattern) {
      IntPredicate has = flag -> (pattern.flags() & flag) != 0;
      return new Matching(
          (has.test(Pattern.CASE_INSENSITIVE) ? "(?i)" : "")
              + (has.test(Pattern.COMMENTS) ? "(?x)" : "")
              + (has.test(Pattern.LITERAL) ? Pattern.quote(pattern.pattern()) : pattern.pattern()));
    }
  }
}
