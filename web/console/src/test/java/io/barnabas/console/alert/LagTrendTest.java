package io.barnabas.console.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.console.group.LagTrend;
import io.barnabas.console.group.TransactionWaits.Wait;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that growing, stalled, stopped and waiting groups are distinguished. */
class LagTrendTest {
  private final GroupCheck check = new GroupCheck(List.of(), List.of());
  private long committed = 100;
  private long end = 105;
  private long lagMs = 60_364_000;
  private String member;
  private Wait wait;

  /**
   * Takes samples, with the given numbers of messages written and read before each. Returns the
   * last sample's alert text.
   */
  private String after(int samples, int written, int read) {
    List<Finding> found = List.of();
    for (int i = 0; i < samples; i++) {
      end += written;
      committed += read;
      var partition = new PartitionLag("orders", 0, committed, end, end - committed, lagMs, member);
      found =
          check.add(
              List.of(new GroupLag("mail", "", "", List.of(), List.of(partition))),
              _ -> wait == null ? Map.of() : Map.of(partition, wait));
    }
    return found.isEmpty() ? "" : AlertText.of(found.getFirst(), false);
  }

  @Test
  void oneWriteToAStoppedGroupsTopicRaisesNoAlert() {
    assertThat(List.of(after(15, 0, 0), after(1, 1, 0), after(15, 0, 0))).containsOnly("");
    assertThat(check.trendOf("mail", _ -> true)).isEqualTo(LagTrend.STOPPED);
  }

  @Test
  void aGroupThatStopsUnderTrafficAlertsUntilItCommitsAgain() {
    assertThat(after(12, 1, 0)).contains("is stopped", "16 h 46 min old");
    assertThat(after(20, 0, 0)).contains("is stopped");
    member = "one";
    assertThat(after(1, 0, 0)).doesNotContain("stalled");
    assertThat(after(1, 0, 3)).isEmpty();
  }

  @Test
  void aGrowingLagThatBecomesConstantIsNoLongerGrowing() {
    assertThat(after(6, 5, 1)).contains("is growing");
    assertThat(after(6, 5, 5)).isEmpty();
  }

  @Test
  void aMemberThatCommitsNothingIsStalled() {
    member = "one";
    assertThat(after(11, 0, 0)).isEmpty();
    assertThat(after(1, 0, 0)).contains("is stalled");
  }

  @Test
  void markersAndAbortedMessagesStallNobody() {
    member = "one";
    lagMs = 0;
    assertThat(after(15, 0, 0)).isEmpty();
    lagMs = 1_000;
    wait = new Wait(-1, "");
    assertThat(after(15, 0, 0)).isEmpty();
  }

  @Test
  void anOpenTransactionIsNamedToThoseWhoMaySeeIt() {
    member = "one";
    wait = new Wait(7, "payments-1");
    String text = after(12, 1, 0);
    assertThat(Alert.withTransactionIf("payments-1"::equals, text))
        .contains("waits for an open transaction")
        .endsWith("payments-1");
    assertThat(Alert.withTransactionIf(_ -> false, text)).endsWith("old.");
  }

  @Test
  void aConsumerThatKeepsUpIsNotGrowingWhileItsCommitsDrift() {
    for (int i = 0; i < 30; i++) {
      assertThat(after(1, 50, 49)).isEmpty();
    }
  }

  @Test
  void aSinkThatCommitsOnceAMinuteIsHealthy() {
    member = "one";
    for (int i = 1; i < 100; i++) {
      assertThat(after(1, 50, i % 7 == 0 ? 349 : 0)).isEmpty();
    }
  }

  @Test
  void aConsumerThatCommitsEveryFiveMinutesAlertsOnlyOnce() {
    after(29, 50, 0);
    for (int i = 0; i < 200; i++) {
      assertThat(after(1, 50, i % 30 == 0 ? 1_500 : 0)).isEmpty();
    }
    assertThat(after(60, 50, 0)).contains("is stopped");
  }

  @Test
  void aConsumerWithoutMembershipWaitsForATransactionToo() {
    wait = new Wait(7, "payments-1");
    assertThat(after(12, 1, 0)).contains("waits for an open transaction");
  }

  @Test
  void singleWritesToManyPartitionsOfAStoppedGroupAlert() {
    List<PartitionLag> written = new ArrayList<>();
    List<Finding> found = List.of();
    for (int i = 0; i < 14; i++) {
      written.add(new PartitionLag("orders", i, 0, 1, 1, 5_000, null));
      found = check.add(List.of(new GroupLag("mail", "", "", List.of(), written)), _ -> Map.of());
    }
    assertThat(found).map(Finding::trend).containsExactly(LagTrend.STOPPED);
  }
}
