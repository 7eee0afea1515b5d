package io.barnabas.console.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.console.post.Notice;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import io.barnabas.observability.status.ClusterHealth;
import io.barnabas.observability.status.ClusterHealth.Quorum;
import io.barnabas.observability.status.PartitionFaults;
import io.barnabas.observability.status.ReplicaFigures;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class AlertsTest {
  private final GroupCheck check = new GroupCheck(List.of(), List.of());
  private final Alerts alerts = new Alerts(List.of(), List.of());
  private long nowMs = 1_000;
  private long committed;

  static GroupLag group(String id, long lag) {
    PartitionLag partition = new PartitionLag("orders", 0, 100, 100 + lag, lag, lag * 10, null);
    return new GroupLag(id, "Stable", "classic", List.of(), List.of(partition));
  }

  private GroupLag committing(long lag) {
    committed++;
    return new GroupLag(
        "mail",
        "Stable",
        "classic",
        List.of(),
        List.of(new PartitionLag("orders", 0, committed, committed + lag, lag, lag * 10, "one")));
  }

  private static List<String> posted(List<Notice> news) {
    return news.stream().filter(it -> !it.isSilent()).map(Notice::text).toList();
  }

  /** Takes a sample for each lag of a group's only partition; gives what would be posted. */
  private List<String> sample(long... lags) {
    List<String> posted = new ArrayList<>();
    for (long lag : lags) {
      posted.addAll(
          posted(
              alerts.add(
                  check.add(List.of(committing(lag)), _ -> Map.of()),
                  _ -> true,
                  check::explainEnd,
                  nowMs)));
    }
    return posted;
  }

  /** The metadata has one partition on brokers 1 to 3, led by 1, with a min ISR of 2. */
  private List<String> sample(Quorum quorum, Integer... down) {
    PartitionFaults.Tally tally = new PartitionFaults.Tally(List.of(down), _ -> 2);
    tally.add("orders", 0, 1, 3, List.of(1, 2, 3));
    ClusterHealth health =
        new ClusterHealth(quorum, false, 1, List.of(down), List.of(), tally.faults());
    return posted(
        alerts.add(ClusterCheck.findings(health), it -> ClusterCheck.checks(health, it), nowMs));
  }

  @Test
  void aLagThatGrowsIsToldOnceAndItsEndToo() {
    assertThat(sample(5, 6, 7, 8, 9, 10, 11, 12, 13)).singleElement().asString().contains("mail");
    assertThat(alerts.current(nowMs)).hasSize(1);

    assertThat(sample(4))
        .containsExactly("Resolved: consumer lag of group mail is no longer growing.");
    assertThat(alerts.current(nowMs)).isEmpty();
  }

  @Test
  void aLagThatComesAndGoesIsNone() {
    assertThat(sample(900, 0, 900, 0, 900, 1_000, 1_100, 1_200, 0, 5)).isEmpty();
  }

  @Test
  void aLagThatStaysTheSameHasNotGrown() {
    assertThat(sample(7, 7, 7, 7, 7, 7, 7, 7)).isEmpty();
  }

  @Test
  void theClosestThresholdDecidesInsteadOfTheTrend() {
    check.set(new LagThreshold("*", 1, 0));
    check.set(new LagThreshold("ma*", 1_000, 0));
    assertThat(sample(1, 2, 3, 4, 5, 6, 7, 1_000)).isEmpty();
    assertThat(sample(1_001))
        .containsExactly(
            "Consumer lag of group mail exceeds 1,000. Its lag is 1,001, and its oldest unread message is 10 s old.");

    check.set(new LagThreshold("mail", 0, 20));
    assertThat(sample(2_000)).singleElement().asString().startsWith("Resolved");
    assertThat(sample(2_001)).singleElement().asString().contains("exceeds 20 s");
  }

  @Test
  void aThresholdWithoutALimitIsRefused() {
    assertThatThrownBy(() -> new LagThreshold("mail", 0, 0))
        .isInstanceOf(BadRequestException.class);
    assertThatThrownBy(() -> new LagThreshold("mail", -1, 5))
        .isInstanceOf(BadRequestException.class);
    assertThatThrownBy(() -> new LagThreshold("", 1, 0)).isInstanceOf(BadRequestException.class);
  }

  @Test
  void groupsBeyondTheBoundAreCounted() {
    check.set(new LagThreshold("*", 1, 0));
    List<Finding> found =
        check.add(IntStream.range(0, 600).mapToObj(i -> group("g" + i, 2)).toList(), _ -> Map.of());
    assertThat(found)
        .hasSize(GroupCheck.MAX_FINDINGS + 1)
        .endsWith(Finding.of(Kind.MORE_GROUPS_BEHIND, "", 100));
  }

  @ParameterizedTest
  @ValueSource(strings = {"GROUP_BEHIND mail", "GROUP_BEHIND m*", "*"})
  void whatIsSilencedIsShownAndPostedOnlyIfItOutlastsTheSilence(String name) {
    alerts.silence(new Silence(name, 2_000), nowMs);
    assertThat(sample(1, 2, 3, 4, 5, 6)).isEmpty();
    assertThat(alerts.current(nowMs)).singleElement().matches(Alert::isSilent);

    nowMs = 2_000;
    assertThat(sample(7, 8)).hasSize(1);
    assertThat(alerts.silences()).isEmpty();
  }

  @Test
  void whatWasPostedIsResolvedAloudUnderASilence() {
    assertThat(sample(1, 2, 3, 4, 5, 6)).hasSize(1);
    alerts.silence(new Silence("*", Long.MAX_VALUE), nowMs);

    assertThat(sample(0)).singleElement().asString().startsWith("Resolved");
  }

  @Test
  void aRemovedOrRaisedThresholdIsNoRecovery() {
    for (Runnable change :
        List.<Runnable>of(
            () -> check.remove("mail"), () -> check.set(new LagThreshold("mail", 9_000, 0)))) {
      check.set(new LagThreshold("mail", 10, 0));
      assertThat(sample(500)).hasSize(1);

      change.run();

      assertThat(sample(500))
          .containsExactly(
              "Resolved: the lag threshold of group mail was changed or removed. Its lag is 500.");
    }
  }

  @Test
  void whatWasNeverPostedIsResolvedInSilence() {
    alerts.silence(new Silence("*", 2_000), nowMs);
    sample(1, 2, 3, 4, 5, 6);
    alerts.silence(new Silence("*", 0), nowMs);
    assertThat(sample(0)).isEmpty();
  }

  @Test
  void aBrokerThatIsDownIsToldAtItsSecondAbsence() {
    assertThat(sample(Quorum.LOST)).isEmpty(); // an election takes a moment
    assertThat(sample(Quorum.AVAILABLE, 2)).isEmpty();
    assertThat(alerts.withPending(nowMs)).extracting(Alert::name).contains("BROKER_GONE 2");

    assertThat(sample(Quorum.AVAILABLE, 2)).containsExactly("Broker 2 is down.");
    assertThat(sample(Quorum.AVAILABLE)).containsExactly("Resolved: broker 2 is no longer down.");
  }

  @Test
  void withoutAQuorumDeadBrokersCountThoughTheMetadataListsThem() {
    sample(Quorum.LOST, 2, 3);
    sample(Quorum.LOST, 2, 3);
    assertThat(alerts.current(nowMs))
        .extracting(Alert::name)
        .containsExactly("QUORUM_LOST ", "UNDER_MIN_ISR ", "BROKER_GONE 2", "BROKER_GONE 3");

    sample(Quorum.LOST, 1, 2, 3);
    assertThat(sample(Quorum.LOST, 1, 2, 3))
        .anyMatch(text -> text.startsWith("Offline partitions: 1."))
        .noneMatch(text -> text.startsWith("Resolved"));
  }

  @Test
  void aQuorumThatCanNotBeCheckedIsNotBack() {
    sample(Quorum.LOST);
    sample(Quorum.LOST);
    assertThat(sample(Quorum.UNKNOWN)).isEmpty();
    assertThat(sample(Quorum.AVAILABLE)).singleElement().asString().contains("quorum is back");
  }

  @Test
  void failedFoldersAreTold(@TempDir Path folder) {
    assertThat(
            new BrokerCheck(List.of(folder.resolve("gone"))).add(ReplicaFigures.HEALTHY, List.of()))
        .extracting(Finding::kind)
        .containsExactly(Kind.DIRECTORY_FAILED);
  }

  @Test
  void corruptionIsAnAlertEvenIfItsRepairIsOver() {
    BrokerCheck check = new BrokerCheck(List.of());
    ReplicaFigures repaired = new ReplicaFigures(0, 0, 1);
    check.add(repaired, List.of());

    assertThat(check.add(repaired, List.of()))
        .extracting(Finding::kind)
        .containsExactly(Kind.REPLICA_CORRUPT);
    IntStream.range(0, 30).forEach(_ -> check.add(repaired, List.of()));
    assertThat(check.add(repaired, List.of())).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void everyTextIsOneLineInBothLanguages(Kind kind) {
    Finding finding = new Finding(kind, "a\nb %s", 1, 2, "");
    for (boolean isResolved : new boolean[] {false, true}) {
      assertThat(AlertText.of(finding, isResolved)).matches("[ -~]+");
      assertThat(ChineseAlertText.of(finding, isResolved)).matches(".*\\p{IsHan}.*");
    }
  }
}
