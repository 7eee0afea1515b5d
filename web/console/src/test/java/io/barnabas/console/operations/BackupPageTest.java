package io.barnabas.console.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.observability.status.BackupStatus;
import io.barnabas.observability.status.RemoteStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupPageTest {
  private static final BackupStatus STATUS =
      new BackupStatus(
          new BackupStatus.Summary(9, 1, 5, -1, 5),
          List.of(new BackupStatus.Point(5, false)),
          List.of("wages-0\npoint 7 complete"),
          List.of("it lacks wages-0"));

  @Test
  void onlyAdministratorsReadWhatMayNameATopic() {
    BackupPage ofGuest = BackupPage.of(Optional.of(STATUS), false, false);
    assertThat(ofGuest.toString()).doesNotContain("wages");
    assertThat(ofGuest.troubles().count()).isOne();
    assertThat(BackupPage.of(Optional.of(STATUS), true, false).gaps().shown())
        .isEqualTo(STATUS.gaps());
  }

  @Test
  void aLineBreakInAGapMakesNoPoint() {
    assertThat(BackupStatus.decode(List.of(STATUS.encode())))
        .contains(
            new BackupStatus(
                STATUS.summary(),
                STATUS.points(),
                List.of("wages-0 point 7 complete"),
                STATUS.troubles()));
  }

  @Test
  void oldAndNewReadersPassOverEachOthersLines() {
    RemoteStatus old = RemoteStatus.decode(STATUS.encode());
    assertThat(old).isEqualTo(new RemoteStatus(Map.of("", "it lacks wages-0"), Map.of()));
    assertThat(BackupStatus.decode(List.of(old.encode()))).isEmpty();
  }
}
