package io.barnabas.cli.doctor;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.console.cluster.Racks;
import io.barnabas.observability.status.PartitionFaults.Affected;
import java.util.List;

/** Reports partitions whose replicas could be spread over more racks. */
record RackSpread(Cluster cluster) {
  private static final int EXAMPLES = 5;

  List<Finding> findings() {
    List<TopicPartition> misplaced;
    try {
      misplaced = new Racks(cluster).misplaced();
    } catch (ClientException e) {
      return List.of(Finding.warning("The spread over racks was not checked: " + e.getMessage()));
    }
    if (misplaced == null) {
      return List.of();
    }
    var some = misplaced.stream().limit(EXAMPLES).map(String::valueOf).toList();
    return List.of(
        misplaced.isEmpty()
            ? Finding.good("Every partition is spread over the racks.")
            : Finding.warning(
                ClusterFaults.told(
                        "Partitions in too few racks", new Affected(misplaced.size(), some))
                    + " barnabas cluster balance moves them."));
  }
}
