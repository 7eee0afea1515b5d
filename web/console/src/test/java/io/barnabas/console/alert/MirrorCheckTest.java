package io.barnabas.console.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.console.post.Notice;
import io.barnabas.observability.status.MirrorLinkMetrics;
import java.util.List;
import org.junit.jupiter.api.Test;

class MirrorCheckTest {
  private final Alerts alerts = new Alerts(List.of(), List.of());

  private List<String> sample(MirrorLinkMetrics... links) {
    return alerts.add(MirrorCheck.findings(List.of(links)), MirrorCheck::checks, 0).stream()
        .map(Notice::text)
        .toList();
  }

  @Test
  void eachTroubleFiresInItsTimeAndEndsWithTheLink() {
    assertThat(
            sample(
                new MirrorLinkMetrics(
                    "old",
                    new MirrorLinkMetrics.Partitions(3, 1, 0),
                    9,
                    MirrorCheck.MAX_LAG_MS,
                    1,
                    "",
                    "")))
        .isEmpty();
    var bad =
        new MirrorLinkMetrics(
            "old",
            new MirrorLinkMetrics.Partitions(3, 0, 2),
            9,
            301_000,
            0,
            "t-0: diverged",
            "refused");
    assertThat(sample(bad))
        .containsExactly("Failed partitions of mirror link old on this broker: 2. t-0: diverged");
    assertThat(sample(bad)).containsExactly("Mirror link old is 5 min 1 s behind its source.");
    assertThat(sample(bad)).containsExactly("Mirror link old has a problem: refused");
    assertThat(sample()).hasSize(3).allMatch(it -> it.startsWith("Resolved"));
  }
}
