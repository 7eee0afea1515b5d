package io.barnabas.console.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.console.figures.ClusterFigures;
import io.barnabas.console.figures.ReplicaFigures;
import io.barnabas.console.group.GroupLag;
import io.barnabas.console.group.PartitionLag;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlertsTest {
  private final GroupCheck check = new GroupCheck();
  private final Alerts alerts = new Alerts();

  /** Takes a sample for each lag of a group's only partition; gives what would be posted. */
  private List<String> sample(long... lags) {
    List<String> posted = new ArrayList<>();
    for (long lag : lags) {
      PartitionLag partition = new PartitionLag("orders", 0, 100, 100 + lag, lag, lag * 10, null);
      GroupLag group = new GroupLag("mail", "Stable", "classic", List.of(), List.of(partition));
      posted.addAll(alerts.add(check.add(List.of(group)), 1_000));
    }
    return posted;
  }

  @Test
  void aLagThatGrowsIsToldOnceAndItsEndToo() {
    assertThat(sample(5, 6, 7, 8, 9, 10, 11, 12, 13)).singleElement().asString().contains("mail");
    assertThat(alerts.current()).hasSize(1);

    assertThat(sample(4)).containsExactly("The group mail falls behind no longer.");
    assertThat(alerts.current()).isEmpty();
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
  void whatIsSilencedIsShownAndNotPosted() {
    alerts.silence("GROUP_BEHIND mail", 2_000);

    assertThat(sample(1, 2, 3, 4, 5, 6)).isEmpty();
    assertThat(alerts.current()).hasSize(1);
  }

  @Test
  void aBrokerThatIsGoneIsToldAtItsSecondAbsence(@TempDir Path folder) {
    BrokerCheck broker = new BrokerCheck(List.of(folder));
    assertThat(broker.add(clusterWith(List.of(), 3))).isEmpty(); // an election takes a moment
    assertThat(broker.add(clusterWith(List.of(2), 0))).isEmpty();

    assertThat(alerts.add(broker.add(clusterWith(List.of(2), 0)), 1_000))
        .containsExactly("Broker 2 is gone.");
    assertThat(alerts.add(broker.add(clusterWith(List.of(), 0)), 1_000))
        .containsExactly("Broker 2 is there again.");
  }

  @Test
  void partitionsWithoutLeaderAndFailedFoldersAreTold(@TempDir Path folder) {
    BrokerCheck broker = new BrokerCheck(List.of(folder.resolve("gone")));
    broker.add(clusterWith(List.of(), 3));
    assertThat(broker.add(clusterWith(List.of(), 3)))
        .extracting(Finding::kind)
        .containsExactly(Finding.Kind.WITHOUT_LEADER, Finding.Kind.DIRECTORY_FAILED);
  }

  private static ClusterFigures clusterWith(List<Integer> fenced, int withoutLeader) {
    return new ClusterFigures("a-cluster", true, 2, fenced, 1, 3, 1, 3, 0, withoutLeader, 0);
  }

  @Test
  void corruptionIsAnAlertEvenIfItsRepairIsOver() {
    BrokerCheck check = new BrokerCheck(List.of());
    ClusterFigures repaired =
        new ClusterFigures(
            "c", true, 3, List.of(), 1, 1, 1, 1, 0, 0, 0, new ReplicaFigures(0, 0, 1));
    check.add(repaired);

    assertThat(check.add(repaired))
        .extracting(Finding::kind)
        .containsExactly(Finding.Kind.REPLICA_CORRUPT);
    IntStream.range(0, 30).forEach(_ -> check.add(repaired));
    assertThat(check.add(repaired)).isEmpty();
  }
}
