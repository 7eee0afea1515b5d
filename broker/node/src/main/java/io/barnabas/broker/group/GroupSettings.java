package io.barnabas.broker.group;

import io.barnabas.config.CoordinatorConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.coordinator.group.assembly.GroupConfig;
import io.barnabas.coordinator.group.assignor.PartitionAssignor;
import io.barnabas.coordinator.group.assignor.RangeAssignor;
import io.barnabas.coordinator.group.assignor.UniformAssignor;
import io.barnabas.coordinator.group.classic.ClassicConfig;
import io.barnabas.coordinator.group.consumer.ConsumerProtocol;
import io.barnabas.coordinator.group.offset.OffsetConfig;

/** Reads the settings of a broker's group coordinators. */
final class GroupSettings {
  private GroupSettings() {}

  /**
   * Reads the broker's configs.
   *
   * @throws InvalidConfigException where they name an assignor that there is not
   */
  static GroupConfig of(
      CoordinatorConfig broker, ConsumerSettings consumer, OffsetConfig.Reprieve reprieve) {
    var assignors = broker.consumerGroupAssignors().stream().map(GroupSettings::assignor).toList();
    return new GroupConfig(
        classic(broker), offsets(broker, reprieve), new ConsumerProtocol(consumer, assignors));
  }

  private static ClassicConfig classic(CoordinatorConfig broker) {
    return new ClassicConfig(
        broker.groupInitialRebalanceDelayMs(),
        broker.groupMinSessionTimeoutMs(),
        broker.groupMaxSessionTimeoutMs(),
        broker.groupMaxSize());
  }

  private static OffsetConfig offsets(CoordinatorConfig broker, OffsetConfig.Reprieve reprieve) {
    return new OffsetConfig(
        broker.offsetMetadataMaxBytes(),
        broker.offsetsRetentionMs(),
        broker.offsetsRetentionCheckIntervalMs(),
        reprieve);
  }

  /** Kafka takes the names of its classes too. */
  private static PartitionAssignor assignor(String name) {
    return switch (name) {
      case "uniform", "org.apache.kafka.coordinator.group.assignor.UniformAssignor" ->
          new UniformAssignor();
      case "range", "org.apache.kafka.coordinator.group.assignor.RangeAssignor" ->
          new RangeAssignor();
      default ->
          throw new InvalidConfigException(
              "group.consumer.assignors names " + name + ": there are uniform and range");
    };
  }
}
