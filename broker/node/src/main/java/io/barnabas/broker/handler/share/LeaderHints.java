package io.barnabas.broker.handler.share;

import io.barnabas.broker.handler.ListenerView;
import io.barnabas.coordinator.share.session.ShareSessions;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Collects, for one response, where the partitions are led that are not led here (KIP-951). */
final class LeaderHints {
  /** Both are -1 where no leader is known. */
  record Leader(int id, int epoch) {}

  private final ListenerView view;
  private final Set<Integer> named = new HashSet<>();

  LeaderHints(ListenerView view) {
    this.view = view;
  }

  Leader leaderOf(ShareSessions.Partition wanted) {
    TopicImage topic = view.image().topics().find(wanted.topicId());
    PartitionImage partition = topic == null ? null : topic.partition(wanted.index());
    if (partition == null || view.leaderOf(partition) < 0) {
      return new Leader(-1, -1);
    }
    named.add(partition.leader());
    return new Leader(partition.leader(), partition.leaderEpoch());
  }

  /** The leaders that have been named. */
  Stream<ListenerView.Node> nodes() {
    return named.isEmpty()
        ? Stream.empty()
        : view.nodes().stream().filter(node -> named.contains(node.broker().id()));
  }
}
