package io.barnabas.observability.export;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PrometheusTextTest {
  /** A metric in a query, and what is asked of its labels. */
  private static final Pattern METRIC =
      Pattern.compile("\\b((?:kafka|jvm|process)_\\w+)(?:\\{([^}]*)})?");

  /** What stands between the names of labels. */
  private static final Pattern LABEL = Pattern.compile("(?:=~|!=|=)\"[^\"]*\",?");

  @Test
  void metricsHaveTheNamesThatDashboardsAskFor() {
    String page =
        PrometheusText.of(SampleFigures.ofTopic("orders"), SampleFigures.behindIn("orders"));

    assertThat(page.lines())
        .contains(
            "# TYPE kafka_server_brokertopicmetrics_messagesin_total counter",
            "kafka_server_brokertopicmetrics_messagesin_total 5",
            "kafka_server_brokertopicmetrics_bytesin_total{topic=\"orders\"} 268",
            "kafka_network_requestmetrics_requests_total{request=\"Produce\",version=\"1\"} 3",
            "kafka_network_requestmetrics_totaltimems_count{request=\"Produce\"} 3",
            "kafka_server_replicamanager_underreplicatedpartitions 0",
            "kafka_controller_kafkacontroller_activecontrollercount 1",
            "kafka_coordinator_group_groupmetadatamanager_numgroupsstable 4",
            "kafka_server_group_coordinator_metrics_offset_commit_count 9",
            "kafka_consumergroup_lag{consumergroup=\"mail\",topic=\"orders\",partition=\"0\"} 3.0",
            "kafka_log_log_size{topic=\"orders\",partition=\"0\"} 268")
        .anyMatch(
            line ->
                line.startsWith(
                    "kafka_network_requestmetrics_totaltimems{request=\"Produce\",quantile=\"0.99\"}"
                        + " 9.0"))
        .anyMatch(line -> line.startsWith("jvm_memory_used_bytes{area=\"heap\"} "));
  }

  @Test
  void aNameCanNotBreakOutOfItsQuotes() {
    assertThat(PrometheusText.of(SampleFigures.ofTopic("a\"b\\c\nd"), List.of()))
        .contains("kafka_log_log_size{topic=\"a\\\"b\\\\c\\nd\",partition=\"0\"} 268\n");
  }

  @Test
  void theDashboardAsksForWhatIsThere() throws IOException {
    String page =
        PrometheusText.of(SampleFigures.ofTopic("orders"), SampleFigures.behindIn("orders"));
    JsonNode dashboard =
        new ObjectMapper().readTree(Path.of("../../config/grafana-dashboard.json").toFile());
    // A topic that is empty stands for the sum of all, which has no such label.
    List<String> queries =
        dashboard.findValuesAsText("expr").stream()
            .map(query -> query.replace(",topic=\"\"", ""))
            .toList();

    assertThat(queries).hasSizeGreaterThan(15);
    for (String query : queries) {
      Matcher asked = METRIC.matcher(query);
      while (asked.find()) {
        assertThat(page).as(query).contains("\n" + asked.group(1));
        for (String label : LABEL.split(asked.group(2) == null ? "" : asked.group(2))) {
          assertThat(label).as(query).matches("|instance|" + labelsOf(page, asked.group(1)));
        }
      }
    }
  }

  /** The names of a metric's labels, as a pattern. */
  private static String labelsOf(String page, String metric) {
    return page.lines()
        .filter(line -> line.startsWith(metric + "{"))
        .flatMap(line -> Pattern.compile("(\\w+)=").matcher(line).results())
        .map(label -> label.group(1))
        .distinct()
        .collect(Collectors.joining("|"));
  }
}
