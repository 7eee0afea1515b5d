package io.barnabas.broker.takeover;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConfigLayers;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.image.UndecidedRetention;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects the records taken over from a Kafka node whose retention may have been longer than the
 * default. That retention was set in Kafka's properties file, and a broker started without the file
 * would delete records after seven days.
 */
record LongerRetention(BrokerConfig config) {
  private static final Logger log = LoggerFactory.getLogger(LongerRetention.class);
  private static final List<String> BROKER_SETTINGS =
      List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours");

  /** Returns the image with unlimited retention instead of the default. */
  ClusterImage keptIn(ClusterImage image) {
    // A KRaft node's properties file always has process.roles, and our default file does not.
    if (config.layers().statics().containsKey("process.roles")) {
      return image;
    }
    log.warn(
        "The settings have no process.roles, so they are not Kafka's own server.properties. Kafka's listeners, security and topic defaults apply only if you start with that file");
    if (setsRetention(image)) {
      return image;
    }
    List<String> topics =
        image.topics().all().stream()
            .map(TopicImage::name)
            .filter(it -> UndecidedRetention.isDefault(config, image, it))
            .sorted()
            .toList();
    if (topics.isEmpty()) {
      return image;
    }
    log.warn(
        "Kafka's retention is unknown, so topics without their own retention get retention.ms=-1. Set retention.ms with kafka-configs.sh before the disk fills. Affected topics: {}",
        String.join(", ", topics));
    ImageDelta delta = new ImageDelta(image);
    topics.forEach(it -> UndecidedRetention.begin(it).forEach(delta::replay));
    return delta.applyUpTo(image.offset());
  }

  /** An explicit retention setting is respected, even if it equals the default. */
  private boolean setsRetention(ClusterImage image) {
    ConfigLayers layers = EffectiveConfig.of(config, image).layers();
    return Stream.of(layers.statics(), layers.dynamicDefault(), layers.dynamicBroker())
        .anyMatch(layer -> BROKER_SETTINGS.stream().anyMatch(layer::containsKey));
  }
}
