package io.barnabas.broker.share;

import io.barnabas.config.ShareConfig;
import io.barnabas.config.ShareGroupConfig;
import io.barnabas.coordinator.share.delivery.ShareSettings;
import io.barnabas.coordinator.share.delivery.ShareWorld;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The settings of share groups, parsed once per image. Confined to one shard. */
final class ShareGroupSettings implements ShareWorld.GroupSettings {
  private record Variants(ShareSettings plain, ShareSettings jobQueue) {}

  private final ShareConfig config;
  private final Supplier<ClusterImage> image;
  private final Variants defaults;

  /** Holds only groups with config overrides, so the image bounds its size. */
  private final Map<String, Variants> parsed = new HashMap<>();

  private @Nullable ClusterImage parsedFrom;

  ShareGroupSettings(ShareConfig config, Supplier<ClusterImage> image) {
    this.config = config;
    this.image = image;
    this.defaults = parse(Map.of());
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // the image is replaced on change
  public ShareSettings of(String groupId, boolean isJobQueue) {
    ClusterImage current = image.get();
    if (current != parsedFrom) {
      parsed.clear();
      parsedFrom = current;
    }
    Map<String, String> own = current.configs(ConfigResource.ofGroup(groupId));
    Variants found = own.isEmpty() ? defaults : parsed.computeIfAbsent(groupId, _ -> parse(own));
    return isJobQueue ? found.jobQueue() : found.plain();
  }

  private Variants parse(Map<String, String> own) {
    return new Variants(settingsOf(config.ofGroup(own)), settingsOf(config.ofJobQueue(own)));
  }

  private static ShareSettings settingsOf(ShareGroupConfig group) {
    return new ShareSettings(
        group.lockDurationMs(),
        group.deliveryLimit(),
        group.retriesForever(),
        group.maxLocks(),
        group.isReadCommitted(),
        group.allowsRenewal(),
        resetOf(group),
        new ShareSettings.Scheduling(
            group.backoffMs(),
            group.maxBackoffMs(),
            group.delayMs(),
            group.isOrderedByKey(),
            group.bypassesHeadOfLine()),
        group.deadLetterTopic().isEmpty()
            ? null
            : new ShareSettings.DeadLetters(group.deadLetterTopic(), group.copiesDeadLetters()));
  }

  private static ShareSettings.Reset resetOf(ShareGroupConfig group) {
    OptionalLong beforeMs = group.startsBeforeMs();
    if (beforeMs.isPresent()) {
      return new ShareSettings.Reset.ByDuration(beforeMs.getAsLong());
    }
    return group.startsAtEarliest()
        ? new ShareSettings.Reset.Earliest()
        : new ShareSettings.Reset.Latest();
  }
}
