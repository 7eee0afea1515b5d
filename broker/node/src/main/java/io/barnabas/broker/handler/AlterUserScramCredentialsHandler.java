package io.barnabas.broker.handler;

import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.barnabas.protocol.message.AlterUserScramCredentialsResponse;
import io.barnabas.protocol.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import java.util.stream.Stream;

/** Has the controller make, change and delete users who log in by SCRAM (KIP-554). */
public final class AlterUserScramCredentialsHandler
    implements ApiHandler<AlterUserScramCredentialsRequest> {
  private final ControllerClient controller;

  public AlterUserScramCredentialsHandler(ControllerClient controller) {
    this.controller = controller;
  }

  @Override
  public void handle(Call<AlterUserScramCredentialsRequest> call) {
    AlterUserScramCredentialsRequest request = call.request();
    call.answer(
        call.rights()
            .ifAllowedOnCluster(
                () ->
                    controller.submit(call.shard(), new Command.AlterUserScramCredentials(request)))
            .exceptionally(Failure.told(why -> refusal(request, why))));
  }

  private static AlterUserScramCredentialsResponse refusal(
      AlterUserScramCredentialsRequest request, Failure failure) {
    return new AlterUserScramCredentialsResponse()
        .results(
            Stream.concat(
                    request.deletions().stream().map(ScramCredentialDeletion::name),
                    request.upsertions().stream().map(ScramCredentialUpsertion::name))
                .distinct()
                .map(
                    user ->
                        new AlterUserScramCredentialsResult()
                            .user(user)
                            .errorCode(failure.error().code())
                            .errorMessage(failure.message()))
                .toList());
  }
}
