package io.barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Topics;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.mirror.MirrorCommand;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class SchemaSelectionTest {
  private static final String SCHEMAS = "_schemas";

  private final LinkedClusters both = new LinkedClusters(LinkedClusters.AUTHORIZER, Map.of());

  @ParameterizedTest
  @CsvSource({
    ".*, mirror.acls.enable=false, true",
    "t, mirror.acls.enable=false, true",
    "none.*, mirror.acls.enable=false, false",
    ".*, mirror.schemas.enable=false, false",
    "t, mirror.topics.exclude=_.*, false"
  })
  void schemasFollowTheirTopicsUnlessASettingSaysOtherwise(
      String topics, String setting, boolean isMirrored) {
    List.of("t", SCHEMAS).forEach(it -> both.create(it, 1));

    both.link(topics, setting);

    assertThat(MirrorTopic.isReadOnly(both.image(), SCHEMAS)).isEqualTo(isMirrored);
    assertThat(ClusterState.SCHEMA_ID_GAPS.get(both.image()) > 0)
        .isEqualTo(!MirrorTopic.all(both.image()).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "absent,",
    "empty,",
    "hidden, the source responds with TOPIC_AUTHORIZATION_FAILED",
    "unreadable, the source responds with TOPIC_AUTHORIZATION_FAILED",
    "own, this cluster has schemas of its own"
  })
  void schemasThatWereNotAskedForAndCannotBeCopiedHoldNothingUp(String obstacle, String reason) {
    both.create("t", 1);
    if (!obstacle.equals("absent")) {
      both.create(SCHEMAS, obstacle.equals("empty") ? 0 : 1);
    }
    switch (obstacle) {
      case "hidden" -> both.addAcls(both.source, "ALLOW User:x ALL TOPIC _schemas");
      case "unreadable" -> both.addAcls(both.source, "ALLOW User:* DESCRIBE TOPIC _schemas");
      case "own" -> registerHere();
      default -> {}
    }

    both.link("t");

    assertThat(MirrorTopic.of(both.image(), SCHEMAS)).isEmpty();
    assertThat(both.report().differences()).isEmpty();
    assertThat(both.differences()).allMatch(it -> it.startsWith("REMARK"));
    assertThat(both.report().notCopied())
        .hasSize(reason == null ? 0 : 1)
        .allMatch(it -> it.startsWith("topic _schemas: " + reason));
  }

  @Test
  void schemasOfItsOwnAreAnAlertIfTheLinkSelectsTheSources() {
    both.create(SCHEMAS, 0);
    registerHere();
    both.link(".*");
    assertThat(both.differences()).isEmpty();

    both.produce(SCHEMAS, 1);
    both.settle();

    assertThat(both.report().alerts()).singleElement().asString().contains("schemas of its own");
  }

  @Test
  void theSourcesOtherApplicationsKeepTheirRegistryAfterACutover() {
    List.of("t", SCHEMAS).forEach(it -> both.create(it, 1));
    both.link("t");
    int gaps = ClusterState.SCHEMA_ID_GAPS.get(both.image());

    both.change(MirrorCommand.Action.CUTOVER);
    both.awaitPromoted(SCHEMAS);
    both.produce(SCHEMAS, 1);
    both.settle();

    assertThat(both.report().alerts()).isEmpty();
    assertThat(both.verified()).allMatch(it -> it.startsWith("REMARK") && !it.contains(SCHEMAS));
    assertThat(ClusterState.SCHEMA_ID_GAPS.get(both.image())).isGreaterThan(gaps);
  }

  @Test
  void aLinkThatHasPromotedItsTopicsLeavesTheRegistryWritable() {
    both.create("t", 1);
    both.link(".*");
    both.change(MirrorCommand.Action.FAILOVER);
    both.awaitPromoted("t");

    both.create(SCHEMAS, 1);
    both.settle();

    assertThat(MirrorTopic.of(both.image(), SCHEMAS)).isEmpty();
  }

  private void registerHere() {
    new Topics(both.destination).create(SCHEMAS, 1);
    both.passMs(1_000);
    assertThat(new Topics(both.leaderOf(SCHEMAS)).produce(SCHEMAS, 0, Topics.batch(10)).errorCode())
        .isZero();
  }
}
