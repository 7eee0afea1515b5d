package io.barnabas.mirror;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.MirrorTopicDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the topics that a link's source has taken over from this cluster.
 *
 * @param theirs the source's topics that are or were mirrors
 */
record FailbackChoice(ClusterImage image, MirrorLink link, List<MirrorTopicDescription> theirs) {
  private static final Logger LOG = LoggerFactory.getLogger(FailbackChoice.class);

  /**
   * Chooses the topics to fail back, omitting topics that have already failed back.
   *
   * @param names empty for all topics that the link selects
   * @throws RefusedException if a named topic cannot fail back, or no topic can
   */
  List<MirrorTopicDescription> of(List<String> names) {
    Map<String, MirrorTopicDescription> byName = new TreeMap<>();
    theirs.stream()
        // A restore changes the cluster id, but not the topic ids.
        .filter(
            it ->
                it.sourceClusterId().equals(image.clusterId())
                    || image.topics().find(it.sourceTopicId()) != null)
        .filter(it -> !names.isEmpty() || link.failsBack(it.name()))
        .forEach(it -> byName.put(it.name(), it));
    if (names.isEmpty() && byName.isEmpty()) {
      throw new RefusedException(
          ErrorCode.POLICY_VIOLATION,
          "The source of %s has no topic that was a mirror of this cluster, and that the link selects."
              .formatted(link.name()));
    }
    List<MirrorTopicDescription> chosen = new ArrayList<>();
    List<RefusedException> skipped = new ArrayList<>();
    for (String name : names.isEmpty() ? byName.keySet() : new TreeSet<>(names)) {
      MirrorTopicDescription their = byName.get(name);
      if (their == null) {
        throw TruncationPlan.refusal(
            name, "the source has no such topic that was a mirror of this cluster");
      }
      String obstacle = obstacle(their);
      if (!obstacle.isEmpty()) {
        skipped.add(TruncationPlan.refusal(name, obstacle));
      } else if (!MirrorTopic.isReadOnly(image, name)) {
        chosen.add(their);
      }
    }
    if (!skipped.isEmpty() && (!names.isEmpty() || skipped.size() == byName.size())) {
      throw skipped.getFirst();
    }
    skipped.forEach(
        it -> LOG.warn("The failback over {} skips a topic. {}", link.name(), it.getMessage()));
    if (names.isEmpty()) {
      theirs.stream().filter(this::followsBack).forEach(chosen::add);
    }
    return chosen;
  }

  /** Whether the topic has the schemas that the source took along from this very cluster. */
  private boolean followsBack(MirrorTopicDescription their) {
    return link.takesAlong(their.name())
        && their.sourceClusterId().equals(image.clusterId())
        && obstacle(their).isEmpty()
        && !MirrorTopic.isReadOnly(image, their.name());
  }

  private String obstacle(MirrorTopicDescription their) {
    if (their.state() == MirrorState.STOPPING || their.state() == MirrorState.SEALING) {
      throw TruncationPlan.tryAgain("The source is still promoting " + their.name());
    }
    if (link.excludes(their.name())) {
      return "the link excludes it";
    }
    TopicImage topic = image.topics().find(their.name());
    MirrorTopic own = MirrorTopic.of(image, their.name()).orElse(null);
    boolean hasFollowed = own != null && own.sourceTopicId().equals(their.id());
    if (own != null && !own.isPromoted()) {
      return hasFollowed && own.link().equals(link.name())
          ? ""
          : "it is a mirror topic of " + own.link();
    }
    if (topic == null || !topic.id().equals(their.sourceTopicId())) {
      return "the topic that the source has copied was deleted here";
    }
    if (their.state() != MirrorState.PROMOTED) {
      return "the source still mirrors it; cut over or fail over there first";
    }
    // A failback raises the revision above the source's, so the later promotion has the higher
    // revision.
    return own != null && hasFollowed && own.revision() > their.revision()
        ? "this cluster has promoted the topic more recently; run the failback on the other cluster"
        : "";
  }
}
