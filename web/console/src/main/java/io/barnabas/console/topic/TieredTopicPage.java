package io.barnabas.console.topic;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.console.cluster.PartitionState;
import io.barnabas.observability.status.RemoteStatus;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The page of a tiered topic.
 *
 * @param remoteBytes each partition's size in remote storage; -1 if its leader does not report it
 */
public record TieredTopicPage(
    TopicRow topic,
    List<PartitionState> partitions,
    List<TopicPage.Setting> settings,
    List<Long> remoteBytes) {
  public static boolean isTiered(TopicPage page) {
    return page.settings().stream()
        .anyMatch(
            it -> it.name().equals("remote.storage.enable") && Boolean.parseBoolean(it.value()));
  }

  public static TieredTopicPage of(Cluster client, TopicPage page) {
    String name = page.topic().name();
    List<Integer> all = page.partitions().stream().map(PartitionState::partition).toList();
    var wanted =
        List.of(new DescribeLogDirsRequest.DescribableLogDirTopic().topic(name).partitions(all));
    Map<String, Long> sizes = new HashMap<>();
    for (int leader :
        page.partitions().stream()
            .filter(it -> it.bytes() >= 0)
            .map(PartitionState::leader)
            .distinct()
            .toList()) {
      try {
        RemoteStatus.ask(client, leader, wanted).ifPresent(it -> sizes.putAll(it.sizeBytes()));
      } catch (ClientException _) {
        // The sizes of this leader's partitions are shown as unknown.
      }
    }
    return new TieredTopicPage(
        page.topic(),
        page.partitions(),
        page.settings(),
        all.stream().map(it -> sizes.getOrDefault(name + "-" + it, -1L)).toList());
  }
}
