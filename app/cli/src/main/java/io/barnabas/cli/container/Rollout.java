package io.barnabas.cli.container;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/**
 * A StatefulSet and its pods, as Kubernetes describes them.
 *
 * @param pods ordered by ordinal, with a {@code MissingNode} for a pod that does not exist
 */
record Rollout(JsonNode set, List<JsonNode> pods) {
  /**
   * Returns an unready pod with an outdated template, if replacing it endangers no other pod. While
   * any pod is ready, a template that broke one pod is not applied to a second.
   */
  Optional<JsonNode> podToReplace() {
    if (set.at("/status/observedGeneration").asLong() < set.at("/metadata/generation").asLong()) {
      return Optional.empty();
    }
    List<JsonNode> unready = pods.stream().filter(it -> !isReady(it)).toList();
    if (unready.size() == 1) {
      return Optional.of(unready.getFirst()).filter(this::isOutdated);
    }
    if (unready.size() < pods.size() && !unready.stream().allMatch(this::isOutdated)) {
      return Optional.empty();
    }
    // Skip running pods: if several are unready, they may just be waiting for the controller.
    return unready.reversed().stream().filter(it -> isOutdated(it) && !isRunning(it)).findFirst();
  }

  private boolean isOutdated(JsonNode pod) {
    return !isGone(pod)
        && !pod.at("/metadata/labels/controller-revision-hash")
            .equals(set.at("/status/updateRevision"));
  }

  private static boolean isGone(JsonNode pod) {
    return pod.isMissingNode() || pod.path("metadata").has("deletionTimestamp");
  }

  private static boolean isReady(JsonNode pod) {
    return !isGone(pod)
        && pod.at("/status/conditions")
            .valueStream()
            .anyMatch(
                it ->
                    it.path("type").asText().equals("Ready")
                        && it.path("status").asText().equals("True"));
  }

  /** Whether the Barnabas container is running; sidecars are ignored. */
  private static boolean isRunning(JsonNode pod) {
    return pod.at("/status/containerStatuses")
        .valueStream()
        .anyMatch(
            it -> it.path("name").asText().equals("barnabas") && it.path("state").has("running"));
  }
}
