package io.barnabas.plugin;

import io.barnabas.config.Listener;
import io.barnabas.config.PluginSettings;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.plugin.ExternalAuthorizer.Question;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.RefusedException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;

/** Runs the plugin named by {@code authorizer.class.name}. */
final class KafkaAuthorizer implements ExternalAuthorizer {
  private static final String TRIAL = "__start_check";

  private final Plugin plugin;
  private final PluginSettings settings;
  private final Peers peers;
  private final Authorizer authorizer;
  private final CompletableFuture<String> clusterId = new CompletableFuture<>();
  private final CompletableFuture<Map<String, CompletableFuture<Void>>> listeners;
  private final List<String> early;

  private record ServerInfo(
      ClusterResource clusterResource,
      int brokerId,
      Collection<Endpoint> endpoints,
      Endpoint interBrokerEndpoint,
      Collection<String> earlyStartListeners)
      implements AuthorizerServerInfo {}

  KafkaAuthorizer(Plugin plugin, PluginSettings settings, Peers peers) {
    this.plugin = plugin;
    this.settings = settings;
    this.peers = peers;
    early = settings.earlyListeners();
    authorizer =
        plugin.configured(Authorizer.class, PluginSettings.AUTHORIZER, settings.originals());
    listeners = clusterId.thenCompose(id -> plugin.starting(() -> startIn(id)));
  }

  private Map<String, CompletableFuture<Void>> startIn(String cluster) {
    List<Endpoint> endpoints = settings.bound().stream().map(KafkaAuthorizer::endpoint).toList();
    Map<String, CompletableFuture<Void>> ready = new HashMap<>();
    authorizer
        .start(
            new ServerInfo(
                new ClusterResource(cluster),
                settings.config().nodeId(),
                endpoints,
                endpoint(settings.mainListener()),
                early))
        .forEach((endpoint, stage) -> ready.put(endpoint.listener(), stage.toCompletableFuture()));
    return ready;
  }

  private static Endpoint endpoint(Listener it) {
    return new Endpoint(
        it.name(), SecurityProtocol.forName(it.protocol().name()), it.host(), it.port());
  }

  CompletionStage<?> start(String cluster) {
    clusterId.complete(cluster);
    return listeners;
  }

  CompletionStage<?> ready() {
    return plugin.starting(
        () -> {
          CompletableFuture.allOf(listeners.get().values().toArray(CompletableFuture[]::new)).get();
          tryOut();
          return true;
        });
  }

  /**
   * Makes a trial call, because a missing or incompatible library would otherwise be noticed only
   * at the first request.
   */
  private void tryOut() {
    var who = Requester.of(Principal.parse("User:" + TRIAL), InetAddress.getLoopbackAddress());
    var topic = new ResourcePattern(typeOf(ResourceType.TOPIC), TRIAL, PatternType.LITERAL);
    try {
      authorizer
          .authorize(
              peers.contextOf(Asker.of(who, ApiKey.METADATA, TRIAL)),
              List.of(new Action(AclOperation.DESCRIBE, topic, 1, false, false)))
          .forEach(_ -> {});
    } catch (Throwable e) {
      // Ignore other errors, which may be transient or caused by the made-up principal.
      if (Plugin.causesOf(e).stream().anyMatch(it -> it instanceof LinkageError)) {
        throw e;
      }
    }
  }

  @Override
  public <T> CompletionStage<T> consult(Executor back, Supplier<T> work) {
    return plugin.call(back, work::get);
  }

  @Override
  public boolean isConsulted() {
    return Plugin.isOwnThread();
  }

  /**
   * Throws until the authorizer is ready for the listener, because without its rules it might allow
   * too much. Kafka keeps the listener closed instead.
   */
  private RequestContext contextOf(Asker asker) {
    RequestContext context = peers.contextOf(asker);
    CompletableFuture<Void> ready = listeners.join().get(context.listenerName());
    if (ready != null
        && ready.state() != Future.State.SUCCESS
        && !early.contains(context.listenerName())) {
      throw plugin.unavailable();
    }
    return context;
  }

  @Override
  public boolean[] allows(Asker asker, List<Question> questions) {
    List<Action> actions = new ArrayList<>(questions.size());
    for (Question it : questions) {
      actions.add(
          new Action(
              AclOperation.fromCode(it.operation().id()),
              new ResourcePattern(typeOf(it.type()), it.name(), PatternType.LITERAL),
              it.references(),
              it.audit() != Audit.NONE,
              it.audit() == Audit.ALL));
    }
    return plugin.run(
        () -> {
          Iterator<AuthorizationResult> results =
              authorizer.authorize(contextOf(asker), actions).iterator();
          boolean[] allowed = new boolean[questions.size()];
          for (int i = 0; i < allowed.length; i++) {
            allowed[i] = results.next() == AuthorizationResult.ALLOWED;
          }
          return allowed;
        });
  }

  @Override
  public boolean allowsSome(Asker asker, Operation operation, ResourceType type) {
    return plugin.run(
            () ->
                authorizer.authorizeByResourceType(
                    contextOf(asker), AclOperation.fromCode(operation.id()), typeOf(type)))
        == AuthorizationResult.ALLOWED;
  }

  private static org.apache.kafka.common.resource.ResourceType typeOf(ResourceType type) {
    return org.apache.kafka.common.resource.ResourceType.fromCode(type.id());
  }

  @Override
  public CompletionStage<Message> administer(Asker asker, Message request, Executor back) {
    return plugin.call(
        back,
        () -> {
          try {
            return KafkaMessages.ours(asker.api(), administer(asker, request));
          } catch (Throwable e) {
            if (Plugin.causesOf(e).stream().anyMatch(KafkaAuthorizer::meansNotImplemented)) {
              throw new RefusedException(
                  ErrorCode.SECURITY_DISABLED,
                  "The authorizer %s does not support %s: it has rules of its own"
                      .formatted(authorizer.getClass().getName(), asker.api()));
            }
            throw e;
          }
        });
  }

  /** Matches by simple name, because Scala and Kotlin each have their own NotImplementedError. */
  private static boolean meansNotImplemented(Throwable failure) {
    return failure instanceof UnsupportedOperationException
        || failure.getClass().getSimpleName().matches("NotImplemented(Error|Exception)");
  }

  private ApiMessage administer(Asker asker, Message request)
      throws ExecutionException, InterruptedException {
    return switch (KafkaMessages.theirs(asker.api(), request)) {
      case CreateAclsRequest it -> create(contextOf(asker), it);
      case DeleteAclsRequest it -> delete(contextOf(asker), it);
      case AbstractRequest it ->
          new DescribeAclsResponseData()
              .setResources(
                  DescribeAclsResponse.aclsResources(
                      authorizer.acls(((DescribeAclsRequest) it).filter())));
    };
  }

  private ApiMessage create(RequestContext context, CreateAclsRequest request)
      throws ExecutionException, InterruptedException {
    List<AclBinding> all =
        request.aclCreations().stream().map(CreateAclsRequest::aclBinding).toList();
    var created =
        authorizer
            .createAcls(context, all.stream().filter(it -> faultOf(it).isEmpty()).toList())
            .iterator();
    CreateAclsResponseData response = new CreateAclsResponseData();
    for (AclBinding acl : all) {
      var result = new CreateAclsResponseData.AclCreationResult();
      (faultOf(acl).isPresent()
              ? faultOf(acl)
              : created.next().toCompletableFuture().get().exception())
          .map(ApiError::fromThrowable)
          .ifPresent(it -> result.setErrorCode(it.error().code()).setErrorMessage(it.message()));
      response.results().add(result);
    }
    return response;
  }

  private static Optional<ApiException> faultOf(AclBinding acl) {
    String name = acl.pattern().name();
    boolean isCluster = acl.pattern().resourceType() == typeOf(ResourceType.CLUSTER);
    return name.isEmpty() || (isCluster && !name.equals(ResourceType.CLUSTER_NAME))
        ? Optional.of(
            new InvalidRequestException(
                "A resource name must not be empty, and the cluster resource must be named "
                    + ResourceType.CLUSTER_NAME))
        : Optional.empty();
  }

  private ApiMessage delete(RequestContext context, DeleteAclsRequest request)
      throws ExecutionException, InterruptedException {
    DeleteAclsResponseData response = new DeleteAclsResponseData();
    for (var deleted : authorizer.deleteAcls(context, request.filters())) {
      response
          .filterResults()
          .add(DeleteAclsResponse.filterResult(deleted.toCompletableFuture().get()));
    }
    return response;
  }
}
