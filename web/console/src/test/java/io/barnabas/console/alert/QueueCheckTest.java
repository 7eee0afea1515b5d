package io.barnabas.console.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.observability.status.ShareActivity;
import io.barnabas.observability.status.SharePartitionFigures;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueueCheckTest {
  private final QueueCheck check = new QueueCheck();

  private static SharePartitionFigures partition(int index, long written, long held) {
    var activity = new ShareActivity(0, 0, 0, 0, 0, 0, 0, written, 0, 0);
    return new SharePartitionFigures("g", "jobs", index, 0, 0, 0, held, held > 0, activity);
  }

  private List<String> sample(SharePartitionFigures... partitions) {
    return check.add(List.of(partitions)).stream().map(it -> AlertText.of(it, false)).toList();
  }

  @Test
  void newDeadLettersAreCountedThroughAReloadUntilItIsQuiet() {
    assertThat(sample(partition(0, 0, 0))).isEmpty();
    sample(partition(0, 5, 0), partition(1, 1, 0));
    for (int i = 0; i < QueueCheck.QUIET_SAMPLES; i++) {
      assertThat(sample(partition(0, 2, 0)))
          .containsExactly("Share group g has new dead letters: 8.");
    }
    assertThat(sample(partition(0, 2, 0))).isEmpty();
  }

  @Test
  void anAlertFromBeforeTheStartIsNotResolvedByTheFirstSamples() {
    Finding blocked = Finding.of(Finding.Kind.DEAD_LETTERS_BLOCKED, "g", 1);
    Alerts alerts = new Alerts(List.of(new Alerts.Active(blocked, 0, 2, true)), List.of());
    for (int i = 1; i < QueueCheck.START_SAMPLES; i++) {
      assertThat(alerts.add(check.add(List.of()), check::checks, i)).isEmpty();
    }
    assertThat(alerts.add(check.add(List.of()), check::checks, 9)).hasSize(1);
    assertThat(alerts.firing()).isEmpty();
  }

  @Test
  void blockedDeadLettersAreFoundForAsLongAsTheyAreHeld() {
    assertThat(sample(partition(0, 0, 2), partition(1, 0, 1)))
        .singleElement()
        .asString()
        .contains("g can't write its dead letters, and holds 3 records");
    assertThat(sample(partition(0, 0, 0))).isEmpty();
  }
}
