package io.barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Topics;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorCommand;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AclSyncTest {
  private static final String ON = "mirror.acls.enable=true";
  private static final Map<String, String> CLOSED =
      Map.of(
          "authorizer.class.name",
          "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
          "super.users",
          "User:ANONYMOUS");

  private LinkedClusters both;

  private void start(Map<String, String> source, Map<String, String> destination, String... acls) {
    both = new LinkedClusters(source, destination);
    both.create("pay", 0);
    both.addAcls(both.source, acls);
  }

  private void assertAcls(String... expected) {
    assertThat(both.image().acls().byId().values())
        .containsExactlyInAnyOrderElementsOf(Stream.of(expected).map(LinkedClusters::acl).toList());
  }

  @Test
  void grantsComeWithTheirDenialsAndNoneIsOnTheCluster() {
    String[] copied = {
      "ALLOW User:a READ TOPIC p+",
      "DENY User:a READ TOPIC private",
      "ALLOW User:a READ GROUP *",
      "DENY User:a READ GROUP other",
      "ALLOW User:a WRITE TRANSACTIONAL_ID tx+"
    };
    start(CLOSED, CLOSED, copied);
    both.addAcls(
        both.source,
        "ALLOW User:a ALL CLUSTER kafka-cluster",
        "ALLOW User:a READ TOPIC elsewhere",
        "ALLOW User:b READ GROUP other");
    both.link("pay", ON, "mirror.groups.exclude=other");

    assertAcls(copied);
    both.assertListed("acl ALLOW User:a from * ALL on CLUSTER");
  }

  @Test
  void aGrantOnAllTopicsIsCopiedWithAWarning() {
    start(CLOSED, CLOSED, "ALLOW User:a READ TOPIC *");
    both.link("pay", ON);
    both.settle();

    assertAcls("ALLOW User:a READ TOPIC *");
    both.assertListed("acl ALLOW User:a from * READ on TOPIC *: it is copied as a wildcard");
  }

  @Test
  void patternsDoNotReachWhatThisClusterHasOfItsOwn() {
    String[] patterns = {
      "ALLOW User:a READ TOPIC *",
      "ALLOW User:b READ TOPIC pa+",
      "ALLOW User:a READ GROUP *",
      "ALLOW User:a WRITE TRANSACTIONAL_ID *",
      "ALLOW User:c READ TOPIC payroll"
    };
    start(CLOSED, CLOSED, patterns);
    both.create("payroll", 0);
    both.commit(both.source, "g", "pay", 0);
    new Topics(both.destination).create("payroll", 1);
    both.link(".*", ON);
    assertAcls(
        "ALLOW User:a READ TOPIC pay", "ALLOW User:b READ TOPIC pay", "ALLOW User:a READ GROUP g");
    both.assertListed("acl ALLOW User:a from * WRITE on TRANSACTIONAL_ID *: it would also cover");

    both.revoke(patterns);
    both.settle();
    assertAcls();
  }

  @Test
  void aWildcardDoesNotBecomeAnAclThatAllowsChangingTheSchemas() {
    start(CLOSED, CLOSED, "ALLOW User:a WRITE TOPIC *", "ALLOW User:a READ TOPIC *");
    both.create("_schemas", 0);
    new Topics(both.destination).create("payroll", 1);
    both.link("pay", ON, "mirror.schemas.enable=true");

    assertAcls(
        "ALLOW User:a WRITE TOPIC pay",
        "ALLOW User:a READ TOPIC pay",
        "ALLOW User:a READ TOPIC _schemas");
    both.assertListed("acl ALLOW User:a from * WRITE on TOPIC *: it is not copied for _schemas");
  }

  @Test
  void aSuccessorRevokesOnlyWhatTheLinkHasCopied() {
    String own = "ALLOW User:b READ TOPIC pay";
    start(CLOSED, CLOSED, "ALLOW User:a READ TOPIC pay", own);
    both.addAcls(both.destination, own);
    both.link("pay", ON);
    both.revoke("ALLOW User:a READ TOPIC pay", own);
    both.restartCoordinator();
    both.settle();

    assertAcls(own);
    both.assertListed("acl ALLOW User:b from * READ on TOPIC pay: the source does not have it");
    assertThat(MirrorLink.all(both.image()).getFirst().copiedAcls()).isEmpty();
  }

  @Test
  void aPromotedTopicKeepsItsAclsAndARevocationIsListed() {
    start(CLOSED, CLOSED, "ALLOW User:a WRITE TOPIC pay");
    both.create("other", 0);
    both.link(".*", ON);
    both.change(MirrorCommand.Action.CUTOVER, "pay");
    both.awaitPromoted("pay");
    both.revoke("ALLOW User:a WRITE TOPIC pay");
    both.addAcls(both.source, "DENY User:* WRITE TOPIC pay");
    both.settle();

    assertAcls("ALLOW User:a WRITE TOPIC pay");
    both.assertListed("acl ALLOW User:a from * WRITE on TOPIC pay: the source has revoked it");
  }

  @Test
  void aDenialWithoutEffectHereTakesItsGrantsAwayAndTheTopicStaysClosed() {
    start(CLOSED, LinkedClusters.AUTHORIZER, "ALLOW User:* READ TOPIC pay");
    both.link("pay", ON);
    both.addAcls(both.source, "DENY Group:interns READ TOPIC p+");
    both.settle();

    assertAcls("DENY Mirror:nobody ALL TOPIC pay");
    both.assertListed("acl Group:interns", "acl ALLOW User:* from * READ on TOPIC pay: a DENY ACL");
  }

  @Test
  void losingSightOfTheAclsIsAProblemAndHoldsNewTopicsBack() {
    start(LinkedClusters.AUTHORIZER, CLOSED, "ALLOW User:* ALL TOPIC *");
    both.link(".*", ON);
    both.addAcls(both.source, "DENY User:* DESCRIBE CLUSTER kafka-cluster");
    both.create("secret", 0);
    both.settle();
    assertThat(both.report().problem()).startsWith("Revoked ACLs may still apply");
    assertThat(both.image().topics().find("secret")).isNull();

    both.command(new MirrorCommand.Alter(Map.of(), List.of(LinkSettings.ACLS_ENABLE)));
    both.settle();
    both.assertListed("acls: ACLs copied earlier remain");
    assertThat(both.image().topics().find("secret")).isNotNull();
  }

  @Test
  void aNewWildcardDoesNotReachAPromotedTopicWithoutItsDenial() {
    var linked = new LinkedClusters(LinkedClusters.AUTHORIZER, LinkedClusters.AUTHORIZER);
    linked.create("pay.secret", 1);
    linked.create("pay.open", 1);
    linked.link(".*", "mirror.acls.enable=true");
    linked.change(MirrorCommand.Action.CUTOVER, "pay.secret");
    linked.awaitPromoted("pay.secret");

    linked.addAcls(
        linked.source, "ALLOW User:* ALL TOPIC pay+", "DENY User:b READ TOPIC pay.secret");
    linked.settle();

    assertThat(linked.image().acls().byId().values())
        .containsExactly(LinkedClusters.acl("ALLOW User:* ALL TOPIC pay.open"));
  }
}
