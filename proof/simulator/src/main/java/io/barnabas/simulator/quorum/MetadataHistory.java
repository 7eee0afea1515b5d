package io.barnabas.simulator.quorum;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.simulator.Violation;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Knows what all controllers have seen, and finds what can't be true of one log. */
public final class MetadataHistory {
  private final Map<Integer, Integer> leaderByEpoch = new HashMap<>();
  private final Map<Long, Integer> imageByOffset = new HashMap<>();
  private final Set<String> acknowledged = new TreeSet<>();

  /** A controller decides commands under an epoch. */
  public void onLeading(int epoch, int node) {
    Integer other = leaderByEpoch.putIfAbsent(epoch, node);
    if (other != null && other != node) {
      throw new Violation("Nodes %d and %d both lead in epoch %d".formatted(other, node, epoch));
    }
  }

  /** What is committed up to an offset is the same for everybody, and for ever. */
  public void onImage(int node, ClusterImage image) {
    int hash = image.hashCode();
    Integer other = imageByOffset.putIfAbsent(image.offset(), hash);
    if (other != null && other != hash) {
      throw new Violation(
          "Node %d has other metadata at offset %d than others".formatted(node, image.offset()));
    }
  }

  public void onAcknowledged(String topic) {
    acknowledged.add(topic);
  }

  int acknowledged() {
    return acknowledged.size();
  }

  public int epochs() {
    return leaderByEpoch.size();
  }

  /** Whether a controller knows all that was promised. */
  public boolean isIn(ClusterImage image) {
    return acknowledged.stream().allMatch(topic -> image.topics().find(topic) != null);
  }

  public void onDeleted(String topic) {
    acknowledged.remove(topic);
  }
}
