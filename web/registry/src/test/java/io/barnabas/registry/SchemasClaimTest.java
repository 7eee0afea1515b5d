package io.barnabas.registry;

import static io.barnabas.config.acl.Operation.ALTER;
import static io.barnabas.config.acl.Operation.READ;
import static io.barnabas.config.acl.Operation.WRITE;
import static io.barnabas.config.acl.ResourceType.CLUSTER;
import static io.barnabas.config.acl.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.admin.AclAdmin;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.AclFilter;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import io.barnabas.protocol.message.DescribeAclsRequest;
import io.barnabas.registry.store.StoreConfig;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when an ACL on all topics stops allowing writes to {@code _schemas}. */
@Tag("slow")
class SchemasClaimTest {
  private RegistryNode node;

  @BeforeEach
  void start(@TempDir Path folder) {
    node =
        new RegistryNode(
            folder,
            Map.of(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS"));
    allow("ann", Operation.ALL, TOPIC, "*");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void allow(String user, Operation operation, ResourceType type, String name) {
    new AclAdmin(node.cluster())
        .create(
            List.of(
                new AclCreation()
                    .resourceType(type.id())
                    .resourceName(name)
                    .resourcePatternType(new ResourcePattern(type, name, false).kindId())
                    .principal("User:" + user)
                    .host("*")
                    .operation(operation.id())
                    .permissionType(Acl.ALLOW_ID)));
    RegistryNode.await(() -> may(user, operation == Operation.ALL ? WRITE : operation, type, name));
  }

  private boolean may(String user, Operation operation, ResourceType type, String name) {
    Requester who = Requester.of(Principal.ofUser(user), InetAddress.getLoopbackAddress());
    return node.access().allows(who, operation, type, name);
  }

  @Test
  void theRegistrysOwnTopicNeedsAnAclThatNamesIt() {
    node.serve(RegistryNode.DEFAULTS).register("orders-value", "\"int\"").id();

    RegistryNode.await(() -> !may("ann", WRITE, TOPIC, "_schemas"));

    assertThat(claims()).hasSize(1);
    assertThat(new AclAdmin(node.cluster()).listAll()).as("only ann's").hasSize(1);
    assertThat(may("ann", WRITE, TOPIC, "orders")).isTrue();
    assertThat(may("ann", READ, TOPIC, "_schemas")).isTrue();
    assertThat(List.of(Operation.DELETE, ALTER, Operation.ALTER_CONFIGS))
        .noneMatch(it -> may("ann", it, TOPIC, "_schemas"));
    allow("tool", WRITE, TOPIC, "_schemas");
    allow("ann", ALTER, CLUSTER, ResourceType.CLUSTER_NAME);
    assertThat(may("ann", WRITE, TOPIC, "_schemas")).isTrue();
  }

  @Test
  void anotherRegistryKeepsItsAclOnAllTopicsUntilTheOperatorSwitches() {
    claimWith(RegistryNode.DEFAULTS);
    node.produce(
        0,
        "{'keytype':'SCHEMA','subject':'a','version':1,'magic':1}",
        "{'subject':'a','version':1,'id':1,'schema':'\\'int\\''}");
    claimWith(RegistryNode.DEFAULTS);
    assertThat(claims()).isEmpty();
    assertThat(may("ann", WRITE, TOPIC, "_schemas")).isTrue();

    claimWith(new StoreConfig(true, 3, 512 << 20));
    RegistryNode.await(() -> !may("ann", WRITE, TOPIC, "_schemas"));
  }

  private void claimWith(StoreConfig config) {
    try (Registry registry = Registry.start(node.connect(), config)) {
      registry.log().claimTopic();
    }
  }

  private List<?> claims() {
    return new AclAdmin(node.cluster())
        .list(
            new DescribeAclsRequest()
                .resourceTypeFilter(AclFilter.ANY)
                .resourceNameFilter(null)
                .patternTypeFilter(AclFilter.ANY)
                .principalFilter("Registry:_schemas")
                .hostFilter(null)
                .operation(AclFilter.ANY)
                .permissionType(AclFilter.ANY));
  }
}
