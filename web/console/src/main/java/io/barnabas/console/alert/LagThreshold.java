package io.barnabas.console.alert;

import io.barnabas.console.group.GroupLag;
import io.barnabas.console.web.BadRequestException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * How far a group may lag.
 *
 * @param group its id; a {@code *} at its end stands for any rest
 * @param maxLag messages in all its partitions, 0 for no limit
 * @param maxLagSeconds age of the oldest unread message, 0 for no limit
 */
public record LagThreshold(String group, long maxLag, long maxLagSeconds) {
  public LagThreshold {
    if (group == null || group.isEmpty() || group.length() > GroupCheck.MAX_ID_CHARS) {
      throw new BadRequestException(
          "a threshold names a group in up to " + GroupCheck.MAX_ID_CHARS + " characters");
    }
    if (maxLag < 0 || maxLagSeconds < 0 || (maxLag == 0 && maxLagSeconds == 0)) {
      throw new BadRequestException("a threshold needs maxLag or maxLagSeconds above 0");
    }
  }

  /** Higher for a closer match, negative for none. */
  int match(String id) {
    if (group.equals(id)) {
      return Integer.MAX_VALUE;
    }
    return group.endsWith("*") && id.startsWith(group.substring(0, group.length() - 1))
        ? group.length()
        : -1;
  }

  /** The limit that a group is over, as an alert tells it. */
  Optional<String> exceededBy(GroupLag lag) {
    if (maxLag > 0 && lag.lag() > maxLag) {
      return Optional.of(String.format(Locale.ROOT, "%,d", maxLag));
    }
    return maxLagSeconds > 0 && lag.lagMs() > TimeUnit.SECONDS.toMillis(maxLagSeconds)
        ? Optional.of(maxLagSeconds + " s")
        : Optional.empty();
  }
}
