package io.barnabas.console.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.mirror.LinkStatus;
import io.barnabas.client.mirror.MirrorPace;
import io.barnabas.client.mirror.TopicStatus;
import io.barnabas.config.acl.Operation;
import io.barnabas.console.access.Sight;
import io.barnabas.console.alert.Alert;
import io.barnabas.console.web.Json;
import io.barnabas.observability.status.Permit;
import io.barnabas.protocol.mirror.LinkDescription;
import io.barnabas.protocol.mirror.LinkReport;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.MirrorTopicDescription;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MirrorsRouteTest {
  private static final Sight GUEST =
      new Sight((operation, _, name) -> operation == Operation.DESCRIBE && !name.equals("wages"));
  private static final Sight ADMINISTRATOR = new Sight(Permit.EVERYTHING);

  private static TopicStatus topic(String name, MirrorState state) {
    return new TopicStatus(
        new MirrorTopicDescription(
            name,
            Uuid.ZERO,
            "old",
            state,
            1,
            "id",
            Uuid.ZERO,
            0,
            false,
            List.of(MirrorPartition.NEW)),
        List.of());
  }

  private static MirrorsRoute.Link shown(Sight sight) {
    List<TopicStatus> topics = new ArrayList<>();
    IntStream.range(0, MirrorsRoute.MAX_TOPICS)
        .forEach(i -> topics.add(topic("t" + i, MirrorState.PROMOTED)));
    topics.add(topic("wages", MirrorState.MIRRORING));
    return MirrorsRoute.shown(
        new LinkStatus(
            new LinkDescription("old", 1, Map.of(), List.of(), "id", List.of("wages")),
            Optional.of(
                new LinkReport(
                    "old", 1, 1, "wages", List.of("wages"), List.of("wages"), List.of())),
            topics,
            List.of()),
        new MirrorPace.Estimate(-1, -1),
        sight,
        rows -> MirrorsRoute.Some.of(rows, MirrorsRoute.MAX_TOPICS));
  }

  @Test
  void aHiddenTopicIsNamedNowhere() {
    assertThat(new String(Json.bytes(shown(GUEST)), UTF_8)).contains("t7").doesNotContain("wages");
    assertThat(shown(GUEST).problems().count()).isOne();
    List<Alert> alerts =
        List.of(new Alert("", "MIRROR_FAILED", "old", "wages-0", 0, false, "", true));
    assertThat(GUEST.alerts(alerts)).isEmpty();
    assertThat(ADMINISTRATOR.alerts(alerts)).isEqualTo(alerts);
  }

  @Test
  void aLongListKeepsTheTopicsInTrouble() {
    var topics = shown(ADMINISTRATOR).topics();
    assertThat(topics.count()).isEqualTo(MirrorsRoute.MAX_TOPICS + 1);
    assertThat(topics.shown()).hasSize(MirrorsRoute.MAX_TOPICS);
    assertThat(topics.shown().getFirst().name()).isEqualTo("wages");
  }
}
