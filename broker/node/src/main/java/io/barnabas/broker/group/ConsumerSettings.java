package io.barnabas.broker.group;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.CoordinatorConfig;
import io.barnabas.config.GroupValues;
import io.barnabas.coordinator.group.consumer.ConsumerGroupSettings;
import io.barnabas.coordinator.group.consumer.MigrationPolicy;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.EffectiveConfig;
import java.util.function.Supplier;

/**
 * The configs of consumer groups: what is set for the group at run time (KIP-848), within the
 * broker's bounds, else the broker's. Any shard may ask.
 */
final class ConsumerSettings implements ConsumerGroupSettings {
  private final BrokerConfig started;
  private final Supplier<ClusterImage> image;
  private volatile CoordinatorConfig broker;

  ConsumerSettings(BrokerConfig started, Supplier<ClusterImage> image) {
    this.started = started;
    this.image = image;
    this.broker = started.coordinator();
  }

  /** Takes over what has been set at run time for this broker or all. */
  void onBrokerConfigs(ClusterImage current) {
    broker = EffectiveConfig.of(started, current).coordinator();
  }

  /** What counts for a group of any type. */
  GroupValues of(String groupId) {
    return broker.ofGroup(image.get().configs(ConfigResource.ofGroup(groupId)));
  }

  @Override
  public int sessionTimeoutMs(String groupId) {
    return of(groupId).intOf("consumer.session.timeout.ms");
  }

  @Override
  public int heartbeatIntervalMs(String groupId) {
    return of(groupId).intOf("consumer.heartbeat.interval.ms");
  }

  @Override
  public int assignmentIntervalMs(String groupId) {
    return of(groupId).intOf("consumer.assignment.interval.ms");
  }

  @Override
  public int maxSize() {
    return broker.consumerGroupMaxSize();
  }

  @Override
  public int regexRefreshIntervalMs() {
    return broker.consumerGroupRegexRefreshIntervalMs();
  }

  @Override
  public MigrationPolicy migrationPolicy() {
    return MigrationPolicy.of(broker.consumerGroupMigrationPolicy());
  }
}
