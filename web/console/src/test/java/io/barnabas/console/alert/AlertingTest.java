package io.barnabas.console.alert;

import static io.barnabas.console.alert.AlertsTest.group;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.ClientException;
import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.history.HistoryConnection;
import io.barnabas.console.post.Channel;
import io.barnabas.console.post.Notice;
import io.barnabas.console.post.Receiver;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests alerts across restarts, and while their dependencies are unavailable. */
class AlertingTest {
  @TempDir Path folder;
  private Supplier<List<GroupLag>> groups = List::of;

  private Path file() {
    return folder.resolve("console.alerts");
  }

  /** Creates a sampler whose history database can't be opened. */
  private LagSampler sampler(Alerting alerting) {
    HistoryConnection history =
        new HistoryConnection(new HistoryAddress("jdbc:none:", folder, folder));
    return new LagSampler(
        () -> groups.get(),
        _ -> Map.of(),
        alerting,
        history,
        new Channels(List.of(), history, alerting.outbox));
  }

  private static List<String> names(Alerting alerting) {
    return alerting.alerts.current(0).stream().map(Alert::name).toList();
  }

  @Test
  void aSampleThatTheShutdownInterruptsRaisesNoAlert() throws Exception {
    groups =
        () -> {
          Thread.currentThread().interrupt();
          throw new ClientException("interrupted");
        };
    try (Alerting alerting = new Alerting(file(), "")) {
      LagSampler sampler = sampler(alerting);
      for (int i = 0; i < 5; i++) {
        sampler.sample(true);
        assertThat(Thread.interrupted()).isTrue();
      }
      assertThat(names(alerting)).isEmpty();
    }
  }

  @Test
  void anUndeliveredAlertIsPostedAfterARestartThoughTheDatabaseIsAway() throws Exception {
    List<Finding> down = List.of(Finding.of(Kind.BROKER_GONE, "2", 0));
    try (Receiver receiver = new Receiver()) {
      try (Alerting before = new Alerting(file(), "")) {
        before.outbox.setChannels(List.of(new Channel(1, Channel.Kind.WEBHOOK, receiver.url())));
        before.courier.close();
        before.report(down, _ -> true);
        before.report(down, _ -> true);
      }
      assertThat(Files.getPosixFilePermissions(file()))
          .doesNotContain(PosixFilePermission.OTHERS_READ);

      try (Alerting after = new Alerting(file(), "")) {
        sampler(after).sample(true);
        assertThat(receiver.next().text()).endsWith("Broker 2 is down.");
        after.report(down, it -> it.kind() == Kind.BROKER_GONE);
        after.report(List.of(), it -> it.kind() == Kind.BROKER_GONE);
        assertThat(receiver.next().text()).isEqualTo("Resolved: broker 2 is no longer down.");
      }
    }
  }

  @Test
  void silencesThresholdsAndAGrownLagOutliveARestart() {
    Silence silence = new Silence("BROKER_GONE *", Long.MAX_VALUE);
    LagThreshold threshold = new LagThreshold("消费组", 5, 0);
    try (Alerting before = new Alerting(file(), "")) {
      before.alerts.silence(silence, 0);
      before.groupCheck.set(threshold);
      for (int lag = 1; lag <= 12; lag++) {
        before.report(before.groupCheck.add(List.of(group("mail", lag)), _ -> Map.of()), _ -> true);
      }
    }
    try (Alerting after = new Alerting(file(), "")) {
      assertThat(after.alerts.silences()).containsExactly(silence);
      assertThat(after.groupCheck.thresholds()).containsExactly(threshold);
      after.report(after.groupCheck.add(List.of(group("mail", 12)), _ -> Map.of()), _ -> true);
      assertThat(after.outbox.notices()).extracting(Notice::isResolved).containsExactly(false);
      after.report(after.groupCheck.add(List.of(group("mail", 0)), _ -> Map.of()), _ -> true);
      assertThat(names(after)).isEmpty();
    }
  }

  @Test
  void aLagThatCanNotBeReadHasNotRecovered() {
    try (Alerting alerting = new Alerting(file(), "")) {
      LagSampler sampler = sampler(alerting);
      alerting.groupCheck.set(new LagThreshold("mail", 5, 0));
      groups = () -> List.of(group("mail", 6));
      sampler.sample(true);

      PartitionLag offline = new PartitionLag("orders", 0, 100, -1, -1, 0, null);
      groups =
          () -> List.of(new GroupLag("mail", "Stable", "classic", List.of(), List.of(offline)));
      sampler.sample(true);
      groups = List::of;
      sampler.sample(false);
      groups =
          () -> {
            throw new ClientException("broker 2 does not respond");
          };
      for (int i = 0; i < 3; i++) {
        sampler.sample(true);
      }
      assertThat(names(alerting))
          .containsExactly("LAG_UNKNOWN ", "HISTORY_FAILED ", "GROUP_BEHIND mail");
      assertThat(alerting.outbox.notices()).noneMatch(Notice::isResolved);

      groups = List::of;
      sampler.sample(true);
      assertThat(names(alerting)).containsExactly("HISTORY_FAILED ");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "{}", "{\"firing\":[{", "\0\0\0"})
  void aCorruptFileIsSetAside(String content) throws IOException {
    Files.writeString(file(), content);
    try (Alerting alerting = new Alerting(file(), "")) {
      assertThat(names(alerting)).isEmpty();
    }
    assertThat(folder.resolve("console.alerts.corrupt")).hasContent(content);
  }
}
