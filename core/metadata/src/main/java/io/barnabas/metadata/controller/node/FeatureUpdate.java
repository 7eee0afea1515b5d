package io.barnabas.metadata.controller.node;

import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.UpdateFeaturesRequest;
import io.barnabas.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.barnabas.protocol.message.UpdateFeaturesResponse;
import io.barnabas.protocol.metadata.FeatureLevelRecord;
import io.barnabas.protocol.metadata.RegisterControllerRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides UpdateFeatures: a cluster gets a level only when all its nodes can run at it (KIP-584).
 */
public final class FeatureUpdate {
  /** The type of an update that must not lower a level. */
  public static final byte UPGRADE = 1;

  /** The type of an update that lowers a level if nothing is lost by it. */
  public static final byte SAFE_DOWNGRADE = 2;

  /** The type of an update that would accept a loss. As in Kafka, none is made all the same. */
  public static final byte UNSAFE_DOWNGRADE = 3;

  private static final String METADATA = KnownFeature.METADATA_VERSION.featureName();

  private final ClusterImage image;
  private final int controllerId;

  public FeatureUpdate(ClusterImage image, int controllerId) {
    this.image = image;
    this.controllerId = controllerId;
  }

  /** One update that is refused keeps all from being made. */
  public ControllerResult<UpdateFeaturesResponse> decide(UpdateFeaturesRequest request) {
    Map<String, Short> wanted = new HashMap<>(image.features());
    request.featureUpdates().forEach(it -> wanted.put(it.feature(), it.maxVersionLevel()));
    List<Message> records = new ArrayList<>();
    for (FeatureUpdateKey update : request.featureUpdates()) {
      String name = update.feature();
      short level = update.maxVersionLevel();
      Optional<String> obstacle =
          lackOfSupport(name, level)
              .or(() -> wrongDirection(update))
              .or(() -> conflict(name, level, wanted));
      if (obstacle.isPresent()) {
        return new ControllerResult<>(List.of(), refusal(update, obstacle.get()));
      }
      if (level != current(name)) {
        // The others may need the new level of the metadata.
        records.add(
            name.equals(METADATA) ? 0 : records.size(),
            new FeatureLevelRecord().name(name).featureLevel(level));
      }
    }
    return new ControllerResult<>(
        request.validateOnly() ? List.of() : records,
        new UpdateFeaturesResponse().errorMessage(null));
  }

  /** The answer to a request that has an update which can't be made. */
  public static UpdateFeaturesResponse refusal(FeatureUpdateKey update, String why) {
    return new UpdateFeaturesResponse()
        .errorCode(ErrorCode.INVALID_UPDATE_VERSION.code())
        .errorMessage(
            "No feature is changed, because %s can't have level %d: %s."
                .formatted(update.feature(), update.maxVersionLevel(), why));
  }

  private short current(String name) {
    return image.features().getOrDefault(name, (short) 0);
  }

  /** Nodes that are down count too: they must be able to come back. */
  private Optional<String> lackOfSupport(String name, short level) {
    if (KnownFeature.forName(name) == null) {
      return Optional.of(
          "the controller does not know this feature; kafka-features.sh describe lists the features");
    }
    Map<String, List<FeatureRange>> nodes = new LinkedHashMap<>();
    image.controllers().forEach((id, it) -> nodes.put("controller " + id, features(it)));
    nodes.put("controller " + controllerId, FeatureRange.ofThisRelease());
    image.brokers().forEach((id, it) -> nodes.put("broker " + id, it.features()));
    for (Map.Entry<String, List<FeatureRange>> node : nodes.entrySet()) {
      FeatureRange range = FeatureRange.find(node.getValue(), name);
      if (!range.contains(level)) {
        return Optional.of(
            "%s only has the levels %d to %d"
                .formatted(node.getKey(), range.lowest(), range.highest()));
      }
    }
    return Optional.empty();
  }

  private static List<FeatureRange> features(RegisterControllerRecord controller) {
    return controller.features().stream()
        .map(it -> new FeatureRange(it.name(), it.minSupportedVersion(), it.maxSupportedVersion()))
        .toList();
  }

  private Optional<String> wrongDirection(FeatureUpdateKey update) {
    short now = current(update.feature());
    return switch (update.upgradeType()) {
      case UPGRADE ->
          when(update.maxVersionLevel() < now, "it has " + now + ", so ask for a downgrade");
      case SAFE_DOWNGRADE, UNSAFE_DOWNGRADE ->
          when(update.maxVersionLevel() > now, "it has " + now + ", so ask for an upgrade");
      default -> Optional.of("there is no type of update " + update.upgradeType());
    };
  }

  private Optional<String> conflict(String name, short level, Map<String, Short> wanted) {
    return switch (Objects.requireNonNull(KnownFeature.forName(name))) {
      case METADATA_VERSION ->
          when(
              MetadataVersion.recordsDiffer(level, current(name)),
              "the metadata may hold records that "
                  + MetadataVersion.nameOf(level)
                  + " does not know");
      case ELIGIBLE_LEADER_REPLICAS_VERSION ->
          when(
              level > 0
                  && wanted.getOrDefault(METADATA, (short) 0) < MetadataVersion.V4_0_IV1.level(),
              "it needs metadata.version " + MetadataVersion.V4_0_IV1);
      case SHARE_VERSION, STREAMS_VERSION, GROUP_VERSION, TRANSACTION_VERSION -> Optional.empty();
    };
  }

  private static Optional<String> when(boolean holds, String obstacle) {
    return holds ? Optional.of(obstacle) : Optional.empty();
  }
}
