package io.barnabas.console.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ListedOffset;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.console.overview.TrafficHistory;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.primitive.Uuid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests message rates computed from end offsets, at one sample per second. */
class ClusterTrafficTest {
  private static final long SILENT = -1;
  private static final long OFFLINE = -2;

  private final OffsetGrowth growth = new OffsetGrowth();
  private final TrafficHistory history = new TrafficHistory();
  private int second;

  private void sample(Map<String, Long> ends) {
    Map<String, TopicView> topics = new HashMap<>();
    Map<TopicPartition, Outcome<ListedOffset>> offsets = new HashMap<>();
    ends.forEach(
        (name, end) -> {
          PartitionView only =
              new PartitionView(0, end == OFFLINE ? -1 : 2, 0, List.of(2), List.of(2), null, null);
          topics.put(
              name, new TopicView(name, new Uuid(1, 1), false, ErrorCode.NONE, List.of(only)));
          offsets.put(
              new TopicPartition(name, 0),
              end < 0
                  ? new Outcome.Failed<>(new ClientException("no response"))
                  : new Outcome.Answered<>(new ListedOffset(end, -1, 0)));
        });
    growth.add(new ClusterView("c", 1, new TreeMap<>(), topics), offsets);
    second++;
    history.add(growth.last(), null, second * 1_000L, TimeUnit.SECONDS.toNanos(second));
  }

  @Test
  void aRateIsUnknownUntilItIsMeasured() {
    assertThat(history.messagesPerSecond("a")).isEqualTo(TrafficHistory.UNKNOWN);
    sample(Map.of("a", 1_000L));
    assertThat(history.messagesPerSecond("a")).isEqualTo(TrafficHistory.UNKNOWN);
    sample(Map.of("a", 1_010L, "new", 5L));
    assertThat(history.messagesPerSecond("a")).isEqualTo(10);
    assertThat(history.series().messagesIn()).containsExactly(15.0);
    assertThat(history.series().bytesIn()).containsOnlyNulls();
  }

  @Test
  void aSilentLeaderGivesAGapAndNeitherZeroNorABurst() {
    sample(Map.of("a", 0L, "b", 0L));
    sample(Map.of("a", 10L, "b", SILENT));
    assertThat(history.messagesPerSecond("a")).isEqualTo(10);
    assertThat(history.messagesPerSecond("b")).isEqualTo(TrafficHistory.UNKNOWN);
    sample(Map.of("a", 20L, "b", 9_000L));
    sample(Map.of("a", 30L, "b", 9_003L));
    assertThat(history.messagesPerSecond("b")).isEqualTo(3);
    assertThat(history.series().messagesIn()).containsExactly(null, null, 13.0);
  }

  @Test
  void anOfflinePartitionTakesNothing() {
    sample(Map.of("a", 0L, "b", 7L));
    sample(Map.of("a", 10L, "b", OFFLINE));
    assertThat(history.series().messagesIn()).containsExactly(10.0);
  }
}
