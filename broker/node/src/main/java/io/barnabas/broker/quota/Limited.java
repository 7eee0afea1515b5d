package io.barnabas.broker.quota;

import java.util.ArrayList;
import java.util.List;

/**
 * Parts changes of the cluster into those that a client may make now, and those that are more than
 * its quota.
 *
 * @param throttleTimeMs how long the client is to wait
 */
public record Limited<T>(List<T> allowed, List<T> refused, int throttleTimeMs) {
  static <T> Limited<T> nothing() {
    return new Limited<>(new ArrayList<>(), new ArrayList<>(), 0);
  }

  Limited<T> waiting(int newThrottleTimeMs) {
    return new Limited<>(allowed, refused, newThrottleTimeMs);
  }
}
