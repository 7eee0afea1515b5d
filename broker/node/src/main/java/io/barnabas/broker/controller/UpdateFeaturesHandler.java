package io.barnabas.broker.controller;

import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.UpdateFeaturesRequest;
import io.barnabas.protocol.message.UpdateFeaturesResponse;
import io.barnabas.protocol.message.UpdateFeaturesResponse.UpdatableFeatureResult;
import java.util.List;

/** Has the controller change the levels of features, in whichever version the client asks. */
public record UpdateFeaturesHandler(ControllerClient controller)
    implements ApiHandler<UpdateFeaturesRequest> {
  @Override
  public void handle(Call<UpdateFeaturesRequest> call) {
    UpdateFeaturesRequest request = call.request();
    // Kafka does not heed this flag of version 0, and later versions can't hand it on.
    request.featureUpdates().forEach(it -> it.allowDowngrade(false));
    call.answer(
        call.rights()
            .ifAllowedOnCluster(
                () -> controller.submit(call.shard(), new Command.UpdateFeatures(request)))
            .thenApply(
                answer ->
                    answer.errorCode() == ErrorCode.NONE.code()
                        ? answer.results(successes(request))
                        : answer)
            .exceptionally(
                Failure.explained(
                    (code, why) ->
                        new UpdateFeaturesResponse().errorCode(code).errorMessage(why))));
  }

  /** Clients of the versions 0 and 1 look for each feature. */
  private static List<UpdatableFeatureResult> successes(UpdateFeaturesRequest request) {
    return request.featureUpdates().stream()
        .map(
            it ->
                new UpdatableFeatureResult()
                    .feature(it.feature())
                    .errorMessage(ErrorCode.NONE.name()))
        .toList();
  }
}
