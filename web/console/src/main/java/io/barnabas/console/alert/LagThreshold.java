package io.barnabas.console.alert;

import io.barnabas.console.web.BadRequestException;
import io.barnabas.observability.group.GroupLag;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * How far a group may lag.
 *
 * @param group the group id; a trailing {@code *} matches any suffix
 * @param maxLag the total lag in messages, 0 for no limit
 * @param maxLagSeconds the age of the oldest unread message, 0 for no limit
 */
public record LagThreshold(String group, long maxLag, long maxLagSeconds) {
  public LagThreshold {
    if (group == null || group.isEmpty() || group.length() > GroupCheck.MAX_ID_CHARS) {
      throw new BadRequestException(
          "a threshold needs a group id of at most " + GroupCheck.MAX_ID_CHARS + " characters");
    }
    if (maxLag < 0 || maxLagSeconds < 0 || (maxLag == 0 && maxLagSeconds == 0)) {
      throw new BadRequestException("a threshold needs maxLag or maxLagSeconds above 0");
    }
  }

  /**
   * Scores how specifically this threshold matches a group id. Higher is more specific; negative
   * means no match.
   */
  int match(String id) {
    if (group.equals(id)) {
      return Integer.MAX_VALUE;
    }
    return group.endsWith("*") && id.startsWith(group.substring(0, group.length() - 1))
        ? group.length()
        : -1;
  }

  /** The limit that the group exceeds, formatted for an alert. */
  Optional<String> exceededBy(GroupLag lag) {
    if (maxLag > 0 && lag.lag() > maxLag) {
      return Optional.of(String.format(Locale.ROOT, "%,d", maxLag));
    }
    return maxLagSeconds > 0 && lag.lagMs() > TimeUnit.SECONDS.toMillis(maxLagSeconds)
        ? Optional.of(maxLagSeconds + " s")
        : Optional.empty();
  }
}
