package io.barnabas.plugin;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** An authorizer that may block. All failures are reported as {@link RefusedException}. */
public interface ExternalAuthorizer {
  /**
   * One permission that a request needs.
   *
   * @param references how often the request names the resource
   */
  record Question(
      Operation operation, ResourceType type, String name, int references, Audit audit) {}

  /** Which decisions the authorizer writes to its audit log. */
  enum Audit {
    ALL,
    ALLOWED,
    NONE
  }

  /**
   * Runs work on a thread that may call {@link #allows} and {@link #allowsSome}. Completes on
   * {@code back}.
   */
  <T> CompletionStage<T> consult(Executor back, Supplier<T> work);

  /** Whether the calling code runs in {@link #consult}. */
  boolean isConsulted();

  /** Returns one decision per requested permission, in order. */
  boolean[] allows(Asker asker, List<Question> questions);

  /** Whether the operation is allowed on at least one possible resource of the type. */
  boolean allowsSome(Asker asker, Operation operation, ResourceType type);

  /** Handles an already authorized CreateAcls, DeleteAcls or DescribeAcls request. */
  CompletionStage<Message> administer(Asker asker, Message request, Executor back);

  /** Authorizes an HTTP caller as if it had sent the equivalent Kafka request. Blocks. */
  default boolean allowsOverHttp(
      Requester who, String clientId, Operation operation, ResourceType type, String name) {
    ApiKey api =
        switch (operation) {
          case WRITE -> ApiKey.PRODUCE;
          case READ -> ApiKey.FETCH;
          default -> ApiKey.METADATA;
        };
    List<Question> question = List.of(new Question(operation, type, name, 1, Audit.ALL));
    return Plugins.await(
        consult(Runnable::run, () -> allows(Asker.of(who, api, clientId), question)))[0];
  }
}
