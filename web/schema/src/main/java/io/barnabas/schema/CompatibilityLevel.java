package io.barnabas.schema;

import java.util.ArrayList;
import java.util.List;

/** Which schemas a subject accepts as its next version. */
public enum CompatibilityLevel {
  NONE(false, false, false),
  BACKWARD(true, false, false),
  BACKWARD_TRANSITIVE(true, false, true),
  FORWARD(false, true, false),
  FORWARD_TRANSITIVE(false, true, true),
  FULL(true, true, false),
  FULL_TRANSITIVE(true, true, true);

  private final boolean backward;
  private final boolean forward;
  private final boolean transitive;

  CompatibilityLevel(boolean backward, boolean forward, boolean transitive) {
    this.backward = backward;
    this.forward = forward;
    this.transitive = transitive;
  }

  /** Whether all earlier versions count, not only the latest. */
  public boolean isTransitive() {
    return transitive;
  }

  /**
   * The candidate's violations against the newest incompatible version; empty if it is compatible.
   */
  public List<String> violations(ParsedSchema candidate, List<ParsedSchema> earlierNewestFirst) {
    int count = transitive ? earlierNewestFirst.size() : Math.min(1, earlierNewestFirst.size());
    List<String> violations = new ArrayList<>();
    for (int age = 0; age < count && violations.isEmpty(); age++) {
      ParsedSchema earlier = earlierNewestFirst.get(age);
      String old = age == 0 ? "the old schema" : "the old schema (" + age + " before the latest)";
      if (backward) {
        candidate
            .whyCannotRead(earlier)
            .forEach(
                why -> violations.add("The new schema cannot read data of " + old + ". " + why));
      }
      if (forward) {
        earlier
            .whyCannotRead(candidate)
            .forEach(
                why ->
                    violations.add(
                        "Data of the new schema cannot be read with " + old + ". " + why));
      }
    }
    return List.copyOf(violations);
  }
}
