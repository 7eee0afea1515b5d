package io.barnabas.coordinator.group.script;

import io.barnabas.coordinator.group.GroupMetrics;
import io.barnabas.coordinator.group.GroupProtocol;
import io.barnabas.coordinator.group.Requester;
import io.barnabas.coordinator.group.assembly.GroupConfig;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.classic.ClassicConfig;
import io.barnabas.coordinator.group.consumer.ChangingTopics;
import io.barnabas.coordinator.group.consumer.ConsumerProtocol;
import io.barnabas.coordinator.group.consumer.UniformSettings;
import io.barnabas.coordinator.group.offset.OffsetConfig;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * A group coordinator with one additional group protocol, on a {@link Stage}. Empty groups expire
 * in 10 s.
 */
public final class ProtocolStage<P extends GroupProtocol> {
  public static final Requester CLIENT = new Requester("client", "/host", (short) 1, null);

  public final ChangingTopics topics = new ChangingTopics();
  public final Stage<GroupCoordinator> stage;
  private final Class<P> type;

  public ProtocolStage(Class<P> type, Function<GroupProtocol.Host, P> protocol) {
    this.type = type;
    GroupConfig config =
        new GroupConfig(
            ClassicConfig.DEFAULT,
            new OffsetConfig(8, 60_000, 10_000),
            ConsumerProtocol.with(new UniformSettings(45_000, 5_000, 0, 9, 600_000)));
    stage =
        new Stage<>(
            context ->
                new GroupCoordinator(
                    context,
                    topics,
                    config,
                    GroupMetrics.NONE,
                    host -> List.of(protocol.apply(host))),
            _ -> {});
    stage.pass(1);
  }

  public <T> CompletableFuture<T> ask(Function<P, Decision<T>> question) {
    return askCoordinator(it -> question.apply(it.protocol(type)));
  }

  public <T> CompletableFuture<T> askCoordinator(Function<GroupCoordinator, Decision<T>> question) {
    return stage.runtime().ask(question).toCompletableFuture();
  }

  public P protocol() {
    return stage.runtime().machine().protocol(type);
  }

  public static ErrorCode errorOf(CompletableFuture<?> response) {
    return response.state() == Future.State.SUCCESS
        ? ErrorCode.NONE
        : ((RefusedException) response.exceptionNow()).error();
  }
}
