package io.barnabas.benchmarks.jmh;

import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.Acls;
import io.barnabas.config.acl.Authorizer;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.metadata.AccessControlEntryRecord;
import io.barnabas.protocol.primitive.Uuid;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.acl.AclOperation;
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
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * One decision among 10,000 ACLs, ours and Kafka's StandardAuthorizer's. Each of 2,000 teams has
 * its own user, who may read and write a topic, and all topics and groups that begin as the team's
 * name; each decision is about another team.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class AuthorizerBenchmark {
  private static final int TEAMS = 2000;
  private static final byte LITERAL = PatternType.LITERAL.code();
  private static final byte PREFIXED = PatternType.PREFIXED.code();

  private final InetAddress address = InetAddress.ofLiteral("10.1.2.3");
  private final Authorizer ours = new Authorizer(Set.of("User:admin"), false);
  private final StandardAuthorizer official = official();
  private final Requester[] requesters = new Requester[TEAMS];
  private final RequestContext[] contexts = new RequestContext[TEAMS];
  private final String[] topics = new String[TEAMS];
  private Acls acls = Acls.NONE;
  private int next;

  public AuthorizerBenchmark() {
    for (int team = 0; team < TEAMS; team++) {
      String user = "team-" + team;
      allow(user, ResourceType.TOPIC, "shared-" + team, LITERAL, Operation.READ);
      allow(user, ResourceType.TOPIC, "shared-" + team, LITERAL, Operation.WRITE);
      allow(user, ResourceType.TOPIC, user + ".", PREFIXED, Operation.READ);
      allow(user, ResourceType.TOPIC, user + ".", PREFIXED, Operation.WRITE);
      allow(user, ResourceType.GROUP, user + ".", PREFIXED, Operation.READ);
      requesters[team] = Requester.of(new Principal("User", user), address);
      contexts[team] = context(user);
      topics[team] = user + ".orders";
    }
  }

  private static StandardAuthorizer official() {
    StandardAuthorizer authorizer = new StandardAuthorizer();
    authorizer.withPluginMetrics(new PluginMetricsImpl(new Metrics(), Map.of()));
    authorizer.configure(Map.of("super.users", "User:admin"));
    authorizer.completeInitialLoad();
    return authorizer;
  }

  private void allow(String user, ResourceType type, String name, byte kind, Operation operation) {
    Uuid id = new Uuid(19, acls.byId().size() + 1L);
    AccessControlEntryRecord entry =
        new AccessControlEntryRecord()
            .id(id)
            .resourceType(type.id())
            .resourceName(name)
            .patternType(kind)
            .principal("User:" + user)
            .host("*")
            .operation(operation.id())
            .permissionType(Acl.ALLOW_ID);
    Acl acl = Acl.of(entry);
    acls = acls.plus(id, acl);
    official.addAcl(
        new org.apache.kafka.common.Uuid(id.mostSignificantBits(), id.leastSignificantBits()),
        new StandardAcl(
            org.apache.kafka.common.resource.ResourceType.fromCode(type.id()),
            name,
            PatternType.fromCode(kind),
            entry.principal(),
            "*",
            AclOperation.fromCode(operation.id()),
            org.apache.kafka.common.acl.AclPermissionType.ALLOW));
  }

  private RequestContext context(String user) {
    return new RequestContext(
        new RequestHeader(ApiKeys.PRODUCE, (short) 9, "client", 1),
        "connection",
        address,
        new KafkaPrincipal("User", user),
        new ListenerName("PLAINTEXT"),
        SecurityProtocol.PLAINTEXT,
        ClientInformation.EMPTY,
        false);
  }

  private int team() {
    next = (next + 997) % TEAMS;
    return next;
  }

  /** May the team's user write to its topic? */
  @Benchmark
  public boolean decide() {
    int team = team();
    return ours.allows(acls, requesters[team], Operation.WRITE, ResourceType.TOPIC, topics[team]);
  }

  /** The same by Kafka's StandardAuthorizer. */
  @Benchmark
  public List<AuthorizationResult> decideOfficial() {
    int team = team();
    ResourcePattern topic =
        new ResourcePattern(
            org.apache.kafka.common.resource.ResourceType.TOPIC, topics[team], PatternType.LITERAL);
    return official.authorize(
        contexts[team], List.of(new Action(AclOperation.WRITE, topic, 1, true, true)));
  }
}
