package io.barnabas.broker.controller;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.access.Rights;
import io.barnabas.broker.security.Entrance;
import io.barnabas.broker.security.PendingHandler;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.metadata.store.SharedStore;
import io.barnabas.plugin.Asker;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.frame.RequestFrame;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets brokers reach a controller that has no listener of its own, as with ZooKeeper. They come by
 * the listener for brokers, and say by their client id whom they want. Clients never see the
 * controller's APIs.
 *
 * @param access the broker's
 */
public record SharedListener(
    Entrance.Service broker, Entrance.Service controller, AccessControl access)
    implements Entrance.Service {
  @Override
  public FrameHandler serve(Connection connection, Principal principal) {
    return serve(connection, principal, () -> UserGroups.NONE);
  }

  @Override
  public FrameHandler serve(
      Connection connection, Principal principal, Supplier<UserGroups> groups) {
    return new FrameHandler() {
      private @Nullable FrameHandler chosen;

      @Override
      public void onFrame(Exchange exchange) {
        if (chosen == null) {
          chosen =
              new PendingHandler(
                  connection,
                  isForController(exchange, principal, groups)
                      .thenApply(
                          it -> (it ? controller : broker).serve(connection, principal, groups)));
        }
        chosen.onFrame(exchange);
      }

      @Override
      public void onClosed() {
        if (chosen != null) {
          chosen.onClosed();
        }
      }
    };
  }

  /** Only who may act for the cluster gets past the quotas. */
  private CompletionStage<Boolean> isForController(
      Exchange first, Principal principal, Supplier<UserGroups> groups) {
    if (!asksForController(first)) {
      return CompletableFuture.completedStage(false);
    }
    Requester who = Requester.of(principal, first.connection().remoteAddress().getAddress());
    Rights rights =
        access
            .withGroups(groups)
            .of(
                Asker.of(who, ApiKey.API_VERSIONS, SharedStore.CLIENT_ID),
                first.connection().shard());
    return rights.decide(() -> rights.coverCluster(Operation.CLUSTER_ACTION));
  }

  private static boolean asksForController(Exchange first) {
    try {
      return SharedStore.CLIENT_ID.equals(RequestFrame.read(first.frame().duplicate()).clientId());
    } catch (MalformedMessageException e) {
      return false;
    }
  }

  @Override
  public void onExpired(Connection connection) {
    broker.onExpired(connection);
  }

  @Override
  public void onRefused(Connection connection, String why) {
    broker.onRefused(connection, why);
  }
}
