package io.barnabas.broker.handler.token;

import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.token.TokenOffice;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.CreateDelegationTokenRequest;
import io.barnabas.protocol.message.CreateDelegationTokenResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Has the controller make a token, for the client itself or for another user (KIP-373). */
public record CreateTokenHandler(ControllerClient controller)
    implements ApiHandler<CreateDelegationTokenRequest> {
  private static final short FIRST_VERSION_WITH_REQUESTER = 3;

  @Override
  public void handle(Call<CreateDelegationTokenRequest> call) {
    ErrorCode obstacle = obstacle(call);
    CompletionStage<CreateDelegationTokenResponse> decided =
        obstacle == ErrorCode.NONE
            ? controller.submit(
                call.shard(), new Command.CreateToken(call.request(), call.info().requester()))
            : CompletableFuture.completedStage(refusal(call, obstacle));
    call.answer(
        decided
            .exceptionally(Failure.told(why -> refusal(call, why.error())))
            .thenApply(answer -> told(call, answer)));
  }

  private static ErrorCode obstacle(Call<CreateDelegationTokenRequest> call) {
    Principal owner = TokenOffice.ownerIn(call.request(), call.principal());
    // A delegation token has no groups, so it would escape their denials.
    if (call.rights().haveGroupDenials()) {
      return ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
    }
    if (!call.rights().coverTokens()) {
      return ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
    }
    if (!owner.equals(call.principal())
        && !call.rights().allow(ResourceType.USER, owner.toString())) {
      return ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
    }
    return call.request().renewers().stream().allMatch(it -> it.principalType().equals("User"))
        ? ErrorCode.NONE
        : ErrorCode.INVALID_PRINCIPAL_TYPE;
  }

  private static CreateDelegationTokenResponse refusal(
      Call<CreateDelegationTokenRequest> call, ErrorCode error) {
    return TokenOffice.answerTo(call.request(), call.principal())
        .errorCode(error.code())
        .issueTimestampMs(-1)
        .expiryTimestampMs(-1)
        .maxTimestampMs(-1);
  }

  private static CreateDelegationTokenResponse told(
      Call<?> call, CreateDelegationTokenResponse answer) {
    if (answer.errorCode() == ErrorCode.NONE.code()) {
      call.rights().noteChange("token " + answer.tokenId() + " of " + answer.principalName());
    }
    return call.version() >= FIRST_VERSION_WITH_REQUESTER
        ? answer
        : answer.tokenRequesterPrincipalType("").tokenRequesterPrincipalName("");
  }
}
