package io.barnabas.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MarkdownTableTest {
  private final Results results = new Results();

  @Test
  void showsMediansWithTheirRangesAndTheirRatio() {
    for (double figure : new double[] {900_000, 1_100_000, 1_000_000}) {
      results.add(Metric.BATCHES, "theirs", figure);
      results.add(Metric.BATCHES, "ours", 5 * figure);
    }

    assertThat(render())
        .contains("| work | unit | theirs | ours | ratio |\n")
        .contains(
            "| records/s | 1,000,000 (900,000 to 1,100,000) | 5,000,000 (4,500,000 to 5,500,000) | 5.00 |\n");
  }

  @Test
  void givesNoRatioOfWhatOneSideLacks() {
    results.add(Metric.FETCH, "theirs", 2_000);
    results.add(Metric.FRESH_READ, "theirs", 0.4);
    results.add(Metric.FRESH_READ, "ours", 0.2);

    assertThat(render())
        .contains("| MB/s | 2,000 | – | – |\n")
        .contains("| B/B | 0.40 | 0.20 | 0.50 |\n");
  }

  @Test
  void keepsTheOrderOfTheMetricsAndLeavesOutWhatWasNotMeasured() {
    results.add(Metric.TOPICS, "ours", 1);
    results.add(Metric.START, "ours", 1);

    assertThat(render().lines().skip(2))
        .satisfiesExactly(
            start -> assertThat(start).startsWith("| process start"),
            topics -> assertThat(topics).startsWith("| create 300 topics"));
  }

  @Test
  void takesTheMeanOfTheMiddleTwoOfAnEvenNumber() {
    for (double figure : new double[] {9, 1, 4, 2}) {
      results.add(Metric.START, "ours", figure);
    }

    assertThat(results.median(Metric.START, "ours")).hasValue(3);
    assertThat(results.median(Metric.START, "theirs")).isEmpty();
  }

  @Test
  void givesNoRatioToAFigureThatIsShownAsZero() {
    results.add(Metric.FRESH_READ, "theirs", 0.001);
    results.add(Metric.FRESH_READ, "ours", 0.2);

    assertThat(render()).contains("| 0.00 | 0.20 | – |");
  }

  @Test
  void putsNotesBelowTheTable() {
    results.addNote("the rate was not held");

    assertThat(render()).endsWith("|\n\n- the rate was not held\n");
  }

  @Test
  void chartsALowerCostAsAGainAndALowerRateAsALoss() {
    List<Metric> metrics = List.of(Metric.PLAIN_CPU, Metric.LARGE);
    for (Metric metric : metrics) {
      results.add(metric, "theirs", 80);
      results.add(metric, "ours", 20);
    }

    assertThat(new RatioChart(results, metrics, "theirs", "ours").render())
        .containsSubsequence(">4.00<", ">0.25<");
  }

  private String render() {
    return new MarkdownTable(results, List.of("theirs", "ours"), "theirs", "ours").render();
  }
}
