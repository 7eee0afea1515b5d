package io.barnabas.plugin;

import static io.barnabas.plugin.PluginNode.CALLS;
import static io.barnabas.plugin.PluginNode.DIRECT;
import static io.barnabas.plugin.PluginNode.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.plugin.ExternalAuthorizer.Audit;
import io.barnabas.plugin.ExternalAuthorizer.Question;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreateAclsResponse;
import io.barnabas.protocol.message.DeleteAclsRequest;
import io.barnabas.protocol.message.DeleteAclsResponse;
import io.barnabas.protocol.message.DescribeAclsRequest;
import io.barnabas.protocol.message.DescribeAclsResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class KafkaAuthorizerTest {
  private static final String GUARD = "authorizer.class.name=" + Guard.class.getName();
  private static final Principal ANN = Principal.ofUser("ann");
  private static final Asker FETCH = PluginNode.asker(ANN, ApiKey.FETCH);
  private static final byte ANY = 1;

  @AutoClose private final PluginNode node = new PluginNode();

  /**
   * An authorizer that denies access to secrets and stores ACLs. The setting {@code acme.fault}
   * injects faults.
   */
  public static final class Guard implements Authorizer {
    private final List<AclBinding> acls = new CopyOnWriteArrayList<>();
    private String fault = "";

    @Override
    public void configure(Map<String, ?> configs) {
      fault = String.valueOf(configs.get("acme.fault"));
    }

    @Override
    public Map<Endpoint, CompletableFuture<Void>> start(AuthorizerServerInfo info) {
      CALLS.add("start " + info.clusterResource().clusterId() + " " + info.brokerId());
      CompletableFuture<Void> ready =
          fault.equals("loading")
              ? new CompletableFuture<>()
              : CompletableFuture.completedFuture(null);
      return info.endpoints().stream().collect(Collectors.toMap(it -> it, _ -> ready));
    }

    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext who, List<Action> all) {
      CALLS.add(
          "%s at %s by %s, request %d"
              .formatted(who.principal(), who.listenerName(), who.clientId(), who.requestType()));
      return switch (fault) {
        case "library" -> throw new NoClassDefFoundError("com/acme/Json");
        case "throwing" -> throw new IllegalStateException("the agent is down");
        case "silent" -> List.of();
        default -> all.stream().map(Guard::decide).toList();
      };
    }

    private static AuthorizationResult decide(Action it) {
      var resource = it.resourcePattern();
      CALLS.add(
          "%s %s %s x%d logs %b/%b"
              .formatted(
                  it.operation(),
                  resource.resourceType(),
                  resource.name(),
                  it.resourceReferenceCount(),
                  it.logIfAllowed(),
                  it.logIfDenied()));
      return resource.name().equals("news")
          ? AuthorizationResult.ALLOWED
          : AuthorizationResult.DENIED;
    }

    @Override
    public List<CompletableFuture<AclCreateResult>> createAcls(
        AuthorizableRequestContext who, List<AclBinding> all) {
      return all.stream().map(this::create).map(CompletableFuture::completedFuture).toList();
    }

    private AclCreateResult create(AclBinding acl) {
      if (acl.pattern().name().equals("secret")) {
        return new AclCreateResult(new PolicyViolationException("not that one"));
      }
      acls.add(acl);
      return AclCreateResult.SUCCESS;
    }

    @Override
    public List<CompletableFuture<AclDeleteResult>> deleteAcls(
        AuthorizableRequestContext who, List<AclBindingFilter> filters) {
      List<AclBinding> found = acls(filters.getFirst());
      acls.removeAll(found);
      var results = found.stream().map(AclDeleteResult.AclBindingDeleteResult::new).toList();
      return List.of(CompletableFuture.completedFuture(new AclDeleteResult(results)));
    }

    @Override
    public List<AclBinding> acls(AclBindingFilter filter) {
      return switch (fault) {
        case "rules" -> throw new UnsupportedOperationException();
        case "scala" -> throw new NotImplementedError();
        case "throwing" -> throw new IllegalStateException("the agent is down");
        default -> acls.stream().filter(filter::matches).toList();
      };
    }

    @Override
    public void close() {
      CALLS.add("closed");
    }
  }

  private static final class NotImplementedError extends Error {}

  private static CompletionStage<boolean[]> ask(Plugins plugins, Asker who, Question... questions) {
    ExternalAuthorizer authorizer = plugins.authorizer().orElseThrow();
    return authorizer.consult(DIRECT, () -> authorizer.allows(who, List.of(questions)));
  }

  private static Question reading(String topic) {
    return new Question(Operation.READ, ResourceType.TOPIC, topic, 1, Audit.ALL);
  }

  private static CompletionStage<Message> administer(Plugins plugins, Message request) {
    Asker asker = PluginNode.asker(ANN, ApiKey.forId(request.apiKey()));
    return plugins.authorizer().orElseThrow().administer(asker, request, DIRECT);
  }

  private static CreateAclsRequest.AclCreation acl(ResourceType type, String name) {
    return new CreateAclsRequest.AclCreation()
        .resourceType(type.id())
        .resourceName(name)
        .resourcePatternType(PatternType.LITERAL.code())
        .principal("User:ann")
        .host("*")
        .operation(AclOperation.WRITE.code())
        .permissionType(AclPermissionType.ALLOW.code());
  }

  private static DescribeAclsRequest allAcls() {
    return new DescribeAclsRequest()
        .resourceTypeFilter(ANY)
        .resourceNameFilter(null)
        .patternTypeFilter(ANY)
        .principalFilter(null)
        .hostFilter(null)
        .operation(ANY)
        .permissionType(ANY);
  }

  @Test
  void thePluginIsStartedOnceToldWhoAsksForWhatAndClosed() {
    Plugins plugins = node.start(GUARD, "node.id=5");
    Plugins.await(plugins.start("cluster", DIRECT));
    var answers =
        ask(
            plugins,
            PluginNode.asker(plugins.admit("staff", ANN), ApiKey.FETCH),
            reading("secret"),
            new Question(Operation.DESCRIBE_CONFIGS, ResourceType.GROUP, "news", 3, Audit.ALLOWED),
            new Question(Operation.WRITE, ResourceType.TRANSACTIONAL_ID, "id", 1, Audit.NONE));
    assertThat(Plugins.await(answers)).containsExactly(false, true, false);
    node.close();
    assertThat(CALLS)
        .containsExactly(
            "start cluster 5",
            "User:ann at STAFF by app, request 1",
            "READ TOPIC secret x1 logs true/true",
            "DESCRIBE_CONFIGS GROUP news x3 logs true/false",
            "WRITE TRANSACTIONAL_ID id x1 logs false/false",
            "closed");
  }

  @ParameterizedTest
  @CsvSource({"WRITE, PRODUCE", "READ, FETCH", "DELETE, METADATA"})
  void anHttpCallerLooksLikeAKafkaRequestAtTheMainListener(Operation operation, ApiKey api) {
    ExternalAuthorizer authorizer = node.start(GUARD).authorizer().orElseThrow();
    Requester who = FETCH.requester();
    assertThat(authorizer.allowsOverHttp(who, "console", operation, ResourceType.TOPIC, "news"))
        .isTrue();
    assertThat(CALLS).contains("User:ann at PLAINTEXT by console, request " + api.id());
  }

  @ParameterizedTest
  @ValueSource(strings = {"throwing", "silent"})
  void aPluginThatGivesNoDecisionStartsButAllowsNothing(String fault) {
    Plugins plugins = node.start(GUARD, "acme.fault=" + fault);
    Plugins.await(plugins.ready(DIRECT));
    assertRefused(ask(plugins, FETCH, reading("news")), ErrorCode.UNKNOWN_SERVER_ERROR);
    assertThat(node.failuresOf(Guard.class)).isOne();
  }

  @Test
  void aMissingLibraryStopsTheStart() {
    Plugins plugins = node.start(GUARD, "acme.fault=library");
    assertThatThrownBy(() -> Plugins.await(plugins.ready(DIRECT)))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("com/acme/Json");
    assertThat(CALLS).contains("User:__start_check at PLAINTEXT by __start_check, request 3");
  }

  @Test
  void onlyEarlyListenersAreServedWhileThePluginLoadsItsRules() {
    Plugins plugins = node.start(GUARD, "acme.fault=loading", "early.start.listeners=PLAINTEXT");
    Asker staff = PluginNode.asker(plugins.admit("STAFF", ANN), ApiKey.FETCH);
    assertRefused(ask(plugins, staff, reading("news")), ErrorCode.REQUEST_TIMED_OUT);
    assertThat(Plugins.await(ask(plugins, FETCH, reading("news")))).containsExactly(true);
  }

  @Test
  void aclsAreCreatedListedAndDeletedByThePlugin() {
    Plugins plugins = node.start(GUARD);
    var creations =
        List.of(
            acl(ResourceType.TOPIC, ""),
            acl(ResourceType.TOPIC, "secret"),
            acl(ResourceType.CLUSTER, "other"),
            acl(ResourceType.TOPIC, "orders"));
    var created = administer(plugins, new CreateAclsRequest().creations(creations));
    assertThat(((CreateAclsResponse) Plugins.await(created)).results())
        .map(it -> ErrorCode.forCode(it.errorCode()))
        .containsExactly(
            ErrorCode.INVALID_REQUEST,
            ErrorCode.POLICY_VIOLATION,
            ErrorCode.INVALID_REQUEST,
            ErrorCode.NONE);
    assertThat(((DescribeAclsResponse) Plugins.await(administer(plugins, allAcls()))).resources())
        .map(it -> it.resourceName() + " " + it.acls().getFirst().principal())
        .containsExactly("orders User:ann");
    assertThat(writesSomeTopic(plugins)).isTrue();

    var filter =
        new DeleteAclsRequest.DeleteAclsFilter()
            .resourceTypeFilter(ANY)
            .resourceNameFilter("orders")
            .patternTypeFilter(ANY)
            .principalFilter(null)
            .hostFilter(null)
            .operation(ANY)
            .permissionType(ANY);
    var deleted = administer(plugins, new DeleteAclsRequest().filters(List.of(filter)));
    assertThat(((DeleteAclsResponse) Plugins.await(deleted)).filterResults())
        .flatMap(it -> it.matchingAcls())
        .map(it -> it.resourceName())
        .containsExactly("orders");
    assertThat(writesSomeTopic(plugins)).isFalse();
  }

  private static boolean writesSomeTopic(Plugins plugins) {
    ExternalAuthorizer it = plugins.authorizer().orElseThrow();
    return Plugins.await(
        it.consult(DIRECT, () -> it.allowsSome(FETCH, Operation.WRITE, ResourceType.TOPIC)));
  }

  @Test
  void anAclOfAnUnknownKindIsTheClientsFault() {
    var unknown = List.of(acl(ResourceType.TOPIC, "orders").operation(AclOperation.UNKNOWN.code()));
    var request = new CreateAclsRequest().creations(unknown);
    assertRefused(administer(node.start(GUARD), request), ErrorCode.INVALID_REQUEST);
    assertThat(node.failuresOf(Guard.class)).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "rules, SECURITY_DISABLED, 0",
    "scala, SECURITY_DISABLED, 0",
    "throwing, UNKNOWN_SERVER_ERROR, 1"
  })
  void keepingNoAclsIsNoFailure(String fault, ErrorCode error, long failures) {
    assertRefused(administer(node.start(GUARD, "acme.fault=" + fault), allAcls()), error);
    assertThat(node.failuresOf(Guard.class)).isEqualTo(failures);
  }

  @Test
  void aFailureIsAnsweredOnlyWhereTheResponseCanShowIt() {
    short version = ApiKey.CREATE_ACLS.highestVersion();
    var one = new CreateAclsRequest().creations(List.of(acl(ResourceType.TOPIC, "orders")));
    var answer = KafkaMessages.errorResponse(ApiKey.CREATE_ACLS, version, one).orElseThrow();
    assertThat(((CreateAclsResponse) answer).results())
        .map(it -> ErrorCode.forCode(it.errorCode()))
        .containsExactly(ErrorCode.UNKNOWN_SERVER_ERROR);
    assertThat(KafkaMessages.errorResponse(ApiKey.CREATE_ACLS, version, new CreateAclsRequest()))
        .isEmpty();
  }
}
