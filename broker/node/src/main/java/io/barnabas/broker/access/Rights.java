package io.barnabas.broker.access;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.observability.status.AuditEvent.Kind;
import io.barnabas.plugin.ExternalAuthorizer.Audit;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.primitive.Uuid;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the sender of one request may do. Methods without an operation check the one that {@link
 * ApiPermissions} declares for the request's API.
 */
public final class Rights {
  private static final Set<Operation> CHANGES =
      EnumSet.of(
          Operation.CREATE,
          Operation.DELETE,
          Operation.ALTER,
          Operation.ALTER_CONFIGS,
          Operation.CREATE_TOKENS);

  private static final int MAX_SHOWN_CHARS = 255;

  private final AccessControl control;
  private final Requester requester;
  private final ApiKey api;
  private final @Nullable AuthorizationDecisions verdicts;

  /** Null while there are none. An authorizer plugin's thread adds changes too. */
  private volatile @Nullable Set<PendingChanges.Change> changes;

  Rights(
      AccessControl control,
      Requester requester,
      ApiKey api,
      @Nullable AuthorizationDecisions verdicts) {
    this.verdicts = verdicts;
    this.control = control;
    this.requester = requester;
    this.api = api;
  }

  /** Null unless a plugin decides. */
  public @Nullable AuthorizationDecisions verdicts() {
    return verdicts;
  }

  /** Asks the plugin about what a request names. To be called on its thread. */
  public void prepare(Message request, short version) {
    new AuthorizationPrefetch(
            needs(), Objects.requireNonNull(verdicts), control, requester.principal(), version)
        .run(request);
  }

  private RequiredPermissions<?> needs() {
    return ApiPermissions.of(api, control.trustsBrokers());
  }

  public Operation operationOn(ResourceType type) {
    return needs().operationOn(type);
  }

  /** Whether the client has the permission on the cluster that replaces the API's others. */
  public boolean coverAll() {
    Operation shortcut = needs().shortcut();
    return shortcut != null && coverCluster(shortcut);
  }

  /**
   * Runs work that needs permissions which the request does not name. With a plugin it runs on
   * another thread, so it must touch no state of a shard. Completes on the request's shard.
   */
  public <T> CompletionStage<T> decide(Supplier<T> work) {
    return verdicts == null
        ? CompletableFuture.completedStage(work).thenApply(Supplier::get)
        : verdicts.decide(work);
  }

  /** {@link #decide} as a step of {@code thenCompose}. */
  public <T, R> Function<T, CompletionStage<R>> deciding(Function<T, R> work) {
    return value -> decide(() -> work.apply(value));
  }

  /** Gets a plugin's verdicts on more topics, such as those of a session. */
  public CompletionStage<?> prepareTopics(Supplier<Stream<@Nullable String>> names) {
    if (verdicts == null) {
      return CompletableFuture.completedStage(true);
    }
    List<String> known = names.get().filter(Objects::nonNull).toList();
    Operation operation = operationOn(ResourceType.TOPIC);
    return verdicts.decide(() -> verdicts.ask(operation, ResourceType.TOPIC, known, Audit.ALL));
  }

  /** Whether there is anything that some clients may not do. */
  public boolean areLimited() {
    return control.isOn();
  }

  /** Whether a super user or an ACL, and no mere lack of ACLs, lets it act for the cluster. */
  public boolean areOfNamedBroker() {
    return verdicts == null ? control.namesBroker(requester) : verdicts.isBroker();
  }

  /**
   * Whether the client may do what it has asked for by name. A refusal is audited at once, and a
   * change through {@link #takeChanges}.
   */
  public boolean allow(Operation operation, ResourceType type, String name) {
    return noted(has(operation, type, name, Audit.ALL), operation, type, name);
  }

  public boolean allow(ResourceType type, String name) {
    return allow(operationOn(type), type, name);
  }

  public boolean allowOnCluster() {
    return allow(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
  }

  /** As {@link #allow}, on the cluster. */
  public boolean allowOnCluster(Operation operation) {
    return allow(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
  }

  /** The same for a topic, where a right to do it to all the cluster will do, too. */
  public boolean allowOnTopicOrCluster(Operation operation, String topic) {
    boolean isAllowed =
        coverCluster(operation) || has(operation, ResourceType.TOPIC, topic, Audit.ALL);
    return noted(isAllowed, operation, ResourceType.TOPIC, topic);
  }

  private boolean noted(boolean isAllowed, Operation operation, ResourceType type, String name) {
    if (!isAllowed) {
      audit(Kind.REFUSED, text(operation, type, name));
    } else if (CHANGES.contains(operation) && api != ApiKey.DESCRIBE_CLUSTER) {
      expect(ChangeResults.resource(type, name), text(operation, type, name));
    }
    return isAllowed;
  }

  private static String text(Operation operation, ResourceType type, String name) {
    return operation + " " + type + " " + name;
  }

  private void audit(Kind kind, String what) {
    control.audit(kind, requester, what + " (" + api.apiName() + ")");
  }

  private synchronized void expect(String resource, String text) {
    Set<PendingChanges.Change> known = Objects.requireNonNullElseGet(changes, LinkedHashSet::new);
    known.add(new PendingChanges.Change(resource, text));
    changes = known;
  }

  /** Adds a command for a mirror link to the request's changes. */
  public void expectMirrorChange(String link, String command) {
    expect(ChangeResults.mirrorLink(link), "mirror " + link + ": " + command);
  }

  /** Adds an offset reset, which needs no more than READ, to the request's changes. */
  public void expectReset(String group) {
    expect(
        ChangeResults.resource(ResourceType.GROUP, group), "reset the offsets of group " + group);
  }

  /** Removes the changes that were authorized so far. The caller must report their outcome. */
  public PendingChanges takeChanges() {
    if (changes == null) {
      return PendingChanges.NONE;
    }
    synchronized (this) {
      List<PendingChanges.Change> taken = changes == null ? List.of() : List.copyOf(changes);
      changes = null;
      return new PendingChanges(taken, this::auditChange);
    }
  }

  private void auditChange(String what, boolean isRoutine) {
    if (isRoutine) {
      control.auditRoutine(requester, what + " (" + api.apiName() + ")");
    } else {
      audit(Kind.CHANGED, what);
    }
  }

  /** The same for a topic that has an id instead of a name. One that is not there is no secret. */
  public boolean allowTopic(Operation operation, @Nullable String name, Uuid id) {
    String known = control.topicName(name, id);
    return known == null || allow(operation, ResourceType.TOPIC, known);
  }

  public boolean allowTopic(@Nullable String name, Uuid id) {
    return allowTopic(operationOn(ResourceType.TOPIC), name, id);
  }

  /** The name of a topic, null where the cluster has none with the id. */
  public @Nullable String topicName(Uuid id) {
    return control.topicName(id);
  }

  /** Whether the client may do something that it has not asked for by name, as to see a topic. */
  public boolean cover(Operation operation, ResourceType type, String name) {
    // Kafka keeps only what these leave out from a plugin's audit log.
    boolean isListing =
        api == ApiKey.METADATA
            || api == ApiKey.DESCRIBE_TOPIC_PARTITIONS
            || api == ApiKey.LIST_GROUPS;
    return has(operation, type, name, isListing ? Audit.ALLOWED : Audit.ALL);
  }

  public boolean cover(ResourceType type, String name) {
    return cover(operationOn(type), type, name);
  }

  private boolean has(Operation operation, ResourceType type, String name, Audit audit) {
    return verdicts == null
        ? control.allows(requester, operation, type, name)
        : verdicts.allows(operation, type, name, audit);
  }

  /** The same for a topic that may have an id instead of a name. */
  public boolean coverTopic(Operation operation, @Nullable String name, Uuid id) {
    String known = control.topicName(name, id);
    return known == null || cover(operation, ResourceType.TOPIC, known);
  }

  /** Whether the client may do something to the cluster itself, or else needs another right. */
  public boolean coverCluster(Operation operation) {
    return cover(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
  }

  /** Whether there can be a resource of the type to which the client may do something. */
  public boolean coverSome(Operation operation, ResourceType type) {
    return verdicts == null
        ? control.allowsSome(requester, operation, type)
        : verdicts.allows(operation, type, null, Audit.ALLOWED);
  }

  /**
   * Makes sure that the client may do what it has asked for.
   *
   * @throws RefusedException where it may not
   */
  public void require(Operation operation, ResourceType type, String name) {
    if (!allow(operation, type, name)) {
      throw denial(operation, type, name);
    }
  }

  public void require(ResourceType type, String name) {
    require(operationOn(type), type, name);
  }

  /** As {@link #require}, on the cluster. */
  public void requireOnCluster() {
    require(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
  }

  /** Starts something if the client may do it; else the stage fails as {@link #require} does. */
  public <T> CompletionStage<T> ifAllowed(
      Operation operation,
      ResourceType type,
      String name,
      Supplier<? extends CompletionStage<T>> action) {
    try {
      require(operation, type, name);
      return action.get();
    } catch (RefusedException e) {
      return CompletableFuture.failedStage(e);
    }
  }

  /** The same for what concerns the cluster itself. */
  public <T> CompletionStage<T> ifAllowed(
      Operation operation, Supplier<? extends CompletionStage<T>> action) {
    return ifAllowed(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME, action);
  }

  public <T> CompletionStage<T> ifAllowed(
      ResourceType type, String name, Supplier<? extends CompletionStage<T>> action) {
    return ifAllowed(operationOn(type), type, name, action);
  }

  public <T> CompletionStage<T> ifAllowedOnCluster(Supplier<? extends CompletionStage<T>> action) {
    return ifAllowed(operationOn(ResourceType.CLUSTER), action);
  }

  /** Whether the client may deal with delegation tokens: it has a name, and not by a token. */
  public boolean coverTokens() {
    return !requester.principal().isDelegate()
        && !requester.principal().equals(Principal.ANONYMOUS);
  }

  /** Whether the client might be allowed more without its groups. */
  public boolean haveGroupDenials() {
    return control.hasGroupDenials(requester);
  }

  /** Tells the audit log of a completed change that needs no ACL. */
  public void noteChange(String what) {
    audit(Kind.CHANGED, what);
  }

  /**
   * A refusal that names the user and the missing ACL. The name must come from the request, so that
   * it reveals nothing.
   */
  public RefusedException denial(Operation operation, ResourceType type, String name) {
    return new RefusedException(
        refusal(type).error(),
        "Authorization failed. %s lacks the permission %s on the %s%s"
            .formatted(
                requester.principal(),
                operation,
                type.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                type == ResourceType.CLUSTER
                    ? ""
                    : " " + name.substring(0, Math.min(name.length(), MAX_SHOWN_CHARS))));
  }

  public RefusedException denial(ResourceType type, String name) {
    return denial(operationOn(type), type, name);
  }

  public RefusedException clusterDenial() {
    return denial(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
  }

  /** What to tell who may not do something to a resource of a type. */
  public static RefusedException refusal(ResourceType type) {
    ErrorCode error =
        switch (type) {
          case TOPIC -> ErrorCode.TOPIC_AUTHORIZATION_FAILED;
          case GROUP -> ErrorCode.GROUP_AUTHORIZATION_FAILED;
          case CLUSTER, USER -> ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
          case TRANSACTIONAL_ID -> ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
          case DELEGATION_TOKEN -> ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
        };
    return new RefusedException(error, error.message());
  }

  /** All that the client may do to a topic, a group or the cluster, as bits (KIP-430). */
  public int operationsOn(ResourceType type, String name) {
    if (verdicts != null) {
      verdicts.askAllOperations(type, name);
    }
    int bits = 0;
    for (Operation operation : type.operations()) {
      bits |= cover(operation, type, name) ? 1 << operation.id() : 0;
    }
    return bits;
  }

  /** The same for the cluster; nothing for who may not describe it. */
  public int operationsOnCluster() {
    return allowOnCluster(ApiPermissions.TO_SEE_CLUSTER)
        ? operationsOn(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)
        : 0;
  }
}
