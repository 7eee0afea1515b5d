package io.barnabas.conformance.mixed;

import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.share.ShareLoad;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Partition leaders and share coordinators interoperate between Kafka and Barnabas. */
@Tag("long")
@Timeout(900)
class MixedShareGroupsTest {
  @Test
  void aShareGroupGoesOnWhileAKafkaNodeIsReplaced(@TempDir Path folder) throws Exception {
    String both = MixedCluster.BOTH;
    try (MixedCluster cluster = new MixedCluster(folder, both, both, both).withFixedVoters()) {
      cluster.set("share.coordinator.state.topic.num.partitions", "3");
      cluster.begin(1, KafkaServer.V4_4.make());
      cluster.begin(2, MixedCluster.BARNABAS);
      cluster.begin(3, MixedCluster.BARNABAS);
      cluster.awaitWhole();
      try (ShareLoad load = new ShareLoad(cluster.admin(), cluster.bootstrapServers())) {
        load.awaitProgress();
        cluster.kill(2);
        load.awaitProgress();
        cluster.start(2, MixedCluster.BARNABAS);
        cluster.awaitWhole();
        cluster.replace(1, MixedCluster.BARNABAS);
        load.awaitProgress();
        load.assertPromisesKept();
      }
    }
  }
}
