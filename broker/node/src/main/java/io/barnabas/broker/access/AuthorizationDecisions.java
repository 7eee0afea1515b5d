package io.barnabas.broker.access;

import static io.barnabas.broker.access.ApiPermissions.TO_SUBSCRIBE;
import static io.barnabas.environment.Stages.outcome;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.environment.Shard;
import io.barnabas.plugin.Asker;
import io.barnabas.plugin.ExternalAuthorizer;
import io.barnabas.plugin.ExternalAuthorizer.Audit;
import io.barnabas.plugin.ExternalAuthorizer.Question;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Caches an authorizer plugin's decisions for one request. Only code on a plugin thread calls the
 * plugin; code on a shard reads the cached decisions.
 */
public final class AuthorizationDecisions {
  private final ExternalAuthorizer authorizer;
  private final Asker asker;
  private final Shard shard;
  private final boolean trustsBrokers;
  private final Map<Right, Boolean> known = new ConcurrentHashMap<>(2);
  private volatile boolean hasGap;
  private @Nullable CompletionStage<?> last;

  /**
   * An operation on a resource.
   *
   * @param name null for any resource of the type
   */
  private record Right(Operation operation, ResourceType type, @Nullable String name) {}

  AuthorizationDecisions(
      ExternalAuthorizer authorizer, Asker asker, Shard shard, boolean trustsBrokers) {
    this.authorizer = authorizer;
    this.asker = asker;
    this.shard = shard;
    this.trustsBrokers = trustsBrokers;
  }

  /**
   * Whether access was denied because no decision was cached, for example for a topic id that was
   * unknown during the prefetch.
   */
  public boolean hasGap() {
    return hasGap;
  }

  /** Authorizes the resources in one plugin call, and returns whether all are allowed. */
  boolean ask(Operation operation, ResourceType type, Collection<String> names, Audit audit) {
    Map<String, Integer> references = LinkedHashMap.newLinkedHashMap(names.size());
    names.forEach(name -> references.merge(name, 1, Integer::sum));
    List<Question> questions = new ArrayList<>(references.size());
    references.forEach(
        (name, count) -> questions.add(new Question(operation, type, name, count, audit)));
    return ask(questions);
  }

  void askAllOperations(ResourceType type, String name) {
    ask(type.operations().stream().map(it -> new Question(it, type, name, 1, Audit.NONE)).toList());
  }

  private boolean ask(List<Question> questions) {
    if (questions.isEmpty() || !authorizer.isConsulted()) {
      return questions.isEmpty();
    }
    boolean[] answers = authorizer.allows(asker, questions);
    boolean areAllAllowed = true;
    for (int i = 0; i < answers.length; i++) {
      Question it = questions.get(i);
      boolean isAllowed =
          answers[i] || (trustsBrokers && it.operation() != Operation.CLUSTER_ACTION && isBroker());
      // Keep the first decision, because it determined which other permissions were checked.
      areAllAllowed &=
          known.computeIfAbsent(new Right(it.operation(), it.type(), it.name()), _ -> isAllowed);
    }
    return areAllAllowed;
  }

  boolean isBroker() {
    return allows(
        Operation.CLUSTER_ACTION, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME, Audit.NONE);
  }

  /**
   * Whether the operation is allowed.
   *
   * @param name null for any resource of the type
   */
  boolean allows(Operation operation, ResourceType type, @Nullable String name, Audit audit) {
    Right right = new Right(operation, type, name);
    Boolean verdict = known.get(right);
    if (verdict != null) {
      return verdict;
    }
    if (!authorizer.isConsulted()) {
      hasGap = true;
      return false;
    }
    if (name != null) {
      return ask(List.of(new Question(operation, type, name, 1, audit)));
    }
    boolean isAllowed = authorizer.allowsSome(asker, operation, type);
    known.put(right, isAllowed);
    return isAllowed;
  }

  /**
   * Runs work on a plugin thread. A request uses one such thread at a time, and none after it has
   * timed out. Must be called on the request's shard.
   */
  <T> CompletionStage<T> decide(Supplier<T> work) {
    CompletionStage<T> decided =
        last == null
            ? authorizer.consult(shard, work)
            : last.thenCompose(_ -> authorizer.consult(shard, work));
    last =
        decided.handle(
            outcome(
                (_, failure) -> {
                  if (failure instanceof RefusedException e
                      && e.error() == ErrorCode.REQUEST_TIMED_OUT) {
                    throw e;
                  }
                  return true;
                }));
    return decided;
  }

  /**
   * Completes with the topics that the client may describe. A coordinator may call this from any
   * shard.
   */
  public CompletionStage<Set<String>> describable(Set<String> topics, Shard back) {
    return authorizer.consult(
        back,
        () -> {
          ask(TO_SUBSCRIBE, ResourceType.TOPIC, topics, Audit.ALLOWED);
          return topics.stream()
              .filter(it -> allows(TO_SUBSCRIBE, ResourceType.TOPIC, it, Audit.ALLOWED))
              .collect(Collectors.toSet());
        });
  }
}
