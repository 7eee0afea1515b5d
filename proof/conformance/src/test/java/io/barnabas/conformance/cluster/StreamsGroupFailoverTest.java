package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.streams.WordCounting;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kafka Streams with {@code group.protocol=streams}, standbys and transactions on three nodes. */
@Tag("long")
class StreamsGroupFailoverTest {
  @TempDir private Path folder;

  @Test
  @Timeout(600)
  void eachWordCountsOnceThoughTheCoordinatorAndAnInstanceAreKilled() throws Exception {
    try (ThreeNodes cluster = ThreeNodes.start(folder, WordCounting.BROKER_CONFIGS);
        WordCounting words =
            new WordCounting(
                Stream.of(1, 2, 3)
                    .map(id -> cluster.broker(id).bootstrapServers())
                    .collect(Collectors.joining(",")),
                folder,
                3)) {
      words.start("a", "application.server=127.0.0.1:1");
      words.start("b", "application.server=127.0.0.1:2", "num.stream.threads=2");
      words.write();
      words.awaitAllCounted();
      int coordinator = words.awaitStable(3).coordinator().id();

      words.write();
      cluster.process(coordinator).kill();
      words.write();
      words.awaitAllCounted();
      assertThat(words.awaitStable(3).coordinator().id()).isNotEqualTo(coordinator);

      cluster.restart(coordinator);
      words.write();
      words.kill("b");
      words.write();
      words.awaitAllCounted();
      words.awaitStable(1);
    }
  }
}
