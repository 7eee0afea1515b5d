package io.barnabas.observability.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.primitive.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pins the tagged field in which 0.7.0 sends a broker's metrics. It must never change. */
class ReleasedMetricsTextTest {
  @Test
  void anEmptyFieldAsksForTheMetrics() {
    var field = new RawTaggedField(10_003, ByteBuffer.allocate(0));
    var request = new DescribeLogDirsRequest().unknownTaggedFields(List.of(field));
    assertThat(MetricsText.isAskedIn(request)).isTrue();
  }

  @Test
  void theResponseHasPrometheusTextUnderTheSameTag() {
    var fields = MetricsText.response(SampleFigures.ofTopic("é")).unknownTaggedFields();
    assertThat(fields).map(RawTaggedField::tag).containsExactly(10_003);
    assertThat(UTF_8.decode(fields.getFirst().bytes().slice()).toString())
        .startsWith("# TYPE ")
        .contains("topic=\"é\"");
  }
}
