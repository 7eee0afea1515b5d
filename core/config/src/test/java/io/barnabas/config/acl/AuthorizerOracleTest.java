package io.barnabas.config.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.protocol.Principal;
import io.barnabas.protocol.metadata.AccessControlEntryRecord;
import io.barnabas.protocol.primitive.Uuid;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.junit.jupiter.api.Test;

/** Asks Apache Kafka's own StandardAuthorizer the same questions about the same ACLs. */
class AuthorizerOracleTest {
  private static final List<String> HOSTS =
      List.of("*", "*", "10.1.2.3", "10.1.2.4", "10.1.0.0/16", "10.1.2.4/31", "fd00::/8", "0/0");
  private static final List<String> ADDRESSES =
      List.of("10.1.2.3", "10.1.2.4", "10.1.2.5", "10.2.0.1", "fd00:1::2", "fe00::1");
  private static final List<String> PRINCIPALS =
      List.of("User:ann", "User:bob", "User:*", "Group:ann", "User:a:b", "User:root");

  private final Random random = new Random(19);

  private <T> T one(List<T> of) {
    return of.get(random.nextInt(of.size()));
  }

  private <T> T one(T[] of) {
    return one(List.of(of));
  }

  /** Names of few letters, so that many begin with others. */
  private String name() {
    return random.nextInt(6) == 0
        ? "*"
        : random
            .ints(1 + random.nextInt(4), 0, 3)
            .mapToObj("ab*"::charAt)
            .map(String::valueOf)
            .reduce("", String::concat);
  }

  /** Kafka overlooks the wildcard where a name has more behind a first asterisk. */
  private String askedName() {
    String name = name();
    return name.length() > 1 && name.startsWith("*") ? "a" + name : name;
  }

  private AccessControlEntryRecord randomAcl() {
    return new AccessControlEntryRecord()
        .id(new Uuid(random.nextLong(), random.nextLong()))
        .resourceType(one(List.of(ResourceType.TOPIC, ResourceType.GROUP)).id())
        .resourceName(name())
        .patternType(
            random.nextBoolean() ? PatternType.LITERAL.code() : PatternType.PREFIXED.code())
        .principal(one(PRINCIPALS))
        .host(one(HOSTS))
        .operation(one(Operation.values()).id())
        .permissionType(
            (random.nextInt(3) == 0 ? AclPermissionType.DENY : AclPermissionType.ALLOW).code());
  }

  private static StandardAcl kafkas(AccessControlEntryRecord acl) {
    return new StandardAcl(
        org.apache.kafka.common.resource.ResourceType.fromCode(acl.resourceType()),
        acl.resourceName(),
        PatternType.fromCode(acl.patternType()),
        acl.principal(),
        acl.host(),
        AclOperation.fromCode(acl.operation()),
        AclPermissionType.fromCode(acl.permissionType()));
  }

  /** The same ACLs in both authorizers. */
  private static final class Pair {
    final StandardAuthorizer theirs = new StandardAuthorizer();
    final Authorizer ours;
    Acls acls = Acls.NONE;

    Pair(boolean allowsWithoutAcls) {
      Map<String, Object> configs = new HashMap<>();
      configs.put("super.users", "User:root");
      configs.put("allow.everyone.if.no.acl.found", allowsWithoutAcls);
      theirs.withPluginMetrics(new PluginMetricsImpl(new Metrics(), Map.of()));
      theirs.configure(configs);
      theirs.completeInitialLoad();
      ours = new Authorizer(Set.of("User:root"), allowsWithoutAcls);
    }

    void add(AccessControlEntryRecord acl) {
      theirs.addAcl(idOf(acl.id()), kafkas(acl));
      acls = acls.plus(acl.id(), Acl.of(acl));
    }

    void remove(Uuid id) {
      theirs.removeAcl(idOf(id));
      acls = acls.minus(id);
    }

    private static org.apache.kafka.common.Uuid idOf(Uuid id) {
      return new org.apache.kafka.common.Uuid(id.mostSignificantBits(), id.leastSignificantBits());
    }
  }

  private void compareDecisions(Pair pair, int requests) throws Exception {
    for (int i = 0; i < requests; i++) {
      Principal principal =
          Principal.parse(one(PRINCIPALS.stream().filter(p -> !p.endsWith("*")).toList()));
      InetAddress address = InetAddress.ofLiteral(one(ADDRESSES));
      Operation operation = one(Operation.values());
      ResourceType type = one(List.of(ResourceType.TOPIC, ResourceType.GROUP));
      String name = askedName();
      Requester requester = Requester.of(principal, address);
      RequestContext context = context(principal, address);
      assertThat(pair.ours.allows(pair.acls, requester, operation, type, name))
          .as("%s: %s %s %s of %s", requester, operation, type, name, pair.acls.byId().values())
          .isEqualTo(isAllowedByKafka(pair, context, operation, type, name));
      assertThat(pair.ours.allowsSome(pair.acls, requester, operation, type))
          .as("%s: %s some %s of %s", requester, operation, type, pair.acls.byId().values())
          .isEqualTo(
              pair.theirs.authorizeByResourceType(
                      context,
                      AclOperation.fromCode(operation.id()),
                      org.apache.kafka.common.resource.ResourceType.fromCode(type.id()))
                  == AuthorizationResult.ALLOWED);
    }
  }

  private static RequestContext context(Principal principal, InetAddress address) {
    return new RequestContext(
        new RequestHeader(ApiKeys.METADATA, (short) 9, "client", 1),
        "connection",
        address,
        new KafkaPrincipal(principal.type(), principal.name()),
        new ListenerName("PLAINTEXT"),
        SecurityProtocol.PLAINTEXT,
        ClientInformation.EMPTY,
        false);
  }

  private static boolean isAllowedByKafka(
      Pair pair, RequestContext context, Operation operation, ResourceType type, String name) {
    Action action =
        new Action(
            AclOperation.fromCode(operation.id()),
            new ResourcePattern(
                org.apache.kafka.common.resource.ResourceType.fromCode(type.id()),
                name,
                PatternType.LITERAL),
            1,
            false,
            false);
    return pair.theirs.authorize(context, List.of(action)).getFirst()
        == AuthorizationResult.ALLOWED;
  }

  @Test
  void randomAclsDecideAsInKafka() throws Exception {
    for (Pair pair : List.of(new Pair(true), new Pair(false))) {
      for (int round = 0; round < 300; round++) {
        int count = random.nextInt(12);
        for (int i = 0; i < count; i++) {
          pair.add(randomAcl());
        }
        compareDecisions(pair, 20);
        for (Uuid id : List.copyOf(pair.acls.byId().keySet())) {
          pair.remove(id);
        }
        assertThat(pair.acls).isEqualTo(Acls.NONE);
      }
    }
  }

  /** After a rollback, Kafka has the claim as an ordinary ACL. */
  @Test
  void theRegistrysClaimChangesNoDecisionOfKafka() {
    RequestContext ann = context(Principal.ofUser("ann"), InetAddress.getLoopbackAddress());
    for (boolean allowsWithoutAcls : List.of(true, false)) {
      Pair pair = new Pair(allowsWithoutAcls);
      pair.add(SchemasClaim.ACL.toRecord(new Uuid(1, 1)));
      for (ResourceType type : ResourceType.values()) {
        for (Operation operation : Operation.values()) {
          for (String name : List.of("_schemas", "User:ann", ResourceType.CLUSTER_NAME)) {
            assertThat(isAllowedByKafka(pair, ann, operation, type, name))
                .isEqualTo(allowsWithoutAcls);
          }
        }
      }
    }
  }

  @Test
  void theIdsAreKafkas() {
    for (Operation operation : Operation.values()) {
      assertThat(AclOperation.fromCode(operation.id()).name()).isEqualTo(operation.name());
    }
    for (ResourceType type : ResourceType.values()) {
      assertThat(org.apache.kafka.common.resource.ResourceType.fromCode(type.id()).name())
          .isEqualTo(type.name());
    }
    assertThat(AclOperation.values()).hasSize(Operation.values().length + 2);
    assertThat(PatternType.LITERAL.code())
        .isEqualTo(io.barnabas.config.acl.ResourcePattern.LITERAL_ID);
    assertThat(PatternType.PREFIXED.code())
        .isEqualTo(io.barnabas.config.acl.ResourcePattern.PREFIXED_ID);
    assertThat(AclPermissionType.ALLOW.code()).isEqualTo(Acl.ALLOW_ID);
    assertThat(AclPermissionType.DENY.code()).isEqualTo(Acl.DENY_ID);
  }
}
