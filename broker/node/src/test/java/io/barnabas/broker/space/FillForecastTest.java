package io.barnabas.broker.space;

import static java.lang.Double.POSITIVE_INFINITY;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.space.FillForecast.Result;
import io.barnabas.broker.space.FillForecast.Sample;
import io.barnabas.broker.space.FillForecast.Topic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class FillForecastTest {
  private static final long GB = 1_000_000_000;
  private static final long DAY = 86_400;

  private final FillForecast forecast = new FillForecast();
  private long seconds;
  private double growthLimit = POSITIVE_INFINITY;

  /** Samples a disk of 100 GB until a time, and gives the last forecast. */
  private Optional<Result> until(
      long end, LongFunction<Map<String, Topic>> topics, LongUnaryOperator otherBytes) {
    Optional<Result> result = Optional.empty();
    for (; seconds <= end; seconds += 5) {
      Map<String, Topic> now = topics.apply(seconds);
      long used =
          now.values().stream().mapToLong(Topic::bytes).sum() + otherBytes.applyAsLong(seconds);
      result = forecast.add(new Sample(seconds, 100 * GB - used, now), growthLimit);
    }
    return result;
  }

  private static Topic unlimited(long bytes) {
    return new Topic(bytes, POSITIVE_INFINITY, POSITIVE_INFINITY);
  }

  @Test
  void steadyGrowthIsAnnouncedDaysAheadWithItsCause() {
    Result result =
        until(
                DAY,
                at ->
                    Map.of("chatty", unlimited(20 * GB * at / DAY), "archive", unlimited(20 * GB)),
                _ -> 0)
            .orElseThrow();

    assertThat(result.secondsLeft()).isBetween(3 * DAY - 60, 3 * DAY + 60);
    assertThat(result.fillers()).containsExactly("chatty");
  }

  @Test
  void growthThatRetentionEndsIsNoDanger() {
    LongFunction<Map<String, Topic>> topics =
        at ->
            Map.of(
                "byAge", new Topic(20 * GB * at / DAY, POSITIVE_INFINITY, 2 * DAY),
                "bySize", new Topic(20 * GB * at / DAY, 30 * GB, POSITIVE_INFINITY));

    assertThat(until(DAY, topics, _ -> 0)).isEmpty();
  }

  @Test
  void growthThatTheNodesLimitEndsIsNoDanger() {
    growthLimit = 10 * GB;

    assertThat(until(DAY, at -> Map.of("chatty", unlimited(20 * GB * at / DAY)), _ -> 0)).isEmpty();
  }

  @Test
  void anImportIsForgottenSoonAfterItsEnd() {
    LongFunction<Map<String, Topic>> topics =
        at -> Map.of("import", unlimited(50 * GB * Math.min(at, 600) / 600));

    assertThat(until(600, topics, _ -> 0)).isPresent();
    for (long end = 1_200; end < DAY; end += 300) {
      assertThat(until(end, topics, _ -> 0)).as("after %d s", end).isEmpty();
    }
  }

  @Test
  void anotherProgramIsNamedAsSuch() {
    assertThat(until(3_600, _ -> Map.of("orders", unlimited(GB)), at -> 30 * GB * at / 3_600))
        .map(Result::fillers)
        .contains(List.of("other files"));
  }
}
