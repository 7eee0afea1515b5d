package io.barnabas.plugin;

import io.barnabas.metadata.acl.Operation;
import io.barnabas.metadata.acl.Requester;
import io.barnabas.metadata.acl.ResourceType;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** An authorizer that may block. What fails, fails with {@link RefusedException}. */
public interface ExternalAuthorizer {
  /**
   * One permission that a request needs.
   *
   * @param references how often the request names the resource
   */
  record Question(
      Operation operation, ResourceType type, String name, int references, Audit audit) {}

  /** Which decisions belong into the authorizer's audit log. */
  enum Audit {
    ALL,
    ALLOWED,
    NONE
  }

  /**
   * Runs work where it may call {@link #allows} and {@link #allowsSome}; completes by {@code back}.
   */
  <T> CompletionStage<T> consult(Executor back, Supplier<T> work);

  /** Whether the calling code runs in {@link #consult}. */
  boolean isConsulted();

  /** One answer for each question. */
  boolean[] allows(Asker asker, List<Question> questions);

  /** Whether there can be a resource of the type on which the operation is allowed. */
  boolean allowsSome(Asker asker, Operation operation, ResourceType type);

  /** Answers CreateAcls, DeleteAcls or DescribeAcls, whose permission has been checked. */
  CompletionStage<Message> administer(Asker asker, Message request, Executor back);

  /** Decides for an HTTP caller, as for the Kafka request that does the same. Blocks. */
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
