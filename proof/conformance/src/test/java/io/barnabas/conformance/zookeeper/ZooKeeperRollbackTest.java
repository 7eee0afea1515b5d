package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Make;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Timeout(600)
class ZooKeeperRollbackTest {
  private static final AclBinding CLAIM =
      new AclBinding(
          new ResourcePattern(ResourceType.USER, "Registry:_schemas", PatternType.LITERAL),
          new AccessControlEntry(
              "Registry:_schemas", "*", AclOperation.DESCRIBE_TOKENS, AclPermissionType.ALLOW));
  private static final AclBinding DENIAL =
      new AclBinding(
          new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
          new AccessControlEntry("Group:interns", "*", AclOperation.READ, AclPermissionType.DENY));

  @Test
  void theRollbackReviewsZooKeeperAndDropsTheRegistrysClaim(@TempDir Path folder) throws Exception {
    try (Installation cluster = new Installation(folder, Ensemble.of(folder, 1), 1)) {
      cluster.set("authorizer.class.name", "kafka.security.authorizer.AclAuthorizer");
      cluster.set("super.users", "User:ANONYMOUS");
      String[] rollback = {
        "rollback", "--config", Installation.fileOf(cluster.settings(0)).toString()
      };
      cluster.start(Make.barnabas());
      try (Admin admin = cluster.admin()) {
        admin.createAcls(List.of(CLAIM, DENIAL)).all().get();
      }
      cluster.stop();
      assertThat(Installation.barnabas(rollback).output())
          .contains("DENY ACLs for Group:interns", "Nothing was changed");

      cluster.start(Make.barnabas());
      try (Admin admin = cluster.admin()) {
        admin.deleteAcls(List.of(DENIAL.toFilter())).all().get();
      }
      cluster.stop();
      assertThat(Installation.barnabas(rollback).output()).contains("can start");

      cluster.start(OldKafka.V3_9);
      try (Admin admin = cluster.admin()) {
        assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get()).isEmpty();
      }
    }
  }
}
