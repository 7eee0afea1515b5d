package io.barnabas.protocol;

import java.util.Collection;
import java.util.Optional;

/** Finds what a misspelt name of a setting was meant to be, by edit distance (Levenshtein). */
public final class NearestName {
  private NearestName() {}

  /** The nearest candidate, if it differs from the name in at most a third of its letters. */
  public static Optional<String> among(Collection<String> candidates, String name) {
    String nearest = "";
    int least = Math.max(1, name.length() / 3) + 1;
    for (String candidate : candidates) {
      if (Math.abs(candidate.length() - name.length()) < least) {
        int distance = distance(candidate, name);
        if (distance < least) {
          least = distance;
          nearest = candidate;
        }
      }
    }
    return nearest.isEmpty() ? Optional.empty() : Optional.of(nearest);
  }

  /** How many letters must be added, taken away, changed or swapped with a neighbour. */
  private static int distance(String left, String right) {
    int[] previous = new int[right.length() + 1];
    int[] beforePrevious = previous;
    for (int j = 0; j <= right.length(); j++) {
      previous[j] = j;
    }
    for (int i = 1; i <= left.length(); i++) {
      int[] current = new int[right.length() + 1];
      current[0] = i;
      for (int j = 1; j <= right.length(); j++) {
        int change = left.charAt(i - 1) == right.charAt(j - 1) ? 0 : 1;
        int step = Math.min(current[j - 1], previous[j]) + 1;
        current[j] = Math.min(step, previous[j - 1] + change);
        if (i > 1
            && j > 1
            && left.charAt(i - 1) == right.charAt(j - 2)
            && left.charAt(i - 2) == right.charAt(j - 1)) {
          current[j] = Math.min(current[j], beforePrevious[j - 2] + 1);
        }
      }
      beforePrevious = previous;
      previous = current;
    }
    return previous[right.length()];
  }
}
