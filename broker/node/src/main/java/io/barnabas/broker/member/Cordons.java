package io.barnabas.broker.member;

import io.barnabas.broker.cluster.Heartbeats;
import io.barnabas.broker.storage.LogDirs;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.StorageConfig;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.MetadataVersion;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies {@code cordoned.log.dirs} (KIP-1066), at the start and whenever it changes. */
record Cordons(BrokerConfig config, LogDirs logDirs, Heartbeats heartbeats) {
  private static final Logger log = LoggerFactory.getLogger(Cordons.class);

  void follow(ControllerLink controller) {
    apply(controller.image());
    controller.addListener(
        (before, after, _) -> {
          ConfigResource self = ConfigResource.ofBroker(config.nodeId());
          if (!before.configs(self).equals(after.configs(self))
              || !before.features().equals(after.features())) {
            apply(after);
          }
        });
  }

  private void apply(ClusterImage image) {
    StorageConfig storage = EffectiveConfig.of(config, image).storage();
    storage.cordonFault().ifPresent(log::warn);
    if (MetadataVersion.V4_3_IV0.isReachedBy(image)) {
      logDirs.cordon(storage.cordonedLogDirs());
      heartbeats.reportCordoned(logDirs.cordonedIds());
    } else if (!storage.cordonedLogDirs().isEmpty()) {
      log.warn("cordoned.log.dirs has no effect until metadata.version is 4.3-IV0 or later");
    }
  }
}
