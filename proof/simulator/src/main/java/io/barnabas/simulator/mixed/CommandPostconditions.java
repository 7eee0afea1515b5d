package io.barnabas.simulator.mixed;

import io.barnabas.simulator.Violation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The results that commands have reported, which must hold for the rest of the run. */
final class CommandPostconditions {
  private static final int MAX_PAUSE_MS = 200;

  private final Scene scene;
  private final Map<String, Supplier<Optional<String>>> complaints = new LinkedHashMap<>();

  CommandPostconditions(Scene scene) {
    this.scene = scene;
  }

  /** Registers a check that runs once the clusters have recovered. The check may send requests. */
  void keep(String name, Supplier<Optional<String>> complaint) {
    complaints.put(name, complaint);
  }

  /** Runs a check repeatedly from now on. The check must not advance virtual time. */
  void keepAlways(String name, Supplier<Optional<String>> complaint) {
    complaint
        .get()
        .ifPresent(
            it -> {
              throw new Violation(broken(name, it));
            });
    scene.later(MAX_PAUSE_MS, () -> keepAlways(name, complaint));
  }

  void requireKept() {
    complaints.forEach(
        (name, complaint) -> scene.resolve(() -> complaint.get().map(it -> broken(name, it))));
  }

  private static String broken(String name, String complaint) {
    return "The promise '%s' is broken: %s".formatted(name, complaint);
  }
}
