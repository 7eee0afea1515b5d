package io.barnabas.console.topic;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.PartitionState;
import io.barnabas.console.cluster.Racks;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import io.barnabas.metadata.placement.RackGoal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A partition with a fault that the overview or an alert reports. */
public record FaultyPartition(String topic, @JsonUnwrapped PartitionState state) {
  /**
   * Lists the partitions with the request's {@code fault}.
   *
   * @param down brokers that are down but may still be in the metadata, which is stale without a
   *     quorum
   */
  public static Paging.Page<FaultyPartition> page(
      Cluster client, ClusterState cluster, List<Integer> down, Request request) {
    Stream<FaultyPartition> all =
        cluster.topics().values().stream()
            .flatMap(
                topic ->
                    topic.partitions().stream()
                        .map(it -> new FaultyPartition(topic.name(), without(down, it))));
    Stream<FaultyPartition> found =
        switch (request.text("fault")) {
          case "WITHOUT_LEADER" -> all.filter(it -> it.state.leader() < 0);
          case "UNDER_REPLICATED" ->
              all.filter(it -> it.state.leader() >= 0 && it.state.isUnderReplicated());
          case "UNDER_MIN_ISR" -> underMinIsr(client, all);
          case "TOO_FEW_RACKS" -> {
            RackGoal goal = new Racks(client).goal();
            yield all.filter(it -> goal.lacking(it.state.replicas()) > 0);
          }
          default ->
              throw new BadRequestException(
                  "the parameter fault must be WITHOUT_LEADER, UNDER_MIN_ISR, UNDER_REPLICATED or TOO_FEW_RACKS");
        };
    return new Paging(request).page(found, it -> it.topic + "-" + it.state.partition(), Map.of());
  }

  private static PartitionState without(List<Integer> down, PartitionState it) {
    return down.isEmpty()
        ? it
        : new PartitionState(
            it.partition(),
            down.contains(it.leader()) ? -1 : it.leader(),
            it.replicas(),
            it.inSync().stream().filter(id -> !down.contains(id)).toList(),
            it.start(),
            it.end(),
            it.bytes());
  }

  private static Stream<FaultyPartition> underMinIsr(Cluster client, Stream<FaultyPartition> all) {
    List<FaultyPartition> lacking =
        all.filter(it -> it.state.leader() >= 0 && it.state.isUnderReplicated()).toList();
    Map<String, Integer> minIsr =
        new ConfigAdmin(client)
            .minIsrByTopic(lacking.stream().map(FaultyPartition::topic).distinct().toList());
    return lacking.stream()
        .filter(it -> it.state.inSync().size() < minIsr.getOrDefault(it.topic, 1));
  }
}
