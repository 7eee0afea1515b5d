package io.barnabas.metadata.policy;

import io.barnabas.metadata.image.ConfigResource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A change that is valid, and that a policy may still refuse. */
public sealed interface Proposal {
  /**
   * A new topic.
   *
   * @param assigned the replicas of each partition if the client chose them, else empty
   */
  record Topic(
      String name,
      int partitions,
      int replicas,
      List<List<Integer>> assigned,
      Map<String, String> configs)
      implements Proposal {}

  /**
   * A config change for a resource.
   *
   * @param values the changed configs; a null value means deletion
   */
  record Configs(ConfigResource resource, Map<String, @Nullable String> values)
      implements Proposal {}
}
