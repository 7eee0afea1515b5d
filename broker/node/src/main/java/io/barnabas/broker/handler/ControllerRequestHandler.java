package io.barnabas.broker.handler;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.Operation;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.Message;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Has the controller decide a request as it came. */
public final class ControllerRequestHandler<Q extends Message, R extends Message>
    implements ApiHandler<Q> {
  private final Operation operation;
  private final BiFunction<Shard, Q, CompletionStage<R>> decision;
  private final Function<Short, R> refusal;

  private ControllerRequestHandler(
      Operation operation,
      BiFunction<Shard, Q, CompletionStage<R>> decision,
      Function<Short, R> refusal) {
    this.operation = operation;
    this.decision = decision;
    this.refusal = refusal;
  }

  /**
   * Submits each request as a command.
   *
   * @param operation what the sender has to be allowed to do to the cluster
   * @param refusal makes the answer that has only an error code
   */
  public static <Q extends Message, R extends Message> ApiHandler<Q> submitting(
      Operation operation,
      Function<Q, Command<R>> command,
      ControllerClient controller,
      Function<Short, R> refusal) {
    return new ControllerRequestHandler<>(
        operation, (asker, request) -> controller.submit(asker, command.apply(request)), refusal);
  }

  /**
   * Asks something that lives on the controller's own shard.
   *
   * @param operation what the sender has to be allowed to do to the cluster
   * @param refusal makes the answer that has only an error code
   */
  public static <Q extends Message, R extends Message> ApiHandler<Q> asking(
      Operation operation,
      Function<Q, CompletionStage<R>> question,
      Shard home,
      Function<Short, R> refusal) {
    return new ControllerRequestHandler<>(
        operation,
        (asker, request) -> Stages.ask(asker, home, () -> question.apply(request)),
        refusal);
  }

  @Override
  public void handle(Call<Q> call) {
    call.answer(
        call.rights()
            .ifAllowed(operation, () -> decision.apply(call.shard(), call.request()))
            .exceptionally(
                recovery(cause -> Failure.coded(refusal).apply(ControllerClient.told(cause)))));
  }
}
