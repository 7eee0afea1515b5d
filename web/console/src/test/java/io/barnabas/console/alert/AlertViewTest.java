package io.barnabas.console.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.acl.Operation;
import io.barnabas.console.group.LagTrend;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import io.barnabas.observability.status.Permit;
import io.barnabas.observability.status.ShareActivity;
import io.barnabas.observability.status.SharePartitionFigures;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The group {@code g} reads the topics {@code open} and {@code secret}. */
class AlertViewTest {
  private static final Permit LIMITED =
      (operation, _, name) -> operation == Operation.DESCRIBE && !name.equals("secret");
  private static final Permit READER = (operation, _, _) -> operation == Operation.DESCRIBE;

  @TempDir Path folder;
  private Alerting alerting;

  @BeforeEach
  void start() {
    alerting = new Alerting(folder.resolve("alerts"), "");
  }

  @AfterEach
  void stop() {
    alerting.close();
  }

  /** Takes enough samples for a partition with a lag to count as stalled. */
  private void sample(long openLag, long secretLag) {
    List<PartitionLag> lags =
        List.of(
            new PartitionLag("open", 0, 0, openLag, openLag, openLag * 1_000, "m"),
            new PartitionLag("secret", 0, 0, secretLag, secretLag, secretLag * 1_000, "m"));
    for (int i = 0; i < 13; i++) {
      alerting.reportOfGroups(
          alerting.groupCheck.add(
              List.of(new GroupLag("g", "", "", List.of(), lags)), _ -> Map.of()),
          _ -> true,
          alerting.groupCheck::topicsOf);
    }
  }

  private AlertView seenBy(Permit permit) {
    return new AlertView(alerting, permit);
  }

  @Test
  void aLagInAHiddenTopicShowsNeitherAnAlertNorATrend() {
    sample(0, 700);
    assertThat(seenBy(READER).alerts().toString()).contains("is stalled", "lag is 700");
    assertThat(seenBy(READER).notices()).hasSize(1);
    assertThat(seenBy(LIMITED).problems()).isEmpty();
    assertThat(seenBy(LIMITED).trendOf("g")).isEqualTo(LagTrend.STEADY);
    sample(0, 0);
    assertThat(seenBy(LIMITED).notices()).isEmpty();
  }

  @Test
  void anAlertCountsOnlyTheVisibleTopics() {
    sample(5, 700);
    assertThat(seenBy(LIMITED).alerts())
        .singleElement()
        .satisfies(it -> assertThat(it.text()).contains("is stalled", "lag is 5,", "5 s old"))
        .satisfies(it -> assertThat(it.chineseText()).doesNotContain("705", "11"));
    assertThat(seenBy(LIMITED).notices()).isEmpty();
  }

  @Test
  void aThresholdMustBeExceededInTheVisibleTopics() {
    alerting.groupCheck.set(new LagThreshold("g", 10, 0));
    sample(5, 700);
    assertThat(seenBy(LIMITED).alerts()).isEmpty();
    sample(20, 700);
    assertThat(seenBy(LIMITED).alerts().toString()).contains("exceeds 10", "lag is 20,");
  }

  @Test
  void textsFromBeforeARestartAreForAdministrators() {
    sample(0, 700);
    stop();
    start();
    assertThat(seenBy(LIMITED).alerts()).isEmpty();
    assertThat(seenBy(LIMITED).notices()).isEmpty();
    assertThat(seenBy(Permit.EVERYTHING).alerts()).hasSize(1);
    assertThat(seenBy(Permit.EVERYTHING).notices()).hasSize(1);
  }

  @Test
  void deadLettersOfAHiddenTopicShowNoAlert() {
    QueueCheck check = new QueueCheck();
    var blocked = new SharePartitionFigures("g", "secret", 0, 1, 0, 0, 3, true, ShareActivity.NONE);
    for (int i = 0; i < 2; i++) {
      alerting.reportOfGroups(check.add(List.of(blocked)), check::checks, check::topicsOf);
    }
    assertThat(seenBy(READER).alerts()).hasSize(1);
    assertThat(seenBy(LIMITED).alerts()).isEmpty();
  }
}
