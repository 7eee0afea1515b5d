package io.barnabas.broker.handler;

import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.ApiVersionsResponse.FinalizedFeatureKey;
import io.barnabas.protocol.message.ApiVersionsResponse.SupportedFeatureKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells which APIs and versions are served: exactly those in the table. */
public final class ApiVersionsHandler implements ApiHandler<ApiVersionsRequest> {
  private static final short FIRST_VERSION_WITH_SOFTWARE_NAME = 3;
  private static final int NO_NODE = -1;

  /** Clients of earlier versions take 0 as the lowest level for an error. */
  private static final short FIRST_VERSION_WITH_LEVEL_0 = 4;

  /** KIP-511: what the name and version of a client's software may look like. */
  private static final Pattern SOFTWARE =
      Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9\\-.]*[a-zA-Z0-9])?");

  private static final String KRAFT_VERSION = FeatureRange.KRAFT_VERSION.name();

  private final Supplier<ClusterImage> image;
  private final Optional<Supplier<Short>> kraftVersion;
  private final OptionalInt brokerId;

  /**
   * @param kraftVersion how the controllers agree on each other (KIP-853); empty where there is no
   *     quorum
   */
  public ApiVersionsHandler(Supplier<ClusterImage> image, Optional<Supplier<Short>> kraftVersion) {
    this(image, kraftVersion, OptionalInt.empty());
  }

  /**
   * @param brokerId empty on a controller's listener, where Kafka takes any node id too
   */
  public ApiVersionsHandler(
      Supplier<ClusterImage> image, Optional<Supplier<Short>> kraftVersion, OptionalInt brokerId) {
    this.brokerId = brokerId;
    this.image = image;
    this.kraftVersion = kraftVersion;
  }

  @Override
  public void handle(Call<ApiVersionsRequest> call) {
    ApiVersionsResponse answer = new ApiVersionsResponse();
    if (call.version() >= FIRST_VERSION_WITH_SOFTWARE_NAME && !isValid(call.request())) {
      call.answer(answer.errorCode(ErrorCode.INVALID_REQUEST.code()));
      return;
    }
    call.clientSoftware(call.request().clientSoftwareName());
    call.clientSoftwareVersion(call.request().clientSoftwareVersion());
    ClusterImage current = image.get();
    if (isMisrouted(call.request(), current)) {
      call.answer(answer.errorCode(ErrorCode.REBOOTSTRAP_REQUIRED.code()));
      return;
    }
    call.answer(
        answer
            .apiKeys(call.apis().versions())
            .supportedFeatures(supported(call.version()))
            .finalizedFeatures(finalized(current))
            .finalizedFeaturesEpoch(current.offset()));
  }

  private static boolean isValid(ApiVersionsRequest request) {
    return (request.clusterId() == null) == (request.nodeId() == NO_NODE)
        && SOFTWARE.matcher(request.clientSoftwareName()).matches()
        && SOFTWARE.matcher(request.clientSoftwareVersion()).matches();
  }

  /** KIP-1242: a client that knows whom it wants to reach says so. */
  private boolean isMisrouted(ApiVersionsRequest request, ClusterImage current) {
    return request.clusterId() != null
        && (!current.clusterId().equals(request.clusterId())
            || request.nodeId() != brokerId.orElse(request.nodeId()));
  }

  private List<SupportedFeatureKey> supported(short version) {
    Stream<SupportedFeatureKey> ofCluster =
        KnownFeature.finalized().stream()
            .map(
                feature ->
                    new SupportedFeatureKey()
                        .name(feature.featureName())
                        .minVersion(feature.lowestLevel())
                        .maxVersion(feature.highestLevel()));
    Stream<SupportedFeatureKey> ofQuorum =
        kraftVersion.stream()
            .map(_ -> new SupportedFeatureKey().name(KRAFT_VERSION).maxVersion((short) 1));
    return Stream.concat(ofCluster, ofQuorum)
        .filter(feature -> feature.minVersion() > 0 || version >= FIRST_VERSION_WITH_LEVEL_0)
        .toList();
  }

  private List<FinalizedFeatureKey> finalized(ClusterImage image) {
    Map<String, Short> levels = new TreeMap<>(image.features());
    levels.remove(FeatureRange.mirroring().name());
    kraftVersion
        .map(Supplier::get)
        .filter(it -> it > 0)
        .ifPresent(it -> levels.put(KRAFT_VERSION, it));
    return levels.entrySet().stream()
        .map(
            feature ->
                new FinalizedFeatureKey()
                    .name(feature.getKey())
                    .minVersionLevel(feature.getValue())
                    .maxVersionLevel(feature.getValue()))
        .toList();
  }
}
