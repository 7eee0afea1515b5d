package io.barnabas.cli.front;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConfigDescription;
import io.barnabas.config.HostDefaults;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.MetadataVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Settings that Barnabas uses, and whose defaults differ from those of a Kafka release that it can
 * take over.
 */
final class ChangedDefaults {
  static final String TITLE =
      "Defaults that differ; set them in server.properties to keep Kafka's:";

  /**
   * @param release the latest of Kafka 0.11, 2.8, 3.9 and 4.4 that had the old default
   */
  private record Change(String name, String before, String release) {}

  private static final List<Change> SINCE_KRAFT =
      List.of(
          new Change("log.message.timestamp.after.max.ms", "9223372036854775807", "3.9"),
          new Change("group.consumer.migration.policy", "disabled", "3.9"),
          new Change("group.coordinator.rebalance.protocols", "classic", "3.9"));

  private static final List<Change> EARLIER =
      List.of(
          new Change("delete.topic.enable", "false", "0.11"),
          new Change("group.max.session.timeout.ms", "300000", "0.11"),
          new Change("message.max.bytes", "1000012", "0.11"),
          new Change("offsets.retention.minutes", "1440", "0.11"),
          new Change("replica.lag.time.max.ms", "10000", "0.11"),
          new Change("ssl.enabled.protocols", "TLSv1.2,TLSv1.1,TLSv1", "0.11"),
          new Change("ssl.endpoint.identification.algorithm", "empty", "0.11"),
          new Change(
              "transaction.abort.timed.out.transaction.cleanup.interval.ms", "60000", "0.11"),
          new Change("zookeeper.session.timeout.ms", "6000", "0.11"));

  private ChangedDefaults() {}

  /** Omits the defaults of Kafka 3.9 if the metadata version is already 4.0 or later. */
  static List<String> ofKraft(ClusterImage image, @Nullable BrokerConfig file) {
    boolean isKafka4 = MetadataVersion.V4_0_IV0.isReachedBy(image);
    return lines(
        file == null ? emptyFile() : file,
        SINCE_KRAFT.stream().filter(it -> !isKafka4 || !it.release().equals("3.9")));
  }

  private static BrokerConfig emptyFile() {
    return BrokerConfig.parse(
        Map.of(), HostDefaults.of(Runtime.getRuntime().availableProcessors(), "data"));
  }

  /** Returns one line for each changed default that the config does not override. */
  static List<String> of(BrokerConfig config) {
    return lines(
        config,
        Stream.concat(
            SINCE_KRAFT.stream(),
            config.cluster().zooKeeper().isPresent() ? EARLIER.stream() : Stream.empty()));
  }

  private static List<String> lines(BrokerConfig config, Stream<Change> changes) {
    Map<String, String> here = new HashMap<>();
    new ConfigDescription(config)
        .ofBroker()
        .forEach(it -> here.put(it.name(), String.valueOf(it.value())));
    return changes
        .filter(it -> !config.sets(it.name()) && !it.before().equals(here.get(it.name())))
        .map(
            it ->
                "%s: %s here, %s in Kafka %s"
                    .formatted(it.name(), here.get(it.name()), it.before(), it.release()))
        .toList();
  }
}
