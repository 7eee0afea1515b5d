package io.barnabas.broker.handler.token;

import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.Requester;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.ExpireDelegationTokenRequest;
import io.barnabas.protocol.message.ExpireDelegationTokenResponse;
import io.barnabas.protocol.message.RenewDelegationTokenRequest;
import io.barnabas.protocol.message.RenewDelegationTokenResponse;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Has the controller move the end of a token. That needs no ACL: the token says who may.
 *
 * @param refusal makes the answer that has only an error code
 */
public record TokenEndHandler<Q extends Message, R extends Message>(
    ControllerClient controller,
    BiFunction<Q, Requester, Command<R>> command,
    Function<Short, R> refusal,
    Function<R, Short> errorOf)
    implements ApiHandler<Q> {
  public static ApiHandler<RenewDelegationTokenRequest> renewing(ControllerClient controller) {
    return new TokenEndHandler<>(
        controller,
        Command.RenewToken::new,
        error -> new RenewDelegationTokenResponse().errorCode(error).expiryTimestampMs(-1),
        answer -> answer.errorCode());
  }

  public static ApiHandler<ExpireDelegationTokenRequest> expiring(ControllerClient controller) {
    return new TokenEndHandler<>(
        controller,
        Command.ExpireToken::new,
        error -> new ExpireDelegationTokenResponse().errorCode(error).expiryTimestampMs(-1),
        answer -> answer.errorCode());
  }

  @Override
  public void handle(Call<Q> call) {
    if (!call.rights().coverTokens()) {
      call.answer(refusal.apply(ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code()));
      return;
    }
    call.answer(
        controller
            .submit(call.shard(), command.apply(call.request(), call.info().requester()))
            .thenApply(answer -> noted(call, answer))
            .exceptionally(Failure.coded(refusal)));
  }

  private R noted(Call<Q> call, R answer) {
    if (errorOf.apply(answer) == ErrorCode.NONE.code()) {
      call.rights().noteChange("the end of a token");
    }
    return answer;
  }
}
