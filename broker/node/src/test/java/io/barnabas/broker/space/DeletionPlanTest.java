package io.barnabas.broker.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.space.DeletionPlan.Log;
import io.barnabas.broker.space.DeletionPlan.Piece;
import io.barnabas.log.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeletionPlanTest {
  /** Each segment has one record and one byte. */
  private static Log log(String topic, int segments, long offloadable) {
    return new Log(
        new TopicPartition(topic, 0),
        IntStream.rangeClosed(1, segments).mapToObj(end -> new Piece(end, 1)).toList(),
        offloadable,
        offloadable > 0);
  }

  @ParameterizedTest
  @CsvSource({
    "1, tiered:1",
    "3, tiered:2 read:1",
    "7, tiered:2 read:3 large:2",
    "11, tiered:2 read:3 large:6",
    "99, tiered:2 read:3 large:9 small:3"
  })
  void whatLosesLeastGoesFirstAndThenTheLargestTopic(long excessBytes, String expected) {
    List<Log> logs =
        List.of(log("small", 3, 0), log("large", 10, 0), log("read", 4, 0), log("tiered", 20, 2));

    var cuts =
        DeletionPlan.of(
            logs, it -> Map.of("read", 3L).getOrDefault(it.topic(), -1L), excessBytes, 2);

    assertThat(
            cuts.entrySet().stream()
                .map(it -> it.getKey().topic() + ":" + it.getValue().endOffset())
                .collect(Collectors.joining(" ")))
        .isEqualTo(expected);
  }
}
