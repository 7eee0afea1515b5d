package io.barnabas.console.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.acl.Operation;
import io.barnabas.console.alert.Alert;
import io.barnabas.console.alert.LagThreshold;
import io.barnabas.console.alert.Silence;
import io.barnabas.console.alert.Watch;
import io.barnabas.console.history.History;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.post.Notice;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import io.barnabas.observability.status.ShareActivity;
import io.barnabas.observability.status.ShareFigures;
import io.barnabas.observability.status.SharePartitionFigures;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SightTest {
  private final Sight sight =
      new Sight(
          (operation, _, name) -> !name.startsWith("secret") && operation == Operation.DESCRIBE);

  @Test
  void alertsOfHiddenGroupsAreLeftOut() {
    List<Alert> all =
        Stream.of("open", "secret")
            .map(id -> new Alert(id, "GROUP_BEHIND", id, id, 0, false, id, true))
            .toList();
    assertThat(
            sight
                .alerts(
                    new Watch.State(
                        all, List.of(), List.of(), List.of(), List.of(), List.of(), true))
                .alerts())
        .containsExactly(all.getFirst());
  }

  @Test
  void shareMetricsNameNoHiddenGroupOrTopic() {
    List<SharePartitionFigures> all =
        Stream.of(List.of("open", "open"), List.of("secret", "open"), List.of("open", "secret"))
            .map(
                it ->
                    new SharePartitionFigures(
                        it.get(0), it.get(1), 0, 1, 0, 0, 0, false, ShareActivity.NONE))
            .toList();
    assertThat(sight.shares(new ShareFigures(0, 0, 0, ShareActivity.NONE, all)).partitions())
        .containsExactly(all.getFirst());
  }

  @Test
  void pastAlertsThresholdsAndSilencesNameNoHiddenGroup() {
    Watch.State all =
        new Watch.State(
            List.of(),
            List.of(),
            List.of(),
            List.of(new Silence("GROUP_BEHIND secret", 1)),
            List.of(new LagThreshold("secret", 1, 0)),
            Stream.of("open", "secret")
                .map(id -> new Notice(id, "GROUP_BEHIND", id, false, 0, id, id, false))
                .toList(),
            true);
    assertThat(sight.alerts(all).toString()).contains("open").doesNotContain("secret");
  }

  @Test
  void theHistoryOfAGroupHasNothingOfHiddenTopics(@TempDir Path folder) throws Exception {
    try (History history =
        History.open(new HistoryAddress("", folder, folder.resolve("console")))) {
      List<PartitionLag> lags =
          Stream.of("open", "secret")
              .map(topic -> new PartitionLag(topic, 0, 0, 7, 7, 1, null))
              .toList();
      history.add(1_000, List.of(new GroupLag("g", "Stable", "classic", List.of(), lags)));
      History.Series seen = history.of("g", 0, sight::seesTopic);
      assertThat(seen.partitions()).containsOnlyKeys("open-0");
      assertThat(seen.messages()).containsExactly(7L);
      assertThat(Files.getPosixFilePermissions(folder.resolve("console.mv.db")))
          .doesNotContain(PosixFilePermission.OTHERS_READ);
    }
  }
}
