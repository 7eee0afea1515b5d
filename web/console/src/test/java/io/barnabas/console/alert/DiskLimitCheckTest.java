package io.barnabas.console.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.observability.status.DiskUsage;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskLimitCheckTest {
  private final DiskLimitCheck check = new DiskLimitCheck();

  private List<Finding> sample(String shortOf) {
    return check.add(
        List.of(
            new DiskUsage(
                "/data",
                shortOf,
                List.of(
                    new DiskUsage.Use("journal", 5_000_000, 300),
                    new DiskUsage.Use("flush", 5_000_000, 200)))));
  }

  @Test
  void onlyALastingLimitIsReported() {
    for (String shortOf : List.of("IOPS", "IOPS", "", "IOPS", "IOPS")) {
      assertThat(sample(shortOf)).isEmpty();
    }

    assertThat(sample("IOPS"))
        .noneMatch(LimitCheck::checks)
        .map(it -> AlertText.of(it, false))
        .containsExactly(
            "The disk of /data is at its IOPS limit: 10.0 MB/s, 500 IOPS (journal 60%, flush 40%). Raise that limit, or add disks or brokers.");
    assertThat(AlertText.of(sample("throughput").getFirst(), false))
        .contains("throughput limit", "journal 50%");
  }
}
