package io.barnabas.metadata.controller.node;

import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.store.MetadataStore;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.UpdateFeaturesRequest;
import io.barnabas.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.barnabas.protocol.message.UpdateFeaturesResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Parts an update of features. The level of {@code kraft.version} is no metadata record: the store
 * keeps it.
 *
 * @param controller decides on all other features
 */
public record QuorumFeatures(
    MetadataStore store,
    Function<UpdateFeaturesRequest, CompletionStage<UpdateFeaturesResponse>> controller) {
  /** Changes the quorum only if the other features can be changed too. */
  public CompletionStage<UpdateFeaturesResponse> update(UpdateFeaturesRequest request) {
    List<FeatureUpdateKey> others =
        request.featureUpdates().stream().filter(it -> !isOfQuorum(it)).toList();
    FeatureUpdateKey change =
        request.featureUpdates().stream()
            .filter(it -> isOfQuorum(it) && it.maxVersionLevel() != store.kraftVersion())
            .findFirst()
            .orElse(null);
    if (change == null) {
      return submit(others, request.validateOnly());
    }
    if (change.maxVersionLevel() != 1 || change.upgradeType() != FeatureUpdate.UPGRADE) {
      return CompletableFuture.completedStage(
          FeatureUpdate.refusal(change, "it can only be upgraded from 0 to 1"));
    }
    return submit(others, true)
        .thenCompose(
            trial ->
                trial.errorCode() != ErrorCode.NONE.code()
                    ? CompletableFuture.completedStage(trial)
                    : store
                        .upgradeKraftVersion(request.validateOnly())
                        .thenCompose(_ -> submit(others, request.validateOnly())));
  }

  private static boolean isOfQuorum(FeatureUpdateKey update) {
    return update.feature().equals(FeatureRange.KRAFT_VERSION.name());
  }

  private CompletionStage<UpdateFeaturesResponse> submit(
      List<FeatureUpdateKey> updates, boolean validateOnly) {
    return controller.apply(
        new UpdateFeaturesRequest().featureUpdates(updates).validateOnly(validateOnly));
  }
}
