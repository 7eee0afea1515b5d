package io.barnabas.console.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class LimitCheckTest {
  @Test
  void aLimitIsReportedFromEightyPercentOn() {
    assertThat(LimitCheck.findings(Map.of("groups", 79L, "partitions", 80L)))
        .allMatch(LimitCheck::checks)
        .map(it -> AlertText.of(it, false))
        .containsExactly(
            "The limit on partitions is 80% used. At 100% this node refuses new ones.");
  }
}
