package io.barnabas.broker.handler;

import io.barnabas.config.acl.Authorizer;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.plugin.Asker;
import io.barnabas.plugin.ExternalAuthorizer;
import io.barnabas.plugin.ExternalAuthorizer.Question;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.CreateAclsResponse;
import io.barnabas.protocol.message.DeleteAclsResponse;
import io.barnabas.protocol.message.DescribeAclsResponse;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Authorizes by the stored ACLs, but behaves like a plugin: asynchronously, and only inside {@link
 * #consult}.
 */
final class AclsAsPlugin implements ExternalAuthorizer {
  private final Authorizer standard = new Authorizer(Set.of(), false);
  private final Supplier<ClusterImage> image;
  private boolean isConsulted;

  AclsAsPlugin(Supplier<ClusterImage> image) {
    this.image = image;
  }

  @Override
  public <T> CompletionStage<T> consult(Executor back, Supplier<T> work) {
    return CompletableFuture.supplyAsync(
        () -> {
          isConsulted = true;
          try {
            return work.get();
          } finally {
            isConsulted = false;
          }
        },
        back);
  }

  @Override
  public boolean isConsulted() {
    return isConsulted;
  }

  @Override
  public boolean[] allows(Asker asker, List<Question> questions) {
    boolean[] allowed = new boolean[questions.size()];
    for (int i = 0; i < allowed.length; i++) {
      Question it = questions.get(i);
      allowed[i] =
          standard.allows(
              image.get().acls(), asker.requester(), it.operation(), it.type(), it.name());
    }
    return allowed;
  }

  @Override
  public boolean allowsSome(Asker asker, Operation operation, ResourceType type) {
    return standard.allowsSome(image.get().acls(), asker.requester(), operation, type);
  }

  @Override
  public CompletionStage<Message> administer(Asker asker, Message request, Executor back) {
    return CompletableFuture.completedStage(
        switch (asker.api()) {
          case CREATE_ACLS -> new CreateAclsResponse();
          case DELETE_ACLS -> new DeleteAclsResponse();
          default -> new DescribeAclsResponse();
        });
  }
}
